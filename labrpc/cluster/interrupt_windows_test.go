package cluster

import (
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const createNoWindow = 0x08000000 // the process has a console of its own, which is not shown

// Ctrl-C in the terminal of lab cluster does not end the nodes.
func TestNodeSurvivesInterrupts(t *testing.T) {
	if os.Getenv("NODE") == "1" {
		surviveInterrupts()
		generate := syscall.NewLazyDLL("kernel32.dll").NewProc("GenerateConsoleCtrlEvent")
		sent, _, err := generate.Call(syscall.CTRL_C_EVENT, 0)
		require.NotZero(t, sent, err)
		time.Sleep(time.Second) // otherwise, Windows ends the process now
		return
	}
	node := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	node.Env = append(os.Environ(), "NODE=1")
	node.SysProcAttr = &syscall.SysProcAttr{CreationFlags: createNoWindow}
	out, err := node.CombinedOutput()
	require.NoError(t, err, string(out))
}
