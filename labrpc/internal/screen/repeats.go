package screen

import (
	"fmt"
	"slices"
	"strings"
)

// longestCycle is the largest number of rows that are folded together, such as the requests of one round of retries.
const longestCycle = 5

// folded returns a history in which a repeated row, or cycle of rows, appears only at its last occurrence.
func folded(history []Row) (rows []Row) {
	for _, r := range history {
		rows = append(rows, r)
		for n := 1; n <= min(longestCycle, len(rows)/2); n++ {
			start := len(rows) - 2*n
			earlier, later := rows[start:start+n], rows[start+n:]
			if !slices.EqualFunc(earlier, later, isRepeat) {
				continue
			}
			for i := range later {
				later[i].Repeats += 1 + earlier[i].Repeats
				later[i].Rank = min(later[i].Rank, earlier[i].Rank)
			}
			rows = slices.Delete(rows, start, start+n)
			break
		}
	}
	return rows
}

// isRepeat reports whether two rows read the same, apart from their times.
func isRepeat(a, b Row) bool {
	return a.Text == b.Text && a.Node == b.Node && sameLine(a.Place, b.Place) && slices.Equal(a.Changes, b.Changes)
}

// countedText returns the text of a row. The count comes first, because the end of a long text is cut off.
func (r *Row) countedText() string {
	if r.Repeats == 0 {
		return r.Text
	}
	return strings.TrimSpace(fmt.Sprintf("(%d times) %s", r.Repeats+1, r.Text))
}
