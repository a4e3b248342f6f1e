// Package handout reads a lab's handout: the order of its steps, its bonus parts, and the page that helps with a
// failure. Instructors adapt the handouts, so lab reads these facts instead of assuming them. A course may have none.
package handout

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
)

// pages are those that describe a lab, and the one that applies to all labs.
type pages []page

type page struct {
	file string // relative to the course, with slashes
	text string
}

// pagesOf reads the lab's handout. A course may be without it, so pages that cannot be read are left out.
func pagesOf(l lab.Lab) pages { return readHandout(os.DirFS(l.Root), l.Name) }

func readHandout(course fs.FS, lab string) (h pages) {
	number, _, _ := strings.Cut(lab, "-")
	files, _ := fs.Glob(course, path.Join("handouts", number+"-*.md")) // the name of a lab is a valid pattern
	for _, file := range append(files, "handouts/testing.md") {
		if text, err := fs.ReadFile(course, file); err == nil {
			h = append(h, page{file: file, text: "\n" + strings.ReplaceAll(string(text), "\r\n", "\n")})
		}
	}
	return h
}

// Text returns all pages of the lab's handout as one text.
func Text(l lab.Lab) (text []byte) {
	for _, page := range pagesOf(l) {
		text = append(text, page.text...)
	}
	return text
}

// citedSection matches a message's reference to a section of the handout.
var citedSection = regexp.MustCompile(`\(handout "([^"]+)"\)`)

// pageOf returns the page that helps with a failure in a test of a part, or "". This is the page with the section
// that the explanation cites, or else the page that states the rule, or else the page of the part.
func (h pages) pageOf(part, rule, explanation string) string {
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
func (h pages) first(texts ...string) string {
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

// Cite returns the sentence that sends a student to the page about a failure, or "" if there is no such page. If the
// failure's explanation cites a section, the sentence names it instead, and rest is the explanation without it.
func Cite(l lab.Lab, part, rule, explanation string) (rest, sentence string) {
	page := pagesOf(l).pageOf(part, rule, explanation)
	if page == "" {
		return explanation, ""
	}
	page = filepath.FromSlash(page)
	if cited := citedSection.FindStringSubmatch(explanation); cited != nil {
		return strings.TrimSpace(strings.Replace(explanation, cited[0], "", 1)), fmt.Sprintf("See %q in %s", cited[1], page)
	}
	return explanation, "See " + page
}

// bonusRow matches a bonus part in the table of parts of a handout.
var bonusRow = regexp.MustCompile(`(?m)^\| *([0-9]+[A-Z]) [^|\n]*\(bonus\)`)

// BonusParts returns the bonus parts of the lab. Instructors can change them, and the handout shows their
// decision. Without a handout, all parts are required.
func BonusParts(l lab.Lab) (parts []string, err error) {
	handout, err := os.ReadFile(filepath.Join(l.Root, "handouts", l.Name+".md"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, row := range bonusRow.FindAllSubmatch(handout, -1) {
		parts = append(parts, string(row[1]))
	}
	return parts, nil
}

// RaceCosts returns a sentence with the points that data races cost, according to the handout of the
// lab, or else to the page that applies to all labs. It returns "" if neither states the cost.
func RaceCosts(l lab.Lab) string {
	for _, page := range []string{l.Name, "testing"} {
		text, err := os.ReadFile(filepath.Join(l.Root, "handouts", page+".md"))
		if strings.Contains(string(text), course.FreeRacesMark) {
			return "The penalty for data races is 0% in this course, but they can still cause wrong results."
		}
		if percent := course.RaceCost(text); err == nil && percent > 0 {
			return fmt.Sprintf("If a part has any data races, you lose up to %d%% of its points.", percent)
		}
	}
	return ""
}
