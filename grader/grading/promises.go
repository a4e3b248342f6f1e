package grading

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/report/handout"
	"distlabs/grader/runner"
	"distlabs/labrpc/course"
)

// partRow matches the row of a part in a handout: its name, its title and its points.
var partRow = regexp.MustCompile(`(?m)^\| (\d+[A-Z])\b([^|]*)\| (\d+) \|`)

// testingPage is the handout that applies to all labs.
const testingPage = "handouts/testing.md"

// BrokenPromises returns a sentence for each difference between a lab's handout and labs.go. It
// compares the parts, their points, the bonus parts, and the penalty for data races. It returns nil if
// the lab has no handout.
func BrokenPromises(c *runner.Course, lab *marks.Lab) (sentences []string, err error) {
	if whole, err := marks.FindLab(c.Labs, lab.Dir); err == nil {
		lab = whole // with -parts, it has fewer parts than the handout
	}
	return PromisesIn(func(page string) ([]byte, error) { return os.ReadFile(c.Path(page)) }, lab)
}

// PromisesIn is like [BrokenPromises], but reads the pages with the function read.
func PromisesIn(read func(page string) ([]byte, error), lab *marks.Lab) (sentences []string, err error) {
	page := handout.Entrance(lab.Dir)
	text, err := readHandout(read, lab.Dir)
	if text == nil || err != nil {
		return nil, err
	}
	common, err := read(testingPage)
	if err != nil && !disk.Missing(err) {
		return nil, err
	}
	add := func(format string, args ...any) { sentences = append(sentences, page+" "+fmt.Sprintf(format, args...)) }
	promised := testingPage
	races := course.RaceCost(common)
	if own := course.RaceCost(text); own > 0 {
		promised, races = page, own
	}
	switch {
	case races == lab.RaceCost:
	case races == 0 && common != nil:
		sentences = append(sentences, fmt.Sprintf("%s does not state the data race penalty for %s: add a sentence "+
			"containing %s%d %%", promised, lab.Dir, course.RaceCostMark, lab.RaceCost))
	case races > 0:
		sentences = append(sentences, fmt.Sprintf("%s says that data races cost %d%% of a part in %s, but the "+
			"lab table says %d%%", promised, races, lab.Dir, lab.RaceCost))
	}
	rows := make(map[string][]string)
	for _, m := range partRow.FindAllStringSubmatch(overviewOf(string(text)), -1) {
		rows[m[1]] = m
	}
	for _, part := range lab.Parts {
		row, ok := rows[part.Name]
		if !ok {
			add("does not list any points for %s, but the lab table says %d", part.Name, part.Points())
			continue
		}
		delete(rows, part.Name)
		if row[3] != strconv.Itoa(part.Points()) {
			add("promises %s points for %s, but the lab table says %d", row[3], part.Name, part.Points())
		}
		switch tagged := strings.Contains(row[2], "(bonus)"); {
		case tagged && !part.Bonus:
			add("calls %s a bonus part in its overview, but the lab table requires it", part.Name)
		case !tagged && part.Bonus:
			add("does not call %s a bonus part in its overview, but the lab table does", part.Name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		add("promises points for %s, which is not in the lab table", name)
	}
	return sentences, nil
}

// overviewOf returns the section "Overview" of a handout, or the whole handout if it has none. Other sections may
// have tables of parts, too.
func overviewOf(text string) string {
	_, section, found := strings.Cut(text, "\n## Overview")
	if !found {
		return text
	}
	section, _, _ = strings.Cut(section, "\n## ")
	return section
}

// readHandout returns the pages of a lab's handout as one text, or nil if there is no handout.
func readHandout(read func(page string) ([]byte, error), lab string) (text []byte, err error) {
	pages := make(map[string][]byte)
	order := handout.PagesOf(lab, func(page string) []byte {
		content, failure := read(page)
		if !disk.Missing(failure) {
			err = errors.Join(err, failure)
		}
		pages[page] = content
		return content
	})
	for _, page := range order {
		if pages[page] != nil {
			text = append(append(text, pages[page]...), '\n')
		}
	}
	return text, err
}

// solvedStubs returns a warning for each file of the lab that should be a stub but contains solution code.
func solvedStubs(c *runner.Course, lab *marks.Lab) (sentences []string, err error) {
	files, err := c.Solved(lab)
	for _, file := range files {
		sentences = append(sentences,
			c.Path(file)+" contains code but should be a stub, because it is used to grade students who do not "+
				"submit this file")
	}
	return sentences, err
}
