package main

import (
	"fmt"
	"path/filepath"
	"slices"
)

// A checkpoint is a sentence in the handout that tells students to make some tests pass. These tests need only the steps
// up to that sentence, whereas the other tests may need the whole part.
type checkpoint struct {
	tests []string
	start passage // the first step after the previous checkpoint, or the step that both share
	file  string  // relative to the course, with slashes
}

// checkpoints returns the handout's checkpoints. Those of each part are in the order of its steps.
func (h handout) checkpoints() (all []checkpoint) {
	for _, page := range h {
		all = append(all, page.checkpoints()...)
	}
	return all
}

func (p handoutPage) checkpoints() (all []checkpoint) {
	var between []passage // since the previous checkpoint
	var current passage   // the latest step
	for i, here := range p.passages() {
		if here.startsPart {
			between = nil
		}
		between = append(between, here)
		if i == 0 || here.startsSection || here.marker != "" || here.isProse() {
			current = here
		}
		for _, tests := range here.checkpoints {
			start, ok := firstStep(between)
			if !ok {
				start = current
			}
			all = append(all, checkpoint{tests: tests, start: start, file: p.file})
			between = nil
		}
	}
	return all
}

// positionInHandout tells a student whose earliest failure is this test how far they have got. It returns "" unless a
// checkpoint names the test.
func (l lab) positionInHandout(failed string, existing []string) string {
	part := l.partOf(failed)
	all := l.checkpointsOf(part, existing)
	done := slices.IndexFunc(all, func(c checkpoint) bool { return slices.Contains(c.tests, failed) })
	if part == "" || done < 0 {
		return ""
	}
	next := all[done]
	return fmt.Sprintf("%s: %d of %s done. Next: %s, working towards %s, %s:%d", part, done,
		plural(len(all), "checkpoint"), next.start.title(), failed, filepath.FromSlash(next.file), next.start.line)
}

// checkpointsOf returns a part's checkpoints. If none of a checkpoint's tests exist, nothing shows that its steps are
// written, so they become part of the following checkpoint.
func (l lab) checkpointsOf(part string, existing []string) (all []checkpoint) {
	var untested *checkpoint
	for _, c := range l.handout().checkpoints() {
		c.tests = slices.DeleteFunc(c.tests, func(test string) bool { return l.partOf(test) != part })
		if len(c.tests) == 0 {
			continue
		}
		if untested != nil {
			c.start, c.file = untested.start, untested.file
		}
		if slices.ContainsFunc(c.tests, func(test string) bool { return slices.Contains(existing, test) }) {
			all = append(all, c)
			untested = nil
		} else {
			untested = &c
		}
	}
	return all
}
