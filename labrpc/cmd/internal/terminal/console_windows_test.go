package terminal

import (
	"os"
	"os/exec"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

const createNoWindow = 0x08000000 // the process has a console of its own, which is not shown

func TestConsole(t *testing.T) {
	if os.Getenv("CONSOLE") != "1" {
		c := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		c.Env = append(os.Environ(), "CONSOLE=1")
		c.SysProcAttr = &syscall.SysProcAttr{CreationFlags: createNoWindow}
		out, err := c.CombinedOutput()
		require.NoError(t, err, string(out))
		return
	}
	console, err := os.OpenFile("CONOUT$", os.O_RDWR, 0)
	require.NoError(t, err)
	require.True(t, showsColours(console))
	var mode uint32
	require.NoError(t, syscall.GetConsoleMode(syscall.Handle(console.Fd()), &mode))
	require.NotZero(t, mode&escapeSequences)
	width, _ := sizeOf(console)
	require.Positive(t, width)

	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	require.NoError(t, err)
	for _, f := range []*os.File{null, os.Stdout} { // os.Stdout is a pipe
		require.False(t, showsColours(f))
		width, _ = sizeOf(f)
		require.Zero(t, width)
	}
}
