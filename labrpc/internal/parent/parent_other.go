//go:build !windows

package parent

import (
	"os"
	"time"
)

// Wait returns when the process that has started this one, and has this number, has ended. Then this
// process has another parent.
func Wait(number int) {
	for os.Getppid() == number {
		time.Sleep(time.Second)
	}
}
