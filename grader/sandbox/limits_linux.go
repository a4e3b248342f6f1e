package sandbox

import (
	"os"

	"golang.org/x/sys/unix"
)

// A limit is a resource limit of the kernel.
type limit struct {
	Name     string // as in prlimit(1)
	Resource int
	Value    uint64
}

// limits returns the limits of the box for a user. None of them is above the hard limit of the grader,
// because only root could set it.
func (box Box) limits(user int) []limit {
	processes := box.Shares.Processes
	if processes > 0 && user == os.Getuid() {
		processes += 4096 // the kernel also counts the other processes of the grader's user
	}
	limits := []limit{{Name: "core", Resource: unix.RLIMIT_CORE, Value: 0}}
	for _, l := range []limit{
		{Name: "cpu", Resource: unix.RLIMIT_CPU, Value: uint64(box.Shares.Processor.Seconds())},
		{Name: "as", Resource: unix.RLIMIT_AS, Value: uint64(box.Shares.Address)},
		{Name: "fsize", Resource: unix.RLIMIT_FSIZE, Value: uint64(box.Shares.File)},
		{Name: "nofile", Resource: unix.RLIMIT_NOFILE, Value: uint64(box.Shares.Files)},
		{Name: "nproc", Resource: unix.RLIMIT_NPROC, Value: uint64(processes)},
	} {
		if l.Value == 0 {
			continue
		}
		var own unix.Rlimit
		if err := unix.Getrlimit(l.Resource, &own); err == nil {
			l.Value = min(l.Value, own.Max)
		}
		limits = append(limits, l)
	}
	return limits
}
