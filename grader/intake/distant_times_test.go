package intake

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/calendar"
)

func TestCommitsFromTheFarFuture(t *testing.T) {
	for _, date := range []string{"@1793527200000 +0000", "@9223372036854775806 +0000"} {
		w := intaketest.NewWork(t)
		w.Commit(1, map[string]string{"counter.go": "package toy\n"})
		t.Setenv("GIT_COMMITTER_DATE", date)
		w.Git("commit", "-q", "--amend", "--no-edit")
		_, commit, err := At(w.Dir).For(toy).Read(nil)
		require.NoError(t, err)
		require.True(t, commit.At.Equal(calendar.Unlimited), commit.At)
	}
}
