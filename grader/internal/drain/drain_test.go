//go:build unix

package drain

import (
	"io"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The reader begins only after the process has ended and the deadline has passed.
func TestADelayedReaderGetsEverything(t *testing.T) {
	for script, wantErr := range map[string]error{
		"echo answer":              nil,
		"echo answer; sleep 600 &": ErrStillOpen,
		"echo answer; yes &":       ErrStillOpen,
	} {
		var output []byte
		scheduled := make(chan struct{})
		p, err := New(func(from io.Reader) (err error) {
			<-scheduled
			output, err = io.ReadAll(from)
			return err
		})
		require.NoError(t, err)
		cmd := exec.Command("sh", "-c", script)
		cmd.Stdout = p.Writer
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		require.NoError(t, cmd.Run())
		defer syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)

		past := time.Now().Add(-time.Hour)
		require.NoError(t, p.Writer.Close())
		require.NoError(t, p.from.SetReadDeadline(past))
		close(scheduled)
		require.Equal(t, wantErr, p.Finish(past), script)
		require.Equal(t, "answer", strings.TrimRight(string(output), "y\n"), script)
	}
}
