package intake

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Submissions that look like versions of one are named, and others are not.
func TestVersionsOfASubmission(t *testing.T) {
	for names, want := range map[string]string{
		"ada|ada (1)|ben":      "ada, ada (1)",
		"ada_v1|ada_v2|ben_v1": "ada_v1, ada_v2",
		"Ada Ny|Ada Ny-final":  "Ada Ny, Ada Ny-final",
		"Copy of ada|ada":      "Copy of ada, ada",

		"ada_attempt_2026-11-30-22-10-00|ada_attempt_2026-12-01-10-00-00|cy": "ada_attempt_2026-11-30-22-10-00, " +
			"ada_attempt_2026-12-01-10-00-00",
		"lab1 ada 2026-11-30|lab1 ada 2026-12-01": "lab1 ada 2026-11-30, lab1 ada 2026-12-01",
		"team (1)|team (2)|team (3)":              "",
		"team1|team2|team-3":                      "",
		"ada|ada-and-ben|adaline":                 "",
		"Eva Newman|Eva Oldfield":                 "",
		"Kim Lee (1a2b)|Kim Lee (3c4d)":           "",
	} {
		var all []Source
		for name := range strings.SplitSeq(names, "|") {
			all = append(all, Source{Student: name})
		}
		require.Equal(t, want, strings.Join(slices.Concat(Attempts(all)...), ", "), names)
	}
}
