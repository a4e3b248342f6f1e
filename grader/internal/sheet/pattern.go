package sheet

import (
	"regexp"
	"strings"
	"sync"
)

// A pattern is a regular expression that is compiled when it is first used. The lists of words would otherwise take
// longer than all the rest of the grader's start.
type pattern func() *regexp.Regexp

func patternOf(expr string) pattern {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}

func (p pattern) MatchString(text string) bool { return p().MatchString(text) }

// oneOf turns words that are separated by spaces into a group of alternatives. Each word is a regular expression.
func oneOf(words string) string { return "(" + strings.Join(strings.Fields(words), "|") + ")" }

// anyWord matches a text that contains one of some words.
func anyWord(words string) pattern { return patternOf(`(?i)(^|\PL)` + oneOf(words) + `(\PL|$)`) }
