package handout

import (
	"regexp"
	"slices"
	"strings"
)

// A passage is a paragraph or a list item of a handout, together with the indented text and the folds that follow it.
type passage struct {
	line    int
	marker  string // "3." or "-" in a list, otherwise ""
	opening string // its first line, without the marker
	section string // the heading above it

	startsPart, startsSection bool
	repeatsMarker             bool // an earlier passage in its section has the same marker

	checkpoints [][]string // the tests of each checkpoint in it
}

var (
	checkpointSentence = regexp.MustCompile("Make `Test[^.\n]*")
	quotedTest         = regexp.MustCompile("`(Test\\w+)`")

	headingLine = regexp.MustCompile(`^#+ (.*)`)
	partHeading = regexp.MustCompile(`^#+ \d+[A-Z]: `)
	listMarker  = regexp.MustCompile(`^(\d+\.|[-*]) +`)
	boldStart   = regexp.MustCompile(`^\*\*(.+?)\*\*`)
	htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)
	markup      = regexp.MustCompile("[`*[]|\\]\\([^)]*\\)")

	// noInstruction matches the start of a figure, a caption, a table, an anchor or a checkpoint.
	noInstruction = regexp.MustCompile("^([!|<]|\\*[^*]|Make `Test)")
)

// passages divides a page into its passages.
func (p page) passages() (all []passage) {
	text := htmlComment.ReplaceAllStringFunc(p.text, func(comment string) string {
		return strings.Repeat("\n", strings.Count(comment, "\n"))
	})
	var next passage
	var previous string
	var inCode, inFold bool
	for number, line := range strings.Split(text, "\n") { // the text starts with an extra line break
		inFold = inFold || strings.HasPrefix(line, "<details")
		startsPassage := false
		switch {
		case strings.HasPrefix(line, "```"):
			inCode = !inCode
		case inCode, inFold, line == "", line[0] == ' ', line[0] == '\t': // the passage continues
		case headingLine.MatchString(line):
			next.section = titleIn(line, headingLine)
			next.startsSection = true
			next.startsPart = next.startsPart || partHeading.MatchString(line)
		default:
			startsPassage = previous == "" || next.startsSection || listMarker.MatchString(line)
		}
		inFold = inFold && !strings.Contains(line, "</details>")
		previous = line

		checkpoints := checkpointsIn(line)
		if startsPassage || checkpoints != nil && all == nil {
			next.line = number
			next.marker = strings.TrimSpace(listMarker.FindString(line))
			next.opening = listMarker.ReplaceAllString(line, "")
			next.repeatsMarker = slices.ContainsFunc(all, func(earlier passage) bool {
				return earlier.section == next.section && earlier.marker == next.marker
			})
			all = append(all, next)
			next = passage{section: next.section}
		}
		if checkpoints != nil {
			last := &all[len(all)-1]
			last.checkpoints = append(last.checkpoints, checkpoints...)
		}
	}
	return all
}

func checkpointsIn(line string) (checkpoints [][]string) {
	for _, sentence := range checkpointSentence.FindAllString(line, -1) {
		var tests []string
		for _, m := range quotedTest.FindAllStringSubmatch(sentence, -1) {
			tests = append(tests, m[1])
		}
		checkpoints = append(checkpoints, tests)
	}
	return checkpoints
}

// titleIn returns the words that a pattern captures in a line, as a preview shows them, or "".
func titleIn(line string, pattern *regexp.Regexp) string {
	m := pattern.FindStringSubmatch(line)
	if m == nil {
		return ""
	}
	return strings.TrimRight(markup.ReplaceAllString(m[1], ""), ".,: ")
}

func (p passage) isNumbered() bool { return strings.HasSuffix(p.marker, ".") }
func (p passage) isBullet() bool   { return p.marker != "" && !p.isNumbered() }
func (p passage) isProse() bool    { return p.marker == "" && !noInstruction.MatchString(p.opening) }

// firstStep returns where the work for a checkpoint begins, given the passages from just after the previous checkpoint
// up to this one. It returns false if they contain no step.
func firstStep(between []passage) (step passage, ok bool) {
	if i := slices.IndexFunc(between, passage.isNumbered); i >= 0 {
		return between[i], true
	}
	// Most bullets only explain something. They are steps if the checkpoint is in their list.
	list := len(between)
	for list > 0 && between[list-1].isBullet() {
		list--
	}
	if list < len(between) {
		return between[list], true
	}
	return firstProseStep(between)
}

// firstProseStep is firstStep for instructions that aren't in a list. It skips the part's introduction, and the remarks
// that end the previous checkpoint's section.
func firstProseStep(between []passage) (step passage, ok bool) {
	isQuestion := func(p passage) bool { return strings.HasPrefix(p.opening, "**Before you write") }
	between = between[slices.IndexFunc(between, isQuestion)+1:]
	if i := slices.IndexFunc(between, func(p passage) bool { return p.startsSection }); i >= 0 {
		return between[i], true
	}
	i := slices.IndexFunc(between, func(p passage) bool { return p.isProse() && boldStart.MatchString(p.opening) })
	if i < 0 {
		i = slices.IndexFunc(between, passage.isProse)
	}
	if i < 0 {
		return passage{}, false
	}
	return between[i], true
}

// openingWords captures enough of a paragraph to search for it.
var openingWords = regexp.MustCompile(`^((?:\S*[^.\s] ){0,4}\S+)`)

// title names a step so that a student can find it in a preview, which has no line numbers.
func (p passage) title() string {
	number := "step " + strings.TrimSuffix(p.marker, ".")
	switch bold := titleIn(p.opening, boldStart); {
	case bold != "":
		return `"` + bold + `"`
	case p.repeatsMarker && !p.startsSection: // its number would lead to the wrong list
	case p.isNumbered() && p.section == "":
		return number
	case p.isNumbered():
		return `"` + p.section + `", ` + number
	case p.startsSection:
		return `"` + p.section + `"`
	}
	return `"` + titleIn(p.opening, openingWords) + ` …"`
}
