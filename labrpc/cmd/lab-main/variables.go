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

// addVariables repeats a failed run in a process that records the student's variables, and adds them to the message and
// the diagram. Only the failures that are printed pay for this. If the repetition fails in another way, or cannot be
// made, the outcome stays as it is.
func (o *outcome) addVariables() {
	j := o.job
	if f := o.failure(); !f.Repeatable() || f.Rule != o.rule || j.realtime || j.bin == nil || j.bin.race {
		return
	}
	j.dir = filepath.Join(o.job.dir, "watched")
	j.seed = &o.best.Seed
	j.watch = true
	j.shorten = false
	defer files.RemoveAll(j.dir)
	again, err := j.run(context.Background())
	explanation := strings.Count(o.best.Failure.Explain(), "\n") + 1 // lines
	if err != nil || again.best == nil || !o.best.Failure.Explained(again.best.Failure) {
		return
	}
	if page, err := os.ReadFile(filepath.Join(j.dir, simtest.HTMLFile)); err == nil {
		os.WriteFile(filepath.Join(o.job.dir, simtest.HTMLFile), j.lab.withCode(page), 0o666) // or the old one stays
	}
	rest := o.lines[min(explanation, len(o.lines)):]
	o.lines = nil
	o.add("%s", o.best.Failure.Explain())
	o.lines = append(o.lines, rest...)
}

// withCode adds the student's code to a diagram with variables.
func (l lab) withCode(diagram []byte) []byte {
	code, _ := source.ReadStudentFiles(l.dir, l.overlay) // without it, line numbers lead nowhere
	return trace.WithCode(diagram, code)
}
