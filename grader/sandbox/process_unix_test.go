//go:build unix

package sandbox

import (
	"syscall"
	"time"
)

func init() {
	// work uses processor time, and then waits so that it is seen.
	acts["work"] = func() {
		var used syscall.Rusage
		for time.Duration(used.Utime.Nano()+used.Stime.Nano()) < workTime+50*time.Millisecond {
			if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
				panic(err)
			}
		}
		time.Sleep(time.Second)
	}
}
