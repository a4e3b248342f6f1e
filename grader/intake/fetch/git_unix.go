//go:build unix

package fetch

import (
	"os/exec"
	"syscall"
)

// detach takes the terminal away from a command, because ssh would open it to ask questions. If the command is
// cancelled, its children end too, and git can still remove its lock files.
func detach(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
}
