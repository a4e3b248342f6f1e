package why

import (
	"cmp"
	"fmt"
	"strings"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
)

// Heading returns what goes wrong without the statement, in one sentence that ends with a colon or a period.
func (a *Answer) Heading() string {
	switch a.Kind {
	case Stated:
		return a.Text
	case Race:
		return fmt.Sprintf("%s, %s:", a.opening(), a.Failure.Text)
	case Unreached:
		return a.unreached()
	case Nothing:
		return a.nothing()
	}
	after := " in " + a.Test + ":"
	if n := len(a.Story); a.Short() && n > 0 {
		after = fmt.Sprintf(" after %s:", say.Count(n, "step"))
	} else if a.Short() {
		after = " at the start:"
	}
	switch {
	case a.Kind == Safety || a.Kind == Liveness && a.Failure.Rule != result.Assertion:
		return fmt.Sprintf("%s, %s is violated%s", a.opening(), a.Failure.Rule, after)
	case a.Failure.Cause == result.Panicked:
		return fmt.Sprintf("%s, the program panics%s", a.opening(), after)
	}
	return fmt.Sprintf("%s, the program fails%s", a.opening(), after)
}

// unreached returns what random schedules have shown about a line that no test runs.
func (a *Answer) unreached() string {
	text := "No public test runs this line"
	switch {
	case a.Text != "":
		return fmt.Sprintf("%s. In a random schedule, your program violates %s with or without this line; see lab explore.",
			text, a.Text)
	case a.Tried.Schedules > 0:
		text += ", and without it, no rule was violated in " + say.Count(a.Tried.Schedules, "random schedule")
	}
	return text + ". A hidden test may need it."
}

// nothing returns what was tried without finding a failure.
func (a *Answer) nothing() string {
	tests := say.Count(a.Tried.Tests, "run") + " of the public tests"
	schedules := say.Count(a.Tried.Schedules, "random schedule")
	passed := tests + " and " + schedules + " passed"
	switch {
	case a.Tried.Tests == 0 && a.Tried.Schedules == 0:
		passed = ""
	case a.Tried.Tests == 0:
		passed = schedules + " passed"
	case a.Tried.Schedules == 0:
		passed = tests + " passed"
	}
	if a.Tried.Unfinished > 0 {
		text := a.opening() + ", the search is incomplete: "
		if passed != "" {
			text += passed + ", but "
		}
		text += fmt.Sprintf("there was no time left for %s.", say.Count(a.Tried.Unfinished, "test"))
		if a.Tried.Busy {
			text += " The computer is busy with other work."
		}
		return text
	}
	text := a.opening() + ", no failure was found: "
	if a.Tried.Tests == 0 {
		text += "no public test depends on it"
		if passed == "" {
			return text + ". A hidden test might need it."
		}
		text += ", and "
	}
	text += passed + "."
	if a.Tried.Busy {
		return text + " The computer is busy with other work. Try again later."
	}
	return text + " Another run may still fail."
}

// Unfinished reports whether there was no time for all tests, and none has failed so far. The same question
// continues the search.
func (a *Answer) Unfinished() bool { return a.Kind == Nothing && a.Tried.Unfinished > 0 }

// opening returns what was left out, as the beginning of a sentence.
func (a *Answer) opening() string { return cmp.Or(a.Opening, "Without this line") }

// Lines returns the run and its failure, and the rule that is violated.
func (a *Answer) Lines() []string {
	if a.Failure == nil {
		return nil
	}
	if a.Kind == Race {
		return a.Failure.Detail
	}
	return append(explore.Lines(a.Story), a.Conclusion()...)
}

// Conclusion returns the end of Lines: the failure without the run.
func (a *Answer) Conclusion() (lines []string) {
	if a.Kind == Race {
		return a.Failure.Detail
	}
	text := fmt.Sprintf("%s.", strings.TrimSuffix(a.Failure.Text, "."))
	if a.Short() {
		text = fmt.Sprintf("    %6.3fs  %s", a.Failure.At.Seconds(), text)
	}
	lines = append(lines, text)
	for _, line := range a.Failure.Detail {
		lines = append(lines, "    "+line)
	}
	if a.Failure.Why != "" && a.Failure.Cause == result.Violation {
		lines = append(lines, a.Failure.Why)
	}
	return lines
}

// Margin returns the answer in a few words. This is usually the rule that is violated without the statement.
func (a *Answer) Margin() string {
	switch a.Kind {
	case Race:
		return "data race"
	case Stated:
		return a.Text
	case Nothing:
		if a.Tried.Busy || a.Unfinished() {
			return "no time"
		}
		return "nothing found"
	case Unreached:
		return "no test runs it"
	}
	if a.Failure.Cause == result.Panicked {
		return "panic"
	}
	return a.Failure.Rule
}
