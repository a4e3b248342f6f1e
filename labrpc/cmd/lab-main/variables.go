package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/files"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/source"
	"distlabs/labrpc/trace"
)

// explain adds what only the failures that are printed pay for: the student's variables, and the search for a short run
// after a stall. This search uses its whole budget if it finds nothing, so it is made once for each rule.
func (o *outcome) explain() {
	f := o.failure()
	if f.Rule != o.rule || o.best == nil || o.job.realtime || o.job.bin == nil {
		return
	}
	explanation := strings.Count(f.Explain(), "\n") + 1 // lines
	if f.Liveness && o.job.shorten {
		o.shorten() // after an error there is no short run
	}
	if (f.Repeatable() || f.IsStall()) && !o.job.bin.race {
		o.addVariables()
	}
	if text := o.best.Failure.Explain(); text != f.Explain() {
		rest := o.lines[min(explanation, len(o.lines)):]
		o.lines = nil
		o.add("%s", text)
		o.lines = append(o.lines, rest...)
	}
}

// addVariables repeats a failed run in a process that records the student's variables, and adds them to the failure and
// the diagram. If the repetition fails in another way, or cannot be made, the outcome stays as it is.
func (o *outcome) addVariables() {
	j := o.job
	j.dir = filepath.Join(o.job.dir, "watched")
	j.seed = &o.best.Seed
	j.watch = true
	j.shorten = false
	defer files.RemoveAll(j.dir)
	again, err := j.run(context.Background())
	if err != nil || again.best == nil || !o.best.Failure.Explained(again.best.Failure) {
		return
	}
	if page, err := os.ReadFile(filepath.Join(j.dir, simtest.HTMLFile)); err == nil {
		os.WriteFile(filepath.Join(o.job.dir, simtest.HTMLFile), j.lab.withCode(page), 0o666) // or the old one stays
	}
}

// withCode adds the student's code to a diagram with variables.
func (l lab) withCode(diagram []byte) []byte {
	code, _ := source.ReadStudentFiles(l.dir, l.overlay) // without it, line numbers lead nowhere
	return trace.WithCode(diagram, code)
}
