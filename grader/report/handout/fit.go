package handout

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/marks"
)

// A Course describes the labs and parts to which the pages are adapted. The zero value leaves all points
// unchanged, and removes only the text that is marked "never".
type Course struct {
	All  []marks.Lab // the labs and parts that the pages describe
	Used []marks.Lab // the labs and parts that students have, with their points
}

// Fit returns the pages as students get them. The keys are paths relative to the course.
//
// It corrects the points and the tag "(bonus)" in the row of each part, and the text about grading policies.
// Below the heading of a part, it adds a note if the part is a bonus part or has no points. It removes the pages,
// sections and rows of labs and parts that are not used, and replaces links to them by their text. Other text can be
// marked with a list of labs and parts, of which one must be used:
//
//	Text.<!-- if lab2-election --> A sentence in a line.<!-- end -->
//	A line, or a heading with its section. <!-- only 4E 5D -->
//
// The first two comments may also be on lines of their own, around other lines. In place of the list, "bonus"
// demands that the lab of the page has a bonus part, and "never" always removes the text. The items of a numbered list
// keep their numbers.
func (c *Course) Fit(pages map[string][]byte) (map[string][]byte, error) {
	kept := make(map[string][]line)
	gone := make(map[string]bool) // pages, and places as PAGE#FRAGMENT
	for name, text := range pages {
		lines := split(string(text))
		c.chooseAlternatives(name, lines)
		c.correctRaceCost(name, lines)
		if err := c.cut(name, lines); err != nil {
			return nil, fmt.Errorf("%s:%w", name, err)
		}
		if c.inMissingLab(name) || !c.isEntrance(name) && needless(lines) {
			gone[name] = true
			continue
		}
		fragments := make(IDs)
		for _, l := range lines {
			if l.level() > 0 {
				gone[name+"#"+fragments.add(slug(l.heading()))] = l.cut
			}
		}
		c.correctPoints(lines)
		kept[name] = lines
	}
	fitted := make(map[string][]byte)
	for name, lines := range kept {
		unlink(lines, func(destination string) bool {
			file, fragment, ok := Target(name, destination)
			return ok && (gone[file] || gone[file+"#"+fragment] || c.inMissingLab(file))
		})
		fitted[name] = join(lines)
	}
	return fitted, nil
}

// needless reports whether the title of a page is cut, or all of the parts that it describes.
func needless(lines []line) bool {
	if len(lines) > 0 && lines[0].level() == 1 && lines[0].cut {
		return true
	}
	parts := slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return l.level() == 0 || l.subject() == "" })
	return len(parts) > 0 && !slices.ContainsFunc(parts, func(l line) bool { return !l.cut })
}

func (c *Course) isEntrance(page string) bool {
	return slices.ContainsFunc(c.All, func(lab marks.Lab) bool { return page == Entrance(lab.Dir) })
}

// find returns the part with a name, or reports whether there is a lab with this name.
func find(labs []marks.Lab, name string) (part *marks.Part, found bool) {
	for _, lab := range labs {
		if lab.Dir == name {
			return nil, true
		}
		for i := range lab.Parts {
			if lab.Parts[i].Name == name {
				return &lab.Parts[i], true
			}
		}
	}
	return nil, false
}

// missing reports whether name refers to a lab or a part that is not used.
func (c *Course) missing(name string) bool {
	_, exists := find(c.All, name)
	_, used := find(c.Used, name)
	return exists && !used
}

// lacksBonus reports whether a page belongs to a lab without bonus parts.
func (c *Course) lacksBonus(page string) bool {
	return slices.ContainsFunc(c.Used, func(lab marks.Lab) bool {
		return BelongsTo(page, lab.Dir) && !slices.ContainsFunc(lab.Parts, func(p marks.Part) bool { return p.Bonus })
	})
}

// inMissingLab reports whether a file is in the folder or the handout of a lab that is not used.
func (c *Course) inMissingLab(file string) bool {
	folder, _, _ := strings.Cut(file, "/")
	return slices.ContainsFunc(c.All, func(lab marks.Lab) bool {
		return (folder == lab.Dir || BelongsTo(file, lab.Dir)) && c.missing(lab.Dir)
	})
}

var (
	blockBegin = regexp.MustCompile(`^\s*<!-- if ([^>]+) -->\s*$`)
	blockEnd   = regexp.MustCompile(`^\s*<!-- end -->\s*$`)
	span       = regexp.MustCompile(`<!-- if ([^>]+) -->(.*?)<!-- end -->`)
	only       = regexp.MustCompile(` ?<!-- only ([^>]+) -->`)
	anyMark    = regexp.MustCompile(`<!-- (if [^>]+|end) -->`)
	// rowName matches the first word of a row.
	rowName = regexp.MustCompile("^\\| *[*\\[`]*([\\w-]+)")
)

// cut removes the marks, and marks the lines that students do not get. An error begins with a line number.
func (c *Course) cut(page string, lines []line) error {
	fails := func(condition string) bool {
		switch condition {
		case "bonus":
			return c.lacksBonus(page)
		case "never":
			return true
		}
		return !slices.ContainsFunc(strings.Fields(condition), func(name string) bool { return !c.missing(name) })
	}
	var open []int // the lines at which blocks begin
	for i := range lines {
		l := &lines[i]
		switch {
		case l.code:
			continue
		case blockBegin.MatchString(l.text):
			open = append(open, i)
			l.cut = true
			continue
		case blockEnd.MatchString(l.text) && len(open) > 0:
			begin := open[len(open)-1]
			open = open[:len(open)-1]
			if fails(blockBegin.FindStringSubmatch(lines[begin].text)[1]) {
				cutAll(lines[begin:i])
			}
			l.cut = true
			continue
		}
		l.text = span.ReplaceAllStringFunc(l.text, func(marked string) string {
			if m := span.FindStringSubmatch(marked); !fails(m[1]) {
				return m[2]
			}
			return ""
		})
		if mark := anyMark.FindString(l.text); mark != "" {
			return fmt.Errorf("%d: %s must either be paired on this line or appear on a line by itself", i+1, mark)
		}
		unwanted := c.missing(l.subject())
		if m := only.FindStringSubmatch(l.text); m != nil {
			unwanted = unwanted || fails(m[1])
			l.text = only.ReplaceAllString(l.text, "")
		}
		if unwanted {
			cutAll(lines[i:endOf(lines, i)])
		}
	}
	if len(open) > 0 {
		return fmt.Errorf("%d: the closing <!-- end --> line is missing", open[0]+1)
	}
	return nil
}

// partRow matches the row of a part up to its points.
var partRow = regexp.MustCompile(`^(\|[^|]*?) *\| *\d+ *\|`)

// correctPoints writes the points of the course into a page.
func (c *Course) correctPoints(lines []line) {
	for i := range lines {
		l := &lines[i]
		if l.code || l.cut {
			continue
		}
		part, _ := find(c.Used, l.subject())
		if part == nil {
			continue
		}
		if l.level() > 0 {
			l.text += noteOn(part)
		} else if m := partRow.FindStringSubmatch(l.text); m != nil && countsPoints(lines, i) {
			title := strings.Replace(m[1], " (bonus)", "", 1)
			if part.Bonus {
				title += " (bonus)"
			}
			l.text = fmt.Sprintf("%s | %d |%s", title, part.Points(), l.text[len(m[0]):])
		}
	}
}

// countsPoints reports whether the second column of the table with this row has the heading "points".
func countsPoints(lines []line, row int) bool {
	for row > 0 && strings.HasPrefix(lines[row-1].text, "|") {
		row--
	}
	cells := strings.Split(lines[row].text, "|")
	return len(cells) > 2 && strings.EqualFold(strings.TrimSpace(cells[2]), "points")
}

// noteOn returns the paragraph that follows the heading of a part, or "".
func noteOn(part *marks.Part) string {
	switch {
	case part.Points() == 0 && part.Bonus:
		return "\n\nThis part earns no points. You need it only for a bonus part that builds on it."
	case part.Points() == 0:
		return "\n\nThis part earns no points, but you need it for another part that builds on it."
	case part.Bonus:
		return "\n\nThis is a bonus part."
	}
	return ""
}
