package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

func TestSuggestedReplayAcceptsALeadingDash(t *testing.T) {
	repeat := marks.Repeat{Lab: "lab0-toy", Test: "TestGreets0B", Student: "-ada", Path: "-export.zip"}
	unquoted := strings.ReplaceAll(strings.TrimPrefix(repeat.String(), format.Grader()), "'", "")
	require.Equal(t, "-ada", parseCommand[replayCommand](t, strings.Fields(unquoted)...).Student)
}
