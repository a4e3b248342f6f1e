package build

import (
	"os/exec"
	"syscall"
)

// Flags of CreateProcess that package syscall lacks.
const (
	belowNormalPriority = 0x00004000 // BELOW_NORMAL_PRIORITY_CLASS
	ownHiddenConsole    = 0x08000000 // CREATE_NO_WINDOW
)

// inBackground returns a command like cmd that runs at low priority, as do its children. Neither Ctrl-C nor closing
// the terminal ends it.
func inBackground(cmd *exec.Cmd) *exec.Cmd {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: belowNormalPriority | ownHiddenConsole}
	return cmd
}
