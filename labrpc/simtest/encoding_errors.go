package simtest

import (
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"distlabs/labrpc/internal/clue"
	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/goroutines"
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
	if r.verdict.encodingError.Load() != nil || r.live.bodyEnded.Load() {
		return
	}
	for _, g := range goroutines.Parse(string(debug.Stack())) {
		if g.OfHarness() {
			continue
		}
		e := &encodingError{place: diagnose.Place(&g), text: strings.TrimPrefix(err.Error(), "labgob: ")}
		if r.verdict.encodingError.CompareAndSwap(nil, e) && r.order.By != order.GoTest {
			r.process.writeClue.Do(func() { clue.Write(os.Stderr, e.String()) })
		}
	}
}

// addEncodingError makes the run's encoding error the first detail of a failure, unless the failure already quotes it.
func (v *verdict) addEncodingError(f *result.Failure) {
	if e := v.encodingError.Load(); e != nil && !f.Cause.Ours() && !strings.Contains(f.Text, e.text) {
		f.Detail = slices.Concat([]string{e.String()}, f.Detail)
	}
}
