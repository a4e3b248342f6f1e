package deadline

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/people"
)

// The staff may write 9999-12-31 for "no deadline". In another zone, that can be in a year with five digits.
func TestEndlessExtensions(t *testing.T) {
	for _, zone := range []string{"UTC", "Pacific/Kiritimati", "America/Los_Angeles"} {
		for _, row := range []people.Row{
			{Deadline: "9999-12-31"},
			{Deadline: "9999-12-31T23:59:59Z"},
			{Deadline: "9999-12-31T23:59-12:00"},
			{Deadline: strings.Repeat("9999 weeks ", 50)},
			{Due: "Friday, 31 December 9999, 11:59 PM"},
			{Status: "Extension granted until: Friday, 31 December 9999, 11:59 PM"},
		} {
			sources := []intake.Source{intake.At("ada")}
			students := intake.Teams(sources)
			students[0].Rows = []people.Row{row}
			dates := Dates{Deadline: "2026-11-30", Zone: zone}
			deadlines, err := dates.Apply(sources, students, filepath.Join(t.TempDir(), "roster.csv"))
			require.NoError(t, err)
			require.WithinDuration(t, calendar.Unlimited, sources[0].Deadline, time.Minute, "%+v in %s", row, zone)
			_, err = json.Marshal(deadlines)
			require.NoError(t, err)
		}
	}
}
