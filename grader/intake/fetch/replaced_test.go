package fetch

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestListCountsUntilItIsReplaced(t *testing.T) {
	const export = "Ada Adler,ada,https://ta:secret@h/a.git\nBen Brook,ben,h:b"
	for name, tc := range map[string]struct {
		old, section, current string
		isGone, isKept        bool
	}{
		"another section":             {old: "ben h:b", current: "ada h:a", isGone: true, isKept: true},
		"half of a split list":        {old: "ada h:a\nben h:b", current: "ada h:a", isGone: true, isKept: true},
		"both halves":                 {old: "ada h:a\nben h:b", section: "ben h:b", current: "ada h:a", isGone: true},
		"renamed and corrected":       {old: "ben h:typo", current: "ben h:b", isGone: true},
		"renamed with a refused line": {old: "ada h:a\nben", current: "ada h:a\nben", isGone: true},
		"another refused line":        {old: "ben b.git x", current: "ada a.git x", isGone: true, isKept: true},
		"export":                      {old: export, current: "ada h:a\nben h:b"},
		"export of two sections":      {old: export, section: "ben h:b", current: "ada h:a"},
		"deleted export":              {old: export, current: "ada h:a\nben h:b", isGone: true},
		"export with another student": {old: export, current: "ada h:a", isKept: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			register := func(file, text string) (Unseen, []string) {
				require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
				class := Class{List: file, Folder: "submissions"}
				l, err := class.ReadList()
				require.NoError(t, err)
				require.NoError(t, class.Register(t.Context(), l))
				unseen, err := UnseenIn(class.Folder)
				require.NoError(t, err)
				return unseen, l.Warnings
			}
			register("old.txt", tc.old)
			if tc.isGone {
				require.NoError(t, os.Remove("old.txt"))
			}
			register("section.txt", tc.section)
			got, warnings := register(defaultList, tc.current)

			// Retire the old list, as the warning advises.
			require.NoError(t, os.Remove(summariesFile("submissions")))
			register("section.txt", tc.section)
			retired, remaining := register(defaultList, tc.current)
			require.Empty(t, remaining)
			if tc.isKept {
				require.NotEqual(t, retired, got)
				require.Len(t, warnings, 1)
			} else {
				require.Equal(t, retired, got)
				require.Empty(t, warnings)
			}
		})
	}
}
