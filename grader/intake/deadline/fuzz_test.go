package deadline

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/people"
)

// An extensions file is either refused, or gives only times that a report can store.
func FuzzExtensions(f *testing.F) {
	f.Add("student,deadline,handed in,commit\nada,2 days,,\nben,2026-12-01T10:00+01:00,30 Nov 2026 9:00 PM,abc1234\n")
	f.Add("Extensions\nname;due date;extended to;approved?;notes\nAda Adler;30.11.2026;2.12.2026;yes;ill\nben;\";\";x;\n")
	f.Add("Timestamp,Email,Submitted at,New deadline,Approved by\n11/13/2026 10:00,ada@example.org,11/30/2026,1 week and 2h,Kim\n")
	f.Add("student,deadline,,student,deadline\n# ada,90m,,ben,none\nada;3d\nben,\"a\nada,2d\"\n")
	f.Add("student,deadline,handed in\nada,9999-12-31T23:59-12:00,0000-01-01T00:00Z\nben,,9999-12-31\ncy,2027-01-01T00:00+24:00,\n")
	f.Add("student,deadline\nada," + strings.Repeat("9999w ", 50))
	name := filepath.Join(f.TempDir(), "extensions.csv")
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) > 400 {
			t.Skip("long files only slow the search down")
		}
		require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
		sources := []intake.Source{intake.At("ada"), intake.At("ben")}
		sources[0].People = []people.Person{{Name: "Ada Adler", Email: "ada@example.org"}}
		dates := Dates{Deadline: "2026-11-30T23:59", Zone: "America/New_York", Extensions: name}
		deadlines, err := dates.Apply(sources, intake.Teams(sources), "the roster")
		if err != nil {
			return
		}
		for _, h := range sources {
			require.GreaterOrEqual(t, h.DaysLate(), 0)
		}
		_, err = json.Marshal([]any{deadlines, sources})
		require.NoError(t, err)
	})
}
