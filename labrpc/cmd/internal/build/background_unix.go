//go:build unix

package build

import (
	"os/exec"
	"syscall"
)

// inBackground returns a command like cmd that runs at low priority, as do its children. Neither Ctrl-C nor closing
// the terminal ends it.
func inBackground(cmd *exec.Cmd) *exec.Cmd {
	// Lowering the priority after the start could miss threads, because on Linux each thread has its own.
	nice := exec.Command("nice", append([]string{"-n", "19"}, cmd.Args...)...)
	nice.Dir = cmd.Dir
	nice.Env = cmd.Env
	// A new session would cancel the effect of nice where Linux shares the processors equally among sessions.
	nice.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return nice
}
