package handin

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin/handintest"
	"distlabs/grader/internal/sheet"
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
			handIns := []HandIn{At("ada")}
			students := Teams(handIns)
			students[0].Rows = []people.Row{row}
			dates := Dates{Deadline: "2026-11-30", Zone: zone}
			deadlines, err := dates.Apply(handIns, students, filepath.Join(t.TempDir(), "roster.csv"))
			require.NoError(t, err)
			require.WithinDuration(t, sheet.Unlimited, handIns[0].Deadline, time.Minute, "%+v in %s", row, zone)
			_, err = json.Marshal(deadlines)
			require.NoError(t, err)
		}
	}
}

func TestLengthsDoNotOverflow(t *testing.T) {
	for _, length := range []string{"9999 weeks 9999 weeks", strings.Repeat("9999 hours ", 600)} {
		_, err := ParseLength(length)
		require.Error(t, err)
	}
}

func TestCommitsFromTheFarFuture(t *testing.T) {
	for _, date := range []string{"@1793527200000 +0000", "@9223372036854775806 +0000"} {
		w := handintest.NewWork(t)
		w.Commit(1, map[string]string{"counter.go": "package toy\n"})
		t.Setenv("GIT_COMMITTER_DATE", date)
		w.Git("commit", "-q", "--amend", "--no-edit")
		_, commit, err := At(w.Dir).For(toy).Read(nil)
		require.NoError(t, err)
		require.True(t, commit.At.Equal(sheet.Unlimited), commit.At)
	}
}
