package testprocess_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/testprocess"
)

// The name of the course's folder is not a pattern.
func TestSchedulesInAFolderWithBrackets(t *testing.T) {
	lab := filepath.Join(t.TempDir(), "course [2026]", "lab4-raft")
	all, err := testprocess.Schedules(lab)
	require.NoError(t, err)
	require.Empty(t, all)

	require.NoError(t, os.MkdirAll(filepath.Join(lab, "schedules"), 0o777))
	saved := simtest.Schedule{Test: "TestVotes4A", Steps: []explore.Step{{Kind: explore.Act, Method: "crash"}}}
	require.NoError(t, saved.Write(filepath.Join(lab, "schedules", "lost-vote.json")))
	all, err = testprocess.Schedules(lab)
	require.NoError(t, err)
	require.Len(t, all, 1)
	require.Equal(t, "lost-vote", all[0].Name)
}
