package simtest

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// runCounts maps each *testing.T that hasn't ended to the number of its runs so far.
var runCounts sync.Map

// countRun returns the number of the run that t begins, counting from 1. The comments of tests refer to these numbers.
func countRun(t *testing.T) int {
	count, isKnown := runCounts.LoadOrStore(t, new(atomic.Int32))
	if !isKnown {
		t.Cleanup(func() { runCounts.Delete(t) })
	}
	return int(count.(*atomic.Int32).Add(1))
}

// placeInTest returns the line that the test or subtest is executing, such as "ring_test.go:436". It skips the helper
// functions that this line has called. It returns "" if no test file is on the stack.
func placeInTest() (place string) {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])
	for more := true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); strings.HasSuffix(f.File, "_test.go") {
			place = fmt.Sprintf("%s:%d", path.Base(f.File), f.Line)
		}
	}
	return place
}
