// Package machine reports how many processors and how much memory this process may use.
//
//	jobs := machine.Here().Jobs(1 << 30) // processes at the same time with 1 GB each
//
// In a container, on Kubernetes and under Slurm, a control group limits both. The kernel slows down a
// process at the first limit and kills it at the second. The package reads the limits of the process's
// group and of all groups above it, in versions 1 and 2 of control groups. On Linux and macOS, memory is
// also limited to what the computer has.
package machine

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
)

// Limits are the limits that the computer's memory and a process's control groups impose.
type Limits struct {
	Processors float64 // 0.5 is half of one processor's time; 0 means no limit
	Memory     int64   // bytes, for all processes in the group together; 0 means no limit
}

// Here returns the limits of this process. It reads them on the first call and caches them.
var Here = sync.OnceValue(func() Limits {
	l := Read("/")
	if l.Memory == 0 {
		l.Memory = systemMemory()
	}
	return l
})

// Read returns the limits of this process from the files below root, which is "/" except in tests.
func Read(root string) Limits {
	l := Limits{Memory: memTotal(root)}
	text, err := os.ReadFile(filepath.Join(root, "proc/self/cgroup"))
	if err != nil {
		return l
	}
	for line := range strings.Lines(string(text)) {
		// A line is 0::/user.slice in version 2, and 4:memory:/docker/1f0c in version 1.
		fields := strings.SplitN(strings.TrimSpace(line), ":", 3)
		if len(fields) < 3 {
			continue
		}
		for controller := range strings.SplitSeq(fields[1], ",") {
			// A container sees its own group as the top, so some folders may not exist.
			for group := filepath.Clean("/" + fields[2]); ; group = filepath.Dir(group) {
				l.lower(controller, filepath.Join(root, "sys/fs/cgroup", controller, group))
				if group == "/" {
					break
				}
			}
		}
	}
	return l
}

// memTotal returns the bytes of physical memory according to Linux, or 0 if they are unknown.
func memTotal(root string) int64 {
	text, _ := os.ReadFile(filepath.Join(root, "proc/meminfo"))
	for line := range strings.Lines(string(text)) {
		var kilobytes int64
		if _, err := fmt.Sscanf(line, "MemTotal: %d kB", &kilobytes); err == nil {
			return kilobytes << 10
		}
	}
	return 0
}

// lower applies the limits in the folder of one group.
func (l *Limits) lower(controller, dir string) {
	numbers := func(name string) []float64 {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil
		}
		var all []float64
		for field := range strings.FieldsSeq(string(text)) {
			n, err := strconv.ParseFloat(field, 64)
			if err != nil || n <= 0 { // "max", or -1
				return nil
			}
			all = append(all, n)
		}
		return all
	}
	var memory, time []float64
	switch controller {
	case "":
		memory, time = numbers("memory.max"), numbers("cpu.max")
	case "memory":
		memory = numbers("memory.limit_in_bytes")
	case "cpu":
		time = append(numbers("cpu.cfs_quota_us"), numbers("cpu.cfs_period_us")...)
	}
	// In version 1, no limit is a very large number.
	if len(memory) == 1 && memory[0] < 1<<60 && (l.Memory == 0 || int64(memory[0]) < l.Memory) {
		l.Memory = int64(memory[0])
	}
	if len(time) == 2 && (l.Processors == 0 || time[0]/time[1] < l.Processors) {
		l.Processors = time[0] / time[1]
	}
}

// Jobs returns the number of processes that may run at the same time if each needs a processor and the given
// number of bytes of memory. It is at least one.
func (l Limits) Jobs(memory int64) int {
	// GOMAXPROCS is at least two in a control group.
	jobs := min(runtime.NumCPU(), runtime.GOMAXPROCS(0))
	if l.Processors > 0 {
		jobs = min(jobs, int(math.Ceil(l.Processors)))
	}
	if l.Memory > 0 {
		jobs = min(jobs, int(l.Memory/memory))
	}
	return max(1, jobs)
}

// Largest returns the number of bytes that one process may use, so that enough memory remains for the grader
// itself. It returns 0 if there is no limit.
func (l Limits) Largest() int64 {
	if l.Memory == 0 {
		return 0
	}
	return max(l.Memory-192<<20, l.Memory/2)
}
