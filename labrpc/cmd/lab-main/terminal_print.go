package main

import (
	"os"
	"strings"
	"time"

	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
)

// printResult prints the result of one test in one line, with what a skipped test printed.
func (s session) printResult(o *outcome, verbose bool) {
	word := s.colour("32", "PASS")
	switch {
	case o.late:
		word = s.colour("33", "SLOW")
	case o.excused:
		word = s.colour("33", "NOTE")
	case !o.passed:
		word = s.colour("31", "FAIL")
	case o.skipped:
		word = s.colour("33", "SKIP")
	}
	s.printf("%s  %-44s %6.2fs", word, o.job.test, o.Took.Seconds())
	if o.best != nil && o.passed {
		s.printf("  (%s virtual)", o.best.Virtual.Round(time.Millisecond))
	} else if !o.passed && !o.late && o.rule != result.Assertion {
		s.printf("  %s", o.rule)
	}
	s.printf("\n")
	if o.late {
		s.printf("      too slow under the race detector; this doesn't count as a failure\n")
	} else if o.excused {
		s.printf("      %s\n", s.safe(o.headline))
	}
	if o.late && o.traffic != "" {
		s.printf("      %s\n", s.safe(o.traffic))
	}
	for _, line := range o.printed {
		s.printf("      %s\n", s.safe(line))
	}
	if !verbose {
		return
	}
	for line := range strings.Lines(o.Output) {
		s.printf("      | %s\n", strings.TrimRight(line, "\r\n"))
	}
	if !o.passed && !o.late && !o.isRecorded && o.rule != result.Assertion { // the output has the other messages
		for _, line := range o.lines() {
			s.printf("      %s\n", s.safe(line))
		}
	}
}

// printFailed prints the result of a test that has failed, and keeps the failure for the last screen.
func (s session) printFailed(o *outcome) {
	s.printResult(o, false)
	s.failures.tests = append(s.failures.tests, o)
}

// hasColours reports whether the output is a terminal, and NO_COLOR is not set.
func (s session) hasColours() bool { return s.terminal && os.Getenv("NO_COLOR") == "" }

// colour colours text, if the output has colours.
func (s session) colour(code, text string) string {
	if !s.hasColours() {
		return text
	}
	return say.Paint(code, text)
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
