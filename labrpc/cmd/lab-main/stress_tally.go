package main

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"distlabs/labrpc/cmd/internal/failure"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/internal/say"
)

const (
	maxKeptRuns  = 20 // failed runs of one test and rule whose files are kept
	maxStuckRuns = 3  // runs that hang, after which a test is not run again; each may take minutes
)

// A tally counts the results of all runs.
type tally struct {
	tests []string
	parts map[string][]string // the tests of each part; nil if the student has selected tests

	mu     sync.Mutex // protects the fields below
	byTest map[string]*testTally
	notes  run.Notes
}

// A testTally counts the results of one test.
type testTally struct {
	ran, failed int
	selfSkipped int // runs in which the test skipped itself
	stuck       int // runs that hung
	skipped     int // runs that were skipped, after maxStuckRuns that hung
	rules       []*ruleTally
}

// A ruleTally counts the failed runs of one test that violated the same rule.
type ruleTally struct {
	rule  string
	times int
	first *run.Outcome // the one with the smallest seed
}

func newTally(tests []string) *tally {
	t := &tally{tests: tests, byTest: make(map[string]*testTally)}
	for _, name := range tests {
		t.byTest[name] = new(testTally)
	}
	return t
}

// group lets the tally recognise parts that are not written yet.
func (t *tally) group(l lab.Lab) {
	t.parts = make(map[string][]string)
	for _, name := range t.tests {
		t.parts[l.PartOf(name)] = append(t.parts[l.PartOf(name)], name)
	}
}

// skip reports whether a test has hung too often, and counts the skipped run.
func (t *tally) skip(test string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.byTest[test]
	if c.stuck < maxStuckRuns {
		return false
	}
	c.skipped++
	return true
}

// written returns the tests of the parts that have been written.
func (t *tally) written() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.tests), func(test string) bool { return t.unwritten(test) != "" })
}

// unwritten returns the part of a test if no test of this part has passed a run, and each has had
// one. The caller must hold mu.
func (t *tally) unwritten(test string) string {
	mayPass := func(name string) bool { return t.byTest[name].ran == 0 || t.byTest[name].failed < t.byTest[name].ran }
	for part, tests := range t.parts {
		if len(t.parts) > 1 && slices.Contains(tests, test) && !slices.ContainsFunc(tests, mayPass) {
			return part
		}
	}
	return ""
}

// add counts a run, and keeps or removes its files.
func (t *tally) add(o *run.Outcome) {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.byTest[o.Job.Test]
	c.ran++
	t.notes.AddOutcome(o)
	if o.Skipped {
		c.selfSkipped++
	}
	if o.Passed {
		os.RemoveAll(o.Job.Dir) // an error only wastes space
		return
	}
	c.failed++
	if o.Stuck() {
		c.stuck++
	}
	var r *ruleTally
	for _, have := range c.rules {
		if have.rule == o.Rule {
			r = have
		}
	}
	if r == nil {
		r = &ruleTally{rule: o.Rule, first: o}
		c.rules = append(c.rules, r)
	}
	r.times++
	if *o.Job.Seed < *r.first.Job.Seed {
		r.first = o
	} else if r.times > maxKeptRuns {
		os.RemoveAll(o.Job.Dir)
	}
}

// print prints the results and one failure, and reports whether any run failed. Parts that are not written count only
// if there are no others.
func (t *tally) print(s session, l lab.Lab) (failed bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	all := 0                // failed runs
	written := false        // whether any part has been written
	printed := ""           // the last unwritten part
	var firsts failure.List // of each test and rule
	for _, name := range t.tests {
		c := t.byTest[name]
		if part := t.unwritten(name); part != "" {
			if part != printed {
				s.term.Printf("%s: none of the tests passed, so they were not repeated; use -part %s to see the failures\n",
					part, part)
			}
			printed = part
			continue
		}
		all += c.failed
		written = true
		if c.ran == 0 {
			s.term.Printf("%s: not run\n", name)
			continue
		}
		if c.selfSkipped == c.ran {
			s.term.Printf("%s: skipped\n", name)
			continue
		}
		colour := terminal.Green
		if c.failed > 0 {
			colour = terminal.Red
		}
		s.term.Printf("%s: %s of %d runs failed\n", name, s.term.Paint(colour, strconv.Itoa(c.failed)), c.ran)
		for _, r := range c.rules {
			s.term.Printf("    %s in %s, first with -seed %d\n", r.rule, say.Count(r.times, "run"), *r.first.Job.Seed)
			firsts.Tests = append(firsts.Tests, r.first)
		}
		if c.skipped > 0 {
			s.term.Printf("    %s skipped, because %d runs hung\n", say.Count(c.skipped, "run"), c.stuck)
		}
	}
	if all > 0 {
		dir := l.Shown(filepath.Join(l.Out, "stress", l.Name))
		s.term.PrintEnd(firsts.Screen(failure.Options{}), func() {
			s.term.Printf("%s: %s failed; the files are in %s\n", l.Short(), say.Count(all, "run"), dir)
		})
		return true
	}
	if !written {
		return true
	}
	s.term.Printf("%s: no runs failed\n", l.Short())
	return false
}
