package main

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A checkpoint is a sentence in the handout that tells students to make some tests pass. These tests need only the steps
// up to that sentence, whereas the other tests may need the whole part.
type checkpoint struct {
	tests   []string
	step    string // the bold words at the start of its step; "" if there are none
	section string // the heading above it
	file    string // relative to the course, with slashes
	line    int
}

var (
	checkpointSentence = regexp.MustCompile("Make `Test[^.\n]*")
	quotedTest         = regexp.MustCompile("`(Test\\w+)`")

	headingLine = regexp.MustCompile(`^#+ (.*)`)
	listMarker  = regexp.MustCompile(`^(\d+\.|[-*]) +`)
	boldStart   = regexp.MustCompile(`^\*\*(.+?)\*\*`)
	htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)
	markup      = regexp.MustCompile("[`*[]|\\]\\([^)]*\\)")
)

// checkpoints returns the handout's checkpoints. Those of each part are in the order of its steps.
func (h handout) checkpoints() (all []checkpoint) {
	for _, page := range h {
		all = append(all, page.checkpoints()...)
	}
	return all
}

func (p handoutPage) checkpoints() (all []checkpoint) {
	text := htmlComment.ReplaceAllStringFunc(p.text, func(comment string) string {
		return strings.Repeat("\n", strings.Count(comment, "\n"))
	})
	var section, step, previous string
	var inCode, inFold bool
	for number, line := range strings.Split(text, "\n") { // the text starts with an extra line break
		inFold = inFold || strings.HasPrefix(line, "<details")
		switch {
		case strings.HasPrefix(line, "```"):
			inCode = !inCode
		case inCode, inFold, line == "", line[0] == ' ', line[0] == '\t': // the step continues
		case headingLine.MatchString(line):
			section = titleIn(line, headingLine)
			step = ""
		case previous == "" || listMarker.MatchString(line):
			step = titleIn(listMarker.ReplaceAllString(line, ""), boldStart)
		}
		inFold = inFold && !strings.Contains(line, "</details>")
		previous = line

		for _, sentence := range checkpointSentence.FindAllString(line, -1) {
			c := checkpoint{step: step, section: section, file: p.file, line: number}
			for _, m := range quotedTest.FindAllStringSubmatch(sentence, -1) {
				c.tests = append(c.tests, m[1])
			}
			all = append(all, c)
		}
	}
	return all
}

// titleIn returns the words that a pattern captures in a line, as a preview shows them, or "".
func titleIn(line string, pattern *regexp.Regexp) string {
	m := pattern.FindStringSubmatch(line)
	if m == nil {
		return ""
	}
	return strings.TrimRight(markup.ReplaceAllString(m[1], ""), ".,: ")
}

// positionInHandout tells a student whose earliest failure is this test how far they have got. It returns "" unless a
// checkpoint names the test. A checkpoint doesn't count if none of its tests exist.
func (l lab) positionInHandout(failed string, existing []string) string {
	part := l.partOf(failed)
	isInPart := func(test string) bool { return l.partOf(test) == part && slices.Contains(existing, test) }
	all := slices.DeleteFunc(l.handout().checkpoints(), func(c checkpoint) bool {
		return !slices.ContainsFunc(c.tests, isInPart)
	})
	done := slices.IndexFunc(all, func(c checkpoint) bool { return slices.Contains(c.tests, failed) })
	if part == "" || done < 0 {
		return ""
	}
	next := all[done]
	return fmt.Sprintf("%s: %d of %s done. Next: %s, %s:%d",
		part, done, plural(len(all), "checkpoint"), next.title(all, failed), filepath.FromSlash(next.file), next.line)
}

// title names a checkpoint so that a student can find it in a preview, which has no line numbers. If the same words
// would lead to another checkpoint too, it adds the name of one of its tests.
func (c checkpoint) title(all []checkpoint, test string) string {
	words := cmp.Or(c.step, c.section)
	isAmbiguous := slices.ContainsFunc(all, func(other checkpoint) bool {
		return !slices.Equal(other.tests, c.tests) && (other.step == words || other.section == words)
	})
	switch {
	case words == "":
		return test
	case isAmbiguous:
		return fmt.Sprintf(`"%s" up to %s`, words, test)
	}
	return `"` + words + `"`
}
