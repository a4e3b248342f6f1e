//go:build !unix

package fetch

import "os/exec"

// detach does nothing on this system, which has no sessions.
func detach(*exec.Cmd) {}
