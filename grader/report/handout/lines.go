package handout

import (
	"regexp"
	"strings"
)

// A line is a line of a page. [Course.Fit] changes lines, and not a syntax tree, so that the rest of the page
// keeps its bytes.
type line struct {
	text string
	code bool // it is in a fenced block of code, or is a fence
	cut  bool // students do not get it
}

var fence = regexp.MustCompile("^(?:```+|~~~+)")

// split returns the lines of a page, which may have been saved on Windows.
func split(page string) []line {
	var lines []line
	open := "" // the fence that has begun the current block
	for text := range strings.Lines(strings.TrimPrefix(page, "\uFEFF")) {
		text = strings.TrimRight(text, "\r\n")
		trimmed := strings.TrimSpace(text)
		inside := open != ""
		if !inside {
			open = fence.FindString(trimmed)
		} else if strings.HasPrefix(trimmed, open) {
			open = ""
		}
		lines = append(lines, line{text: text, code: inside || open != ""})
	}
	return lines
}

var numberedItem = regexp.MustCompile(`^\d+\. `)

// join returns the lines that are not cut. Of the empty lines around a cut, it keeps one.
func join(lines []line) []byte {
	var page []byte
	afterEmpty := true
	afterCut := false
	for _, l := range lines {
		if l.cut || l.text == "" && afterEmpty && afterCut {
			afterCut = true
			continue
		}
		if afterCut && !afterEmpty && !l.code && numberedItem.MatchString(l.text) {
			page = append(page, "\n<!-- -->\n\n"...) // Markdown would renumber the item, unless it begins a new list
		}
		page = append(page, l.text+"\n"...)
		afterEmpty = l.text == ""
		afterCut = false
	}
	if afterEmpty && afterCut && len(page) > 0 {
		page = page[:len(page)-1]
	}
	return page
}

// level returns the level of a heading, or 0 for another line.
func (l line) level() int {
	rest := strings.TrimLeft(l.text, "#")
	if l.code || !strings.HasPrefix(rest, " ") {
		return 0
	}
	return len(l.text) - len(rest)
}

var inlineLink = regexp.MustCompile(`!?\[([^\[\]]*)\]\(([^)\s]+)\)`)

// heading returns the text of a heading.
func (l line) heading() string {
	return inlineLink.ReplaceAllString(l.text[l.level()+1:], "$1")
}

// subject returns the part that a heading names, or the first word of a row. It returns "" for other lines.
func (l line) subject() string {
	m := rowName.FindStringSubmatch(l.text)
	if l.level() > 0 {
		m = partTitle.FindStringSubmatch(l.heading())
	}
	if m == nil {
		return ""
	}
	return m[1]
}

// endOf returns the index after a line or, if it is a heading, after its section. A section in a fold ends with
// the fold.
func endOf(lines []line, begin int) int {
	level := lines[begin].level()
	if level == 0 {
		return begin + 1
	}
	folds := 0
	for i := begin + 1; i < len(lines); i++ {
		if l := lines[i]; !l.code {
			folds += strings.Count(l.text, "<details") - strings.Count(l.text, "</details>")
			if folds < 0 || l.level() > 0 && l.level() <= level {
				return i
			}
		}
	}
	return len(lines)
}

// unlink replaces the links whose destinations are gone by their text, and cuts the anchors that lead there.
func unlink(lines []line, gone func(destination string) bool) {
	for i, l := range lines {
		if to := l.movedTo(); to != "" && gone(to) {
			lines[i].cut = true
		}
		if l.code || !strings.Contains(l.text, "](") {
			continue
		}
		lines[i].text = inlineLink.ReplaceAllStringFunc(l.text, func(link string) string {
			if m := inlineLink.FindStringSubmatch(link); gone(m[2]) {
				return m[1]
			}
			return link
		})
	}
}

func cutAll(lines []line) {
	for i := range lines {
		lines[i].cut = true
	}
}
