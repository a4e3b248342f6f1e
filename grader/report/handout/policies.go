package handout

import (
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/labrpc/course"
)

// alternative matches a line whose text replaces the line above it if a policy has a certain value. The text is inside
// the comment, so that the unreleased page shows only the default:
//
//	Your own Raft counts.
//	<!-- with graded_on: reference, instead: Our Raft counts. -->
var alternative = regexp.MustCompile(`^<!-- with (\w+): (\S+), instead: (.+) -->\s*$`)

// chooseAlternatives applies the alternatives that match the course's policies, and removes all of their comments.
func (c *Course) chooseAlternatives(page string, lines []line) {
	var above *line
	for i := range lines {
		m := alternative.FindStringSubmatch(lines[i].text)
		if m == nil || lines[i].code || above == nil {
			above = &lines[i]
			continue
		}
		lines[i].cut = true
		key, value, text := m[1], m[2], m[3]
		if !hasPolicy(c.labsOf(page), key, value) {
			continue
		}
		if strings.Contains(above.text, course.RaceCostMark) { // comments can't be nested, so the text lacks the mark
			text = strings.Replace(text, value, course.RaceCostMark+value, 1)
		}
		above.text = text
	}
}

// hasPolicy reports whether there are labs, and all of them have the given value for a key of course.yaml.
func hasPolicy(labs []marks.Lab, key, value string) bool {
	for _, p := range settings.Policies {
		if p.Key == key && len(labs) > 0 {
			return !slices.ContainsFunc(labs, func(lab marks.Lab) bool { return p.Value(&lab) != value })
		}
	}
	return false
}

// correctRaceCost writes the penalty for data races after each [course.RaceCostMark], unless the page's labs disagree.
func (c *Course) correctRaceCost(page string, lines []line) {
	labs := c.labsOf(page)
	differs := func(lab marks.Lab) bool {
		return lab.RaceCost != labs[0].RaceCost || lab.FreeRaces != labs[0].FreeRaces
	}
	if len(labs) == 0 || slices.ContainsFunc(labs, differs) {
		return
	}
	for i, l := range lines {
		switch {
		case l.code:
		case labs[0].FreeRaces:
			marked := strings.ReplaceAll(l.text, course.RaceCostMark, course.FreeRacesMark+course.RaceCostMark)
			lines[i].text = course.WithRaceCost(marked, 0)
		case labs[0].RaceCost > 0:
			lines[i].text = course.WithRaceCost(l.text, labs[0].RaceCost)
		}
	}
}

// labsOf returns the labs to which a page applies.
func (c *Course) labsOf(page string) []marks.Lab {
	for _, lab := range c.Used {
		if BelongsTo(page, lab.Dir) {
			return []marks.Lab{lab}
		}
	}
	return c.Used
}
