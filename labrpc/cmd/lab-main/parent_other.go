//go:build !windows

package main

import (
	"os"
	"time"
)

// waitForParent returns when the process that has started this one, and has this number, has ended. Then this
// process has another parent.
func waitForParent(number int) {
	for os.Getppid() == number {
		time.Sleep(time.Second)
	}
}
