package main

import (
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testrun"
)

// A message describes a failure, whether the run has recorded it or it was found in the output of the process.
type message struct {
	rule     string // the name of the failure
	text     string // what happened, in one sentence
	headline string // text with the rule, and with the time if that is known
	details  []string
	why      string // the statement of the rule, or advice; may be ""
	advice   string // the part of why that is about this cause; may be ""
	isRule   bool   // why is about a rule that was violated
}

// lines returns the headline and the details.
func (m message) lines() []string { return append([]string{m.headline}, m.details...) }

func recordedMessage(f *result.Failure) message {
	return message{
		rule:     f.Rule,
		text:     f.Text,
		headline: f.Headline(),
		details:  slices.Clone(f.Detail),
		why:      f.Why,
		advice:   f.Advice,
		isRule:   f.Cause == result.Violation,
	}
}

// deathMessage returns the message about a process that has ended before its test.
func (l lab) deathMessage(dead *testrun.Death) message {
	m := message{rule: dead.Rule, text: dead.Text, why: dead.Why}
	lines := dead.Lines(l.place)
	if dead.Why != "" {
		lines = lines[:len(lines)-1]
	}
	m.headline = lines[0]
	m.details = lines[1:]
	return m
}

// assertionMessage returns the message of a test that has printed some lines and failed.
func assertionMessage(printed []string) message {
	m := message{rule: result.Assertion, text: "the test failed", headline: "The test failed.", details: printed}
	if len(printed) > 0 {
		m.text = printed[0]
		m.headline = "The test failed. It printed:"
	}
	return m
}

// raceMessage returns the message about the first of some data races.
func (l lab) raceMessage(races []testrun.Race) message {
	first := races[0]
	m := message{
		rule:     result.DataRace,
		text:     first.Text(),
		headline: result.DataRace + ": " + first.Text(),
		details:  first.Lines(l.position),
	}
	if first.Yours {
		m.why = result.Protect
	}
	if more := len(races) - 1; more > 0 {
		m.details = append(m.details, "The race detector also "+
			"found races between "+say.Count(more, "more pair")+" of lines.")
	}
	return m
}

// shortenPaths makes the paths in the message relative to the course.
func (m *message) shortenPaths(root string) {
	root += string(filepath.Separator)
	m.headline = strings.ReplaceAll(m.headline, root, "")
	for i := range m.details {
		m.details[i] = strings.ReplaceAll(m.details[i], root, "")
	}
}
