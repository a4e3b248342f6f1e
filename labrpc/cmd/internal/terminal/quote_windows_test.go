package terminal

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// The old shell of Windows passes quoted arguments to a program as they were.
func TestQuotedForWindows(t *testing.T) {
	if os.Getenv("QUOTED") == "1" {
		fmt.Print(os.Args[len(os.Args)-1])
		os.Exit(0)
	}
	t.Setenv("QUOTED", "1")
	for _, arg := range []string{`C:\Users\Ada`, `C:\Jörg Müller\`, "A|B", "^TestA$", "a & b", "it's", "(x86)", `\\`} {
		c := exec.Command("cmd")
		line := Quote(os.Args[0]) + " -test.run=^^" + t.Name() + "$ " + Quote(arg)
		c.SysProcAttr = &syscall.SysProcAttr{CmdLine: `cmd /s /c "` + line + `"`}
		out, err := c.CombinedOutput()
		require.NoError(t, err, string(out))
		require.Equal(t, arg, string(out))
	}
}
