// Package switches is part of a program whose statements have switches (package leaveout). It leaves some of them
// out, and records which statements a run depends on. The environment variables Variable and Reached control it.
package switches

import (
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// The environment variables.
const (
	// Variable holds the numbers of the statements that are left out, such as "17" or "17,18". With "-17" the
	// condition 17 is always true. If it is not set, nothing is left out.
	Variable = "DISTLABS_LEAVE_OUT"

	// Reached names a file to which the program appends the number of each statement that it reaches, one a line.
	Reached = "DISTLABS_REACHED"
)

// The types of the functions that the program calls. They are aliases, because the program may redeclare uint16 and
// byte.
type (
	Number = uint16 // a statement's number; no value is out of range for the arrays below
	Bit    = byte
)

var (
	leftOut [1 << 16]byte
	always  [1 << 16]byte
	reached [1 << 16]bool // protected by mu
)

var recording = os.Getenv(Reached) != ""

var (
	mu      sync.Mutex // protects the variables below
	file    *os.File
	needed  = make(map[int]bool) // in the current run
	initial map[int]bool         // while the program was initialised, which is a part of every run
)

func init() {
	for number := range strings.SplitSeq(os.Getenv(Variable), ",") {
		if n, err := strconv.ParseUint(strings.TrimPrefix(number, "-"), 10, 16); err != nil {
			continue
		} else if number[0] == '-' {
			always[n] = 1
		} else {
			leftOut[n] = 1
		}
	}
	if recording {
		file, _ = os.OpenFile(os.Getenv(Reached), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o666)
	}
}

// Out returns 1 if a statement is left out. The race detector does not see it, so that it orders no goroutines.
//
//go:norace
func Out(n uint16) byte {
	if recording {
		reach(n)
		need(int(n))
	}
	return leftOut[n]
}

// If is like Out, for a condition without side effects. It records only that the run has reached the condition;
// [Decides] records that the run depends on it.
//
//go:norace
func If(n uint16) byte {
	if recording {
		reach(n)
	}
	return leftOut[n]
}

// Decides returns 0. The program calls it when leaving a condition out would change its value, which records that the
// run depends on the condition.
//
//go:norace
func Decides(n uint16) byte {
	if recording {
		need(int(n))
	}
	return 0
}

// Always returns 1 if a condition is always true. The program calls it if the condition is false.
//
//go:norace
func Always(n uint16) byte {
	if recording {
		need(-int(n))
	}
	return always[n]
}

func reach(n uint16) {
	mu.Lock()
	defer mu.Unlock()
	if !reached[n] && file != nil {
		reached[n] = true
		file.WriteString(strconv.Itoa(int(n)) + "\n")
	}
}

func need(n int) {
	mu.Lock()
	defer mu.Unlock()
	needed[n] = true
}

// Begin begins a new run.
func Begin() {
	mu.Lock()
	defer mu.Unlock()
	if initial == nil {
		initial = needed
	}
	needed = maps.Clone(initial)
}

// Needed returns the statements that may have changed the current run, in ascending order. Without
// the others, it is the same. A negative number stands for a condition that was false.
func Needed() []int {
	mu.Lock()
	defer mu.Unlock()
	return slices.Sorted(maps.Keys(needed))
}
