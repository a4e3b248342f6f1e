package screen

import (
	"slices"

	"distlabs/labrpc/result"
)

// WithNames returns a row in which the values of enumerations, such as a server's role, have names instead of numbers.
// enumerations holds the names by field and value.
func WithNames(row result.Row, enumerations map[string]map[string]string) result.Row {
	row.Changes = slices.Clone(row.Changes)
	for i := range row.Changes {
		change := &row.Changes[i]
		names := enumerations[change.LastName()]
		from, to := names[change.Old], names[change.New]
		if !change.IsLength && to != "" && (from != "" || change.Old == "") {
			change.Old, change.New = from, to
		}
	}
	return row
}
