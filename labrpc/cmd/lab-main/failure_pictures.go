package main

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"distlabs/labrpc/files"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// The run that decides a verdict is neither watched nor read. Its diagram gets the student's variables and the nodes'
// states from a repetition.

// canBeWatched reports whether a repetition can explain the recorded failure.
func (o *outcome) canBeWatched() bool {
	f := o.failure()
	return !o.job.realtime && !o.job.bin.race && (f.Repeatable() || f.IsStall())
}

// mostToRepeatUnread is the processor time up to which a repetition that has failed differently is made once more.
const mostToRepeatUnread = 3 * time.Second

// watch repeats a failed run, and replaces its diagram. It returns the facts of the repetition, and the processor time
// that it took. If the repetition fails in another way, the outcome stays as it is, and the facts are nil.
func (o *outcome) watch() (facts *result.Facts, used time.Duration) {
	page := filepath.Join(o.job.dir, result.HTMLFile)
	diagram, _ := os.ReadFile(page) // without it, the window is the beginning of the run
	j := o.job
	j.dir = filepath.Join(o.job.dir, "watched")
	j.seed = &o.best.Seed
	j.watch = true
	j.stretch = &order.Stretch{Test: o.best.Test, Run: o.best.Run, Window: trace.WindowOf(diagram)}
	defer files.RemoveAll(j.dir)
	for j.show = trace.IsUnread(diagram); ; j.show = false {
		again, err := j.run(context.Background())
		if err != nil {
			return nil, used
		}
		used += again.Used
		if again.best != nil && again.best.Facts != nil && o.best.Failure.Explained(again.best.Failure) {
			if diagram, err := os.ReadFile(filepath.Join(j.dir, result.HTMLFile)); err == nil {
				os.WriteFile(page, j.lab.withCode(diagram), 0o666) // or the old one stays
			}
			return again.best.Facts, used
		}
		if !j.show || used > mostToRepeatUnread { // otherwise reading the nodes may have changed the run
			return nil, used
		}
	}
}

// The processor time for the diagrams of the failures that a command doesn't explain, and how many times as long as
// the first run a repetition is assumed to take.
const (
	otherPicturesTime = time.Second
	watchingFactor    = 10
)

// readOthers adds the nodes' states to the diagrams of the other failures, as far as their time allows. It leaves out
// the parts that are still stubs.
func readOthers(all []*outcome, explained *outcome) {
	left := otherPicturesTime
	isUnwritten := make(map[string]bool) // by part; finding out takes long
	for _, o := range all {
		if o == explained || !o.isRecorded || !o.canBeWatched() || watchingFactor*o.Used > left {
			continue
		}
		diagram, err := os.ReadFile(filepath.Join(o.job.dir, result.HTMLFile))
		if err != nil || !trace.IsUnread(diagram) {
			continue
		}
		part := o.job.lab.partOf(o.job.test)
		if _, isKnown := isUnwritten[part]; !isKnown {
			isUnwritten[part] = o.job.isUnwritten()
		}
		if !isUnwritten[part] {
			_, used := o.watch()
			left -= used
		}
	}
}
