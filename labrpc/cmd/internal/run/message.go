package run

import (
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// A Message describes a failure, whether the run has recorded it or it was found in the output of the process.
type Message struct {
	Rule     string // the name of the failure
	Text     string // what happened, in one sentence
	Headline string // Text with the rule, and with the time if that is known
	Details  []string
	Why      string // the statement of the rule, or advice; may be ""
	Advice   string // the part of Why that is about this cause; may be ""
	IsRule   bool   // Why is about a rule that was violated
}

// lines returns the headline and the details.
func (m Message) lines() []string { return append([]string{m.Headline}, m.Details...) }

// RecordedMessage returns the message about a failure that a run has recorded.
func RecordedMessage(f *result.Failure) Message {
	return Message{
		Rule:     f.Rule,
		Text:     f.Text,
		Headline: f.Headline(),
		Details:  slices.Clone(f.Detail),
		Why:      f.Why,
		Advice:   f.Advice,
		IsRule:   f.Cause == result.Violation,
	}
}

// DeathMessage returns the message about a process that has ended before its test.
func DeathMessage(l lab.Lab, dead *testprocess.Death) Message {
	m := Message{Rule: dead.Rule, Text: dead.Text, Why: dead.Why}
	lines := dead.Lines(l.Place)
	if dead.Why != "" {
		lines = lines[:len(lines)-1]
	}
	m.Headline = lines[0]
	m.Details = lines[1:]
	return m
}

// assertionMessage returns the message of a test that has printed some lines and failed.
func assertionMessage(printed []string) Message {
	m := Message{Rule: result.Assertion, Text: "the test failed", Headline: "The test failed.", Details: printed}
	if len(printed) > 0 {
		m.Text = printed[0]
		m.Headline = "The test failed. It printed:"
	}
	return m
}

// raceMessage returns the message about the first of some data races.
func raceMessage(l lab.Lab, races []testprocess.Race) Message {
	first := races[0]
	m := Message{
		Rule:     result.DataRace,
		Text:     first.Text(),
		Headline: result.DataRace + ": " + first.Text(),
		Details:  first.Lines(l.Position),
	}
	if first.Yours {
		m.Why = result.Protect
	}
	if more := len(races) - 1; more > 0 {
		m.Details = append(m.Details, "The race detector also "+
			"found races between "+say.Count(more, "more pair")+" of lines.")
	}
	return m
}

// ShortenPaths makes the paths in the message relative to the course.
func (m *Message) ShortenPaths(root string) {
	root += string(filepath.Separator)
	m.Headline = strings.ReplaceAll(m.Headline, root, "")
	for i := range m.Details {
		m.Details[i] = strings.ReplaceAll(m.Details[i], root, "")
	}
}
