package main

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A cancelled stress run prints the results so far. This is not a script, because a script cannot wait for a line of
// output.
func TestInterruptedStressSaysWhatIsKnown(t *testing.T) {
	if testing.Short() {
		t.Skip("runs many processes")
	}
	root := t.TempDir()
	require.NoError(t, addFakeLab(root))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := &cancelling{cancel: cancel}
	args := strings.Fields("stress lab1 -part 1D -runs 400 -jobs 1")
	require.Equal(t, statusFailed, dispatch(ctx, sessionIn(root, out), args))
	require.Contains(t, out.String(), "interrupted")
	require.Regexp(t, `TestSometimes1D: \d+ of \d\d+ runs failed\n    TotalOrder in `, out.String())
}

// cancelling cancels a context when the first tenth of the runs is printed.
type cancelling struct {
	bytes.Buffer
	cancel func()
}

func (c *cancelling) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte("of 400 runs")) {
		c.cancel()
	}
	return c.Buffer.Write(p)
}
