package main

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
)

// A handout consists of the pages that describe a lab, and the page that applies to all labs.
type handout []handoutPage

type handoutPage struct {
	file string // relative to the course, with slashes
	text string
}

// handout reads the lab's handout. A course may be without it, so pages that cannot be read are left out.
func (l lab) handout() handout { return readHandout(os.DirFS(l.root), l.name) }

func readHandout(course fs.FS, lab string) (h handout) {
	number, _, _ := strings.Cut(lab, "-")
	files, _ := fs.Glob(course, path.Join("handouts", number+"-*.md")) // the name of a lab is a valid pattern
	for _, file := range append(files, "handouts/testing.md") {
		if text, err := fs.ReadFile(course, file); err == nil {
			h = append(h, handoutPage{file: file, text: "\n" + strings.ReplaceAll(string(text), "\r\n", "\n")})
		}
	}
	return h
}

// joined returns all pages as one text.
func (h handout) joined() (text []byte) {
	for _, page := range h {
		text = append(text, page.text...)
	}
	return text
}

// citedSection matches a message's reference to a section of the handout.
var citedSection = regexp.MustCompile(`\(handout "([^"]+)"\)`)

// pageOf returns the page that helps with a failure in a test of a part, or "". This is the page with the section
// that the explanation cites, or else the page that states the rule, or else the page of the part.
func (h handout) pageOf(part, rule, explanation string) string {
	if m := citedSection.FindStringSubmatch(explanation); m != nil {
		if file := h.first("# " + m[1] + "\n"); file != "" {
			return file
		}
	}
	row, heading := "\n| `"+rule+"` |", "# "+part+": "
	if file := h.first(row, heading); file != "" { // two parts may have rules of the same name
		return file
	}
	if file := h.first(row); file != "" {
		return file
	}
	return h.first(heading)
}

// first returns the first page that contains all of these texts, or "".
func (h handout) first(texts ...string) string {
	for _, page := range h {
		all := true
		for _, text := range texts {
			all = all && strings.Contains(page.text, text)
		}
		if all {
			return page.file
		}
	}
	return ""
}
