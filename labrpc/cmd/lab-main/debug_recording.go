package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"distlabs/labrpc/files"
	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// A recording is the diagram of a test's own run. lab debug plays it unless a replay ends in the same way.
type recording struct {
	page     string
	test     string // the test or subtest of the run
	headline string // the run's failure; "" if it has passed

	// remark says why no schedule can repeat the run. If it is "", one may.
	remark string
}

// args returns the arguments of lab-debug.
func (r recording) args() []string {
	return []string{"-test", r.test, "-recording", r.page, "-failure", r.headline, "-remark", r.remark}
}

// recordingOf returns the recording of a test, and the options of its run. Unless the student has asked for another run,
// that is the one which failed last.
func (s session) recordingOf(ctx context.Context, j job) (recording, runOptions, error) {
	past := j.lab.pastFailure(s, j.test)
	if past != nil && (j.seed != nil && *j.seed != past.seed || j.pauses && !past.hasPauses) {
		past = nil
	}
	if past == nil {
		s.printf("Running %s …\n", j.test)
	} else {
		j.seed = &past.seed
		j.pauses = past.hasPauses
		if past.isCurrent && past.isFinal {
			r, err := past.recording(j.test, cannotBeReplayed)
			return r, j.runOptions, err
		}
		s.printf("Running %s with seed %d, which failed last time …\n", j.test, past.seed)
	}
	r, err := j.record(ctx, past)
	return r, j.runOptions, err
}

// A pastFailure is the last failure that another command has stored for a test.
type pastFailure struct {
	savedFailure
	seed      uint64
	hasPauses bool
	headline  string
	isCurrent bool // the student's program hasn't changed since
	isFinal   bool // a repetition can add nothing, as after a deadlock, a data race or a crash of the process
}

// pastFailure returns the last stored failure of a test, or nil.
func (l lab) pastFailure(s session, test string) *pastFailure {
	dir, err := findFailureFolder(s, []string{l.name, test})
	if err != nil {
		return nil
	}
	path := filepath.Join(dir, result.TraceFile)
	info, err := os.Stat(path)
	if err != nil {
		s.printf("The last failure of %s left no trace, so the run that follows may be a different one.\n", test)
		return nil
	}
	t, err := readEnd(path, 1<<20)
	if err != nil {
		return nil
	}
	p := &pastFailure{savedFailure: savedFailure{file: path}, seed: t.Header.Seed, isFinal: true}
	p.isCurrent = l.without == "" && !l.hasChangedSince(info.ModTime())
	for _, e := range t.Events {
		if place, _ := e.Pause(); place != "" {
			p.hasPauses = true
		}
		if e.Kind == trace.Violation {
			p.headline = fmt.Sprintf("%s at %s: %s", e.Key, e.Time(), e.Text)
		}
	}
	if r, err := result.Read(filepath.Join(dir, result.File)); err == nil && r.Failure != nil {
		p.headline = r.Failure.Headline()
		p.isFinal = !r.Failure.Repeatable() && !r.Failure.IsStall()
	}
	return p
}

// hasChangedSince reports whether a Go file of the lab, or of a lab that it builds on, was written after a time.
func (l lab) hasChangedSince(t time.Time) bool {
	return slices.ContainsFunc(project.Folders(l.dir), func(folder string) bool {
		entries, _ := os.ReadDir(filepath.Join(l.root, folder)) // the compiler has just read it
		return slices.ContainsFunc(entries, func(e os.DirEntry) bool {
			info, err := e.Info()
			return err == nil && filepath.Ext(e.Name()) == ".go" && info.ModTime().After(t)
		})
	})
}

// cannotBeReplayed is the remark on a failure that no schedule can repeat.
const cannotBeReplayed = "This failure can't be replayed, so you are seeing the recording of the run that failed."

// recording returns the stored recording of the failure.
func (p *pastFailure) recording(test, remark string) (recording, error) {
	page, err := p.diagram()
	return recording{page: page, test: test, headline: p.headline, remark: remark}, err
}

// record runs the test as lab test does, and returns the recording to play. That is the stored one of a past failure if
// the same code and seed don't fail in the same way now. past may be nil.
func (j job) record(ctx context.Context, past *pastFailure) (recording, error) {
	o, err := j.runForDiagram(ctx)
	if err != nil {
		return recording{}, err
	}
	o.keepLive()
	if past != nil && past.isCurrent && !o.isLike(past) {
		const remark = "This failure didn't repeat, so you are seeing the recording of the run that failed."
		return past.recording(j.test, remark)
	}
	r := recording{page: filepath.Join(j.dir, result.HTMLFile), test: j.test, headline: o.headline}
	switch {
	case o.passed:
		r.page, err = j.drawPass(ctx)
	case o.isRecorded && o.canBeWatched():
		o.watch()
		r.test = o.best.Test
		r.headline = o.best.Failure.Headline()
	default:
		r.remark = cannotBeReplayed
	}
	if err == nil && !files.Exists(r.page) {
		r.remark = "The test left no run to step through."
		err = o.drawEmpty(r.page)
	}
	return r, err
}

// isLike reports whether a run shows a past failure. A generated run may have been shortened since.
func (o *outcome) isLike(past *pastFailure) bool {
	return o.isRecorded && (o.isGenerated() || o.best.Failure.Headline() == past.headline)
}

// drawPass repeats the first run of a test that has passed, and returns the path of its diagram. The file is missing if
// the test has no runs.
func (j job) drawPass(ctx context.Context) (page string, err error) {
	page = filepath.Join(j.dir, result.PassedFile)
	j.stretch = &order.Stretch{First: true}
	for _, j.show = range []bool{true, false} { // reading the nodes calls the student's code, which may change the run
		if _, err := j.run(ctx); err != nil {
			return "", err
		}
		if diagram, err := os.ReadFile(page); err == nil {
			return page, os.WriteFile(page, j.lab.withCode(diagram), 0o666)
		}
	}
	return page, nil
}

// drawEmpty writes a diagram that has only the test's verdict.
func (o *outcome) drawEmpty(page string) error {
	t := trace.Trace{Header: trace.Header{Lab: o.job.lab.name, Test: o.job.test}}
	if !o.passed {
		t.Events = []trace.Event{{ID: 1, Kind: trace.Violation, Node: trace.Nobody, Key: o.rule, Text: o.text}}
	}
	return draw(page, t, trace.HTMLOptions{})
}
