//go:build unix

package sandbox

import (
	"os"
	"os/exec"
	"syscall"
)

// ownGroup puts the command into a new process group, so that all its processes can be killed.
func ownGroup(cmd *exec.Cmd) {
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.Setpgid = true
}

// killGroup kills the process group. The group may already have exited.
func killGroup(cmd *exec.Cmd) { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }

// askForDump makes a Go program print its goroutines and end. In a sandbox, the program is the last
// descendant of the command.
func askForDump(cmd *exec.Cmd, sandboxed bool) {
	pid := -cmd.Process.Pid
	if sandboxed {
		all := below(cmd.Process.Pid)
		pid = all[len(all)-1]
	}
	_ = syscall.Kill(pid, syscall.SIGQUIT)
}

// signalOf returns the name of the signal that ended a process, or "".
func signalOf(state *os.ProcessState) string {
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return status.Signal().String()
	}
	return ""
}

func signalName(n int) string { return syscall.Signal(n).String() }
