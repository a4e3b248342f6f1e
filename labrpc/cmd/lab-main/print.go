package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"distlabs/labrpc/simtest"
)

// printResult prints the result of one test in one line, with what a skipped test printed.
func (s session) printResult(o *outcome, verbose bool) {
	word := s.colour("32", "PASS")
	switch {
	case o.late:
		word = s.colour("33", "SLOW")
	case !o.passed:
		word = s.colour("31", "FAIL")
	case o.skipped:
		word = s.colour("33", "SKIP")
	}
	s.printf("%s  %-44s %6.2fs", word, o.job.test, o.Took.Seconds())
	if o.best != nil && o.passed {
		s.printf("  (%s virtual)", o.best.Virtual.Round(time.Millisecond))
	} else if !o.passed && !o.late && o.rule != simtest.Assertion {
		s.printf("  %s", o.rule)
	}
	s.printf("\n")
	if o.late {
		s.printf("      too slow for the race detector, which is no failure\n")
	}
	if o.late && o.traffic != "" {
		s.printf("      %s\n", s.safe(o.traffic))
	}
	if o.passed {
		for _, line := range o.lines {
			s.printf("      %s\n", s.safe(line))
		}
	}
	if verbose {
		for line := range strings.Lines(o.Output) {
			s.printf("      | %s\n", strings.TrimRight(line, "\r\n"))
		}
	}
}

// printReferences prints the command that reproduces a failure, the paths of its files, and the page that explains it.
func (s session) printReferences(indent string, o *outcome) {
	s.printf("%sreproduce:  %s\n", indent, o.replayCommand())
	if len(o.failure().Short) > 0 && generatedSteps(o.best) == 0 { // a generated run has no schedule
		s.printf("%sstep by step: %s\n", indent, strings.Replace(o.replayCommand(), " replay ", " debug ", 1))
	}
	kind, name := "trace:", simtest.HTMLFile
	if !exists(filepath.Join(o.job.dir, name)) {
		name = simtest.TraceFile
	}
	if !exists(filepath.Join(o.job.dir, name)) {
		kind, name = "output:", outputFile
	}
	s.printf("%s%-11s %s\n", indent, kind, o.job.lab.shown(filepath.Join(o.job.dir, name)))
	for _, name := range o.failure().Files {
		label := "diagram:" // such as the history of a key
		if name == simtest.ShortFile {
			label = "short run:"
		}
		s.printf("%s%-11s %s\n", indent, label, o.job.lab.shown(filepath.Join(o.job.dir, name)))
	}
	l, f := o.job.lab, o.failure()
	if page := l.handout().pageOf(l.partOf(o.job.test), f.Rule, f.Why); page != "" {
		s.printf("%shandout:    %s\n", indent, l.shown(filepath.Join(l.root, filepath.FromSlash(page))))
	}
}

// colour colours text on a terminal, unless NO_COLOR is set.
func (s session) colour(code, text string) string {
	if !s.terminal || os.Getenv("NO_COLOR") != "" {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// safe replaces control characters in the output of tests.
func (s session) safe(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\t' || r == 0x7f {
			return '\uFFFD'
		}
		return r
	}, text)
}

// plural returns a number with its noun: "1 time", "3 times".
func plural(n int, what string) string {
	if n == 1 {
		return fmt.Sprintf("%d %s", n, what)
	}
	return fmt.Sprintf("%d %ss", n, what)
}
