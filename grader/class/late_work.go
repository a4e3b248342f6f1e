package class

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// A student who begins the next part changes files of this lab after its deadline. With -before-deadline, that costs
// nothing, but work that really is late is ignored too. The grader lists such work if it could earn more, and the staff
// select it with -commit. It does not grade both commits and count the better one, which would be a second chance for a
// program with a rare bug.

// punctualCommits returns lines about the late submissions that also have a commit from before the deadline.
func (c *Class) punctualCommits(dated []handin.HandIn) (lines []string) {
	if c.BeforeDeadline {
		if n := len(c.withLateWork); n > 0 && c.DryRun {
			lines = append(lines, fmt.Sprintf("%d %s may have commits after the deadline; "+
				"the grading lists those that could earn more", n, say.Plural(n, "submission")))
		}
		return lines
	}
	for _, h := range dated {
		if h.Punctual != "" && c.Preview.late(h) {
			lines = append(lines, fmt.Sprintf("late: %s; the last commit on time is %s", h.Student, h.Punctual))
		}
	}
	if lines != nil {
		lines = append(lines, "work on a later part also makes a submission late: -before-deadline grades the commits on time")
	}
	return lines
}

// noteLateWork sets c.withLateWork. dated holds the submissions after they were read.
func (c *Class) noteLateWork(dated []handin.HandIn) {
	for i, h := range c.HandIns {
		mayHaveWork := dated[i].Ignored != "" || dated[i].Faulty != "" // there may be no commit on time
		if c.Lab.Late.PerDay > 0 && !h.Revision.Before.IsZero() && mayHaveWork {
			c.withLateWork = append(c.withLateWork, h)
		}
	}
}

// promisingLateWork returns a line for each student whose late work could earn more than the result in grades, and the
// command that grades this work.
func (c *Class) promisingLateWork(grades []*marks.Grade) (lines []string) {
	commits := make(map[string]string)
	maps.Copy(commits, c.Commit)
	for _, h := range c.withLateWork {
		i := slices.IndexFunc(grades, func(g *marks.Grade) bool { return g.ID == h.ID })
		if i < 0 {
			continue
		}
		late := c.promisingCommit(h, grades[i])
		if late == nil || late.digest == c.submissions[h.ID].WorseFiles {
			continue
		}
		commits[h.Student] = fmt.Sprintf("%.12s", late.Revision.Name)
		lines = append(lines, fmt.Sprintf("%s: late work, up to commit %.12s of %s, could earn %d %s after its penalty, "+
			"instead of %d", say.Plain(h.Student), late.Revision.Name, say.Time(late.At),
			late.most, say.Plural(late.most, "point"), grades[i].Points))
	}
	if lines == nil {
		return nil
	}
	return append(lines, "to grade this late work with its penalty: "+c.commandWith(commits))
}

// worseLateWork returns a line for each student whose late commit has earned less than the punctual one of the last
// grading, and the command that returns to those. It notes these files for the record.
func (c *Class) worseLateWork(grades []*marks.Grade) (lines []string) {
	commits := maps.Clone(c.Commit)
	for _, g := range grades {
		i := slices.IndexFunc(c.earlier.Students, func(s *record.Student) bool { return s.Submission == g.ID })
		isLateCommit := g.Commit != "" && g.Lateness != nil && g.Lateness.Late
		if i < 0 || !isLateCommit || !c.BeforeDeadline || !c.earlier.BeforeDeadline {
			continue
		}
		was := c.earlier.Students[i].Basis
		facts := c.submissions[g.ID]
		earlier := c.earlier.Submissions[g.ID]
		wasOnTime := !earlier.At.After(earlier.Deadline.At.Add(c.Grace))
		if !wasOnTime || was.Files == facts.Files || g.Points+g.Withheld >= was.Points {
			continue
		}
		facts.WorseFiles = facts.Files
		c.submissions[g.ID] = facts
		isOwn := func(i int) bool { return c.HandIns[i].ID == g.ID }
		maps.DeleteFunc(commits, func(student, _ string) bool { return slices.ContainsFunc(c.fitting(student), isOwn) })
		lines = append(lines, fmt.Sprintf("%s: the late work earns less than the commit on time: %d %s instead of %d",
			say.Plain(g.Student), g.Points, say.Plural(g.Points, "point"), was.Points))
	}
	if lines == nil {
		return nil
	}
	return append(lines, "to return to the commits on time: "+c.commandWith(commits))
}

// commandWith returns the command that repeats the grading with other values of -commit.
func (c *Class) commandWith(commits map[string]string) string {
	o := c.withGivenLists()
	o.Commit = commits
	return o.gradeCommand()
}

// A version holds what a commit offers for the graded parts.
type version struct {
	handin.HandIn                   // with the commit and its time
	digest        string            // see handin.Submission.Digest
	files         map[string][]byte // without the stubs, and without the files of later parts
	isLate        bool
	most          int // the points if all parts that were begun pass their tests, after the penalty
}

func (v *version) hasFilesOf(other *version) bool {
	return maps.EqualFunc(v.files, other.files, handin.SameText)
}

// promisingCommit returns the newest late commit that could earn more than the result g, or nil. If the commits of its
// last days change only the files of later parts, it returns an earlier one, which costs less.
func (c *Class) promisingCommit(h handin.HandIn, g *marks.Grade) (found *version) {
	h.At = time.Time{} // a time in a list belongs to the graded commit
	graded := c.versionOf(h, g)
	h.Revision.Before = time.Time{}
	for {
		v := c.versionOf(h, g)
		if !v.isLate || v.hasFilesOf(graded) || found != nil && !v.hasFilesOf(found) {
			return found
		}
		if v.most > g.Points {
			found = v
		}
		dayBefore := v.Deadline.AddDate(0, 0, v.DaysLate()-1)
		if !h.Revision.Before.IsZero() && !dayBefore.Before(h.Revision.Before) {
			return found // the dates of the commits are not in order
		}
		h.Revision.Before = dayBefore
	}
}

// versionOf reads the revision of a submission whose graded commit has the result g. If that is not possible, the
// version is empty.
func (c *Class) versionOf(h handin.HandIn, g *marks.Grade) *version {
	if h.Revision == (handin.Revision{}) {
		h.Revision.Name = "HEAD" // not the checkout, which may have uncommitted changes
	}
	reader := c.reader()
	sub, readErr := reader.Read(h, c.Lab)
	stubs, stubsErr := reader.Stubs(c.Lab)
	if readErr != nil || stubsErr != nil || sub.Commit == nil {
		return new(version)
	}
	v := &version{HandIn: h.AtCommit(*sub.Commit), digest: sub.Digest(), files: maps.Clone(sub.Files)}
	maps.DeleteFunc(v.files, func(name string, text []byte) bool {
		stub := stubs[name]
		return stub != nil && (handin.SameText(text, stub) || c.isForLaterParts(stub))
	})
	unwritten, _ := reader.Unwritten(sub, c.Lab) // after an error, all parts count as begun
	for _, part := range g.Parts {
		if slices.Contains(unwritten, part.Name) {
			v.most += part.Points // from overrides
		} else {
			v.most += part.Max
		}
	}
	if lateness := c.Lab.Late.Lateness(v.HandIn); lateness != nil {
		v.isLate = lateness.Late
		v.most -= lateness.Cost
	}
	return v
}

// yourCode matches the comment in a stub that names the parts of a function.
var yourCode = regexp.MustCompile(`Your code here \(([^)]+)\)`)

// isForLaterParts reports whether a stub names only parts that come after all graded ones.
func (c *Class) isForLaterParts(stub []byte) bool {
	comments := yourCode.FindAllSubmatch(stub, -1)
	for _, comment := range comments {
		first := slices.Min(strings.Split(string(comment[1]), ", "))
		if slices.ContainsFunc(c.Lab.Parts, func(graded marks.Part) bool { return first <= graded.Name }) {
			return false
		}
	}
	return comments != nil
}
