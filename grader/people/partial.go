package people

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
)

// ErrPartialName is wrapped by the errors from [CheckPartialName].
var ErrPartialName = errors.New("is not a full name or identifier")

// CheckPartialName is for a typed name that matches nobody. It returns an error that lists the teams with a name or an
// identifier that contains all the typed words, or nil if there are no such teams.
func CheckPartialName(typed string, teams []Team) error {
	written := namesOf([]string{typed})
	if written == nil {
		return nil
	}
	var matching []string
	for _, team := range teams {
		matches := slices.ContainsFunc(namesOf(team.Names, team.People...), written[0].isPartOf)
		if shown := format.Plain(team.String()); matches && !slices.Contains(matching, shown) {
			matching = append(matching, shown)
		}
	}
	if matching == nil {
		return nil
	}
	return fmt.Errorf("%s %w; choose from: %s", format.Plain(typed), ErrPartialName, strings.Join(matching, "; "))
}

func (n knownName) isPartOf(known knownName) bool {
	whole := strings.Join(known, " ")
	return !slices.ContainsFunc(n, func(word string) bool { return !strings.Contains(whole, word) })
}
