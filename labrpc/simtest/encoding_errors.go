package simtest

import (
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"distlabs/labrpc/internal/clue"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// If a program ignores an error from labgob, it loses its state and fails later in a way that looks unrelated. A run
// therefore shows the first such error with its failure. The error never affects the verdict.

// An encodingError is an error that labgob returned to the student's code.
type encodingError struct {
	place string
	text  string
}

func (e *encodingError) String() string {
	return fmt.Sprintf("labgob returned an error at %s: %s.", e.place, e.text)
}

// recordEncodingError is called in the goroutine to which labgob returns err.
func (r *run) recordEncodingError(err error) {
	if r.encodingError.Load() != nil || r.bodyEnded.Load() {
		return
	}
	for _, g := range parseStacks(string(debug.Stack())) {
		if g.harness() {
			continue
		}
		e := &encodingError{place: g.place(), text: strings.TrimPrefix(err.Error(), "labgob: ")}
		if from := callers(&g); len(from) > 0 { // a helper may only have passed the value on
			e.place += ", " + from[0]
		}
		if r.encodingError.CompareAndSwap(nil, e) && r.order.By != order.GoTest {
			r.process.writeClue.Do(func() { clue.Write(os.Stderr, e.String()) })
		}
	}
}

// addEncodingError makes the run's encoding error the first detail of a failure, unless the failure already quotes it.
func (r *run) addEncodingError(f *result.Failure) {
	if e := r.encodingError.Load(); e != nil && !f.Cause.Ours() && !strings.Contains(f.Text, e.text) {
		f.Detail = slices.Concat([]string{e.String()}, f.Detail)
	}
}
