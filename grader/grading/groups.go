package grading

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// recordCanvasGroups notes whether the students without a submission may be members of Canvas groups, and returns a
// warning if so.
func (c *Class) recordCanvasGroups() []string {
	var absent []people.Person
	for _, s := range c.students[len(c.Sources):] {
		if !s.Rows[0].HasNone() {
			absent = append(absent, s.People...)
		}
	}
	c.doubts.ConfirmedUploads = c.confirmedUploads()
	example := "" // an upload whose members the roster doesn't name
	unconfirmed := ""
	for i, h := range c.Sources {
		for _, owner := range c.Members[i] {
			if h.Canvas == "" || owner.Canvas != h.Canvas {
				continue
			}
			if !people.IsUnlikeOwner(h.People[0].Name, owner, absent) {
				continue
			}
			if !slices.Contains(c.doubts.ConfirmedUploads, record.UploadKey(h.ID, h.Student)) {
				c.doubts.HasNewGroup = true
				unconfirmed = h.Student
			}
			if rows := c.students[i].Rows; example == "" && len(rows) == 1 && rows[0].HandIn == "" {
				example = h.Student
			}
		}
	}
	if absent == nil || example == "" {
		return nil
	}
	c.doubts.SomeGroups = true
	c.doubts.HoldsZeros = true
	warnings := []string{fmt.Sprintf("uploads such as %s aren't named after their students, so they may be from groups. "+
		"Canvas's export identifies only one member of each group. Enter the upload's name in the roster's hand_in "+
		"column for every member, so that -complete doesn't give the others zeros", format.Plain(example))}
	if c.doubts.HasNewGroup && c.earlier.ConfirmedZeros && !c.startsAfresh() {
		warnings = append(warnings, fmt.Sprintf("your confirmation of the zeros has expired, because the new upload %s may "+
			"be a group's. Any zeros that you have already imported are still in Canvas", format.Plain(unconfirmed)))
	}
	return warnings
}

// confirmedUploads returns the value for [record.Unsettled.ConfirmedUploads].
func (c *Class) confirmedUploads() []string {
	if c.startsAfresh() {
		return nil
	}
	keys := slices.Clone(c.earlier.Unsettled.ConfirmedUploads)
	if c.earlier.ConfirmedZeros {
		grades := c.earlierGrades()
		for _, s := range c.earlier.Students {
			if g := grades[s.Submission]; g != nil {
				keys = append(keys, record.UploadKey(g.ID, g.Student))
			}
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// keepCanvasIDs gives each Canvas upload the ID that it has in the report, so that its decisions remain. A group's upload
// carries one member's user ID, which changes when that member leaves.
func (c *Class) keepCanvasIDs() {
	if c.earlier.Lab == "" || !slices.ContainsFunc(c.Sources, func(h intake.Source) bool { return h.Canvas != "" }) {
		return
	}
	grades := c.earlierGrades()
	heirs := make(map[string][]int) // the uploads that could continue each result
	for i, h := range c.Sources {
		var ids []string
		for id, g := range grades {
			if c.isSameUpload(i, g) {
				ids = append(ids, id)
			}
		}
		if slices.Contains(ids, h.ID) {
			heirs[h.ID] = append(heirs[h.ID], i)
		} else if len(ids) == 1 {
			heirs[ids[0]] = append(heirs[ids[0]], i)
		}
	}
	for i, h := range c.Sources {
		found, g := heirs[h.ID], grades[h.ID]
		hasPassedOn := len(found) == 1 && found[0] != i || found == nil && g != nil && g.Canvas != "" && g.Canvas != h.Canvas
		if hasPassedOn { // the member who left has submitted other work
			c.Sources[i].ID += " " + h.Student
		}
	}
	for id, found := range heirs {
		if len(found) == 1 {
			c.Sources[found[0]].ID = id
		}
	}
}

// isSameUpload reports whether Canvas upload i is from the same student or group as an earlier result. Equal names aren't
// enough, because students can be namesakes.
func (c *Class) isSameUpload(i int, g *marks.Grade) bool {
	h := c.Sources[i]
	if h.Canvas == "" || g.Canvas == "" || h.Student != g.Student {
		return false
	}
	isStillThere := func(file string) bool { // the name includes the file's own ID
		return slices.Contains(h.Uploads(), strings.Replace(file, "_"+g.Canvas+"_", "_"+h.Canvas+"_", 1))
	}
	showsSameGroup := func(p people.Person) bool {
		isGroupName := p.Canvas == h.Canvas && people.IsUnlikeOwner(h.Student, p, nil)
		return isGroupName && c.succession == sameClass || slices.ContainsFunc(g.Roster, p.Is)
	}
	return h.Canvas == g.Canvas || slices.ContainsFunc(g.Uploads, isStillThere) || slices.ContainsFunc(c.Members[i], showsSameGroup)
}
