package stack

import (
	"embed"
	"fmt"
	"regexp"
	"strings"
)

// Source holds the source files of this package. The grader hashes them, because they can change what it stores about a
// run.
//
//go:embed *.go
var Source embed.FS

// Rules of failures that end a process before its tests.
const (
	Panic       = "Panic"
	Timeout     = "Timeout"
	OutOfMemory = "OutOfMemory"
	Exit        = "Exit"
)

// Late is the prefix of the state of a process that has exceeded its time limit. The limit follows it.
const Late = "timed out after "

// endings holds the messages about panics and about processes that end before their tests. This is
// the only place: all commands that run tests and the grader print them, also if the panic was
// caught. To add a message, add an entry. The first one that matches counts.
var endings = []struct {
	// match matches the line that the Go runtime prints, which begins with "panic: " or "fatal error: ". If it prints
	// none, match matches the state of the process, such as "exit status 3" or "signal: killed".
	match string
	rule  string
	text  string // what happened, in one sentence; $1 is the first group of match
	why   string // what to do, or ""
}{
	{
		match: `^(?:panic: test )?timed out after (.+)`,
		rule:  Timeout,
		text:  "the test did not finish within $1 of real time and was stopped",
	},
	{
		match: `^fatal error: (?:runtime: )?(?:out of memory|cannot allocate memory)`,
		rule:  OutOfMemory,
		text:  "the program ran out of memory",
		why:   "Look for a slice or map that keeps growing, or for goroutines that pile up.",
	},
	{
		match: `^signal: killed`,
		rule:  OutOfMemory,
		text:  "the system killed the process, probably because the computer ran out of memory",
		why: "Look for a slice or map that keeps growing, or for goroutines that pile up. If you don't find any, " +
			"close other programs and rerun the test.",
	},
	{
		match: `^(fatal error: stack overflow)`,
		rule:  Panic,
		text:  "$1",
		why:   "A function is stuck in infinite recursion.",
	},
	{
		match: `^(fatal error: concurrent map .+)`,
		rule:  Panic,
		text:  "$1",
		why:   "Two goroutines accessed a map at the same time. Protect it with a mutex.",
	},
	{
		match: `^(fatal error: sync: R?[Uu]nlock of unlocked .+)`,
		rule:  Panic,
		text:  "$1",
		why: "The code unlocks a mutex that is not locked. Either a Lock is missing, or the mutex is unlocked twice, " +
			"for example before a return and again with defer.",
	},
	{
		match: `^panic: (.*close of closed channel.*)`,
		rule:  Panic,
		text:  "$1",
		why:   "A channel can be closed only once. If several goroutines or calls may close it, use a sync.Once.",
	},
	{
		match: `^panic: (.*closed channel.*)`,
		rule:  Panic,
		text:  "$1",
		why: "Do not close a channel that several goroutines send on. To stop the receiver, close a separate channel " +
			"that nobody sends on.",
	},
	{
		match: `^panic: (.*entry in nil map.*)`,
		rule:  Panic,
		text:  "$1",
		why:   "Create the map with make before writing to it, for example in the node's constructor.",
	},
	{
		match: `^panic: (.*nil pointer dereference.*)`,
		rule:  Panic,
		text:  "$1",
		why:   "A pointer or interface is nil. Check where it is set, and whether this code can run before that happens.",
	},
	{match: `^panic: unexpected call to os\.Exit\((0)\) during test`, rule: Exit, text: ended, why: whyExit},
	{match: `^exit status (\w+)`, rule: Exit, text: ended, why: whyExit},
	{
		match: `^signal: (.+)`,
		rule:  Exit,
		text:  "the process was killed by a signal ($1) before the test finished",
	},
	{match: `^panic: ?(.*)`, rule: Panic, text: "$1", why: whyPanic},
	{match: `^(fatal error:.*)`, rule: Panic, text: "$1", why: whyPanic},
}

const (
	ended   = "the process exited with status $1 before the test finished"
	whyExit = "All nodes run in one process, so os.Exit and log.Fatal stop every node and the test itself. Return " +
		"an error instead."
	whyPanic = `A panic would crash a real server. Check what your code assumes at this line. ` +
		`(handout "Reading a failure")`
)

// An Ending is the message about a panic, or about a process that ended before its tests.
type Ending struct {
	Rule string
	Text string // what happened, in one sentence
	Why  string // what to do, or ""
}

// Explain returns the message for a line that the Go runtime has printed, or for the state of a
// process. It returns nil for other lines.
func Explain(line string) *Ending {
	line = strings.TrimSpace(repanicked.ReplaceAllString(line, ""))
	for _, e := range endings {
		re := regexp.MustCompile("(?s)" + e.match) // the value of a panic may have several lines
		if m := re.FindStringSubmatchIndex(line); m != nil {
			return &Ending{Rule: e.rule, Text: string(re.ExpandString(nil, e.text, line, m)), Why: e.why}
		}
	}
	return nil
}

// IsEnding reports whether a line is the first of a panic or of a fatal error.
func IsEnding(line string) bool {
	return strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ")
}

// FromEnding returns the output of a process from its first panic or fatal error on, or "" if it has none.
func FromEnding(output string) string {
	for line := range strings.Lines(output) {
		if IsEnding(line) {
			break
		}
		output = output[len(line):]
	}
	return output
}

var repanicked = regexp.MustCompile(` \[recovered.*`)

// ExplainCaught returns the message for the value of a panic that did not end the process.
func ExplainCaught(value any) *Ending {
	e := Explain(fmt.Sprintf("panic: %v", value))
	if e.Rule != Panic { // the text is about the end of a process
		e.Rule, e.Text = Panic, fmt.Sprint(value)
	}
	return e
}
