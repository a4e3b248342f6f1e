package class

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/handin"
	"distlabs/grader/internal/record"
	"distlabs/grader/people"
)

// recordUnmatchedExtensions notes the rows of the extensions file that could be meant for anyone in the class, and returns
// a warning about them.
func (c *Class) recordUnmatchedExtensions() []string {
	if c.deadlines.Unmatched == nil {
		return nil
	}
	earlier := slices.Concat(c.earlier.Students, c.earlier.Former)
	for _, n := range c.neighbours() {
		earlier = slices.Concat(earlier, n.record.Students, n.record.Former)
	}
	index := people.NewIndex(record.Teams(earlier))
	hasLeft := func(i int) bool { return c.hasLeft(earlier[i]) }
	var rows []string
	for _, u := range c.deadlines.Unmatched {
		name := record.Extension{Student: u.Row.String()}.Key()
		if slices.Contains(c.earlier.Doubts.Departed, name) || slices.ContainsFunc(index.Find(u.Row), hasLeft) {
			c.doubts.Departed = append(c.doubts.Departed, name) // the next record may no longer have the student
			continue
		}
		e := record.Extension{
			Student:  u.Row.String(),
			Line:     u.Row.Line,
			Until:    u.Until,
			HandedIn: u.HandedIn,
			Commit:   u.Row.Commit,
		}
		c.doubts.Extensions = append(c.doubts.Extensions, e)
		rows = append(rows, fmt.Sprintf("%q (line %d)", e.Student, e.Line))
	}
	if rows == nil {
		return nil
	}
	return []string{fmt.Sprintf("%s names %s, but nobody in the class matches. An unmatched row could be meant for any "+
		"student, so the grades that it could improve are held. To release them all, correct or delete the row and "+
		"grade again", c.givenOptions.Extensions, strings.Join(rows, ", "))}
}

// hasLeft reports whether an earlier report's student is known to be missing from this grading. A student who has merely
// lost an identifier, because the roster has a new format, still needs the extension.
func (c *Class) hasLeft(s *record.Student) bool {
	if isListed, isKnown := c.cohort().Lists(s.Identity()); isKnown {
		return !isListed
	}
	return s.Submission != "" && !slices.ContainsFunc(c.HandIns, func(h handin.HandIn) bool { return h.ID == s.Submission })
}
