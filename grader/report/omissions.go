package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// obstacleIn returns why the file for a platform cannot have a row for a student, or noCause.
func (r *Report) obstacleIn(p *platform, g *marks.Grade) cause {
	switch {
	case p == moodle && record.PersonOf(g).Moodle == "":
		return unidentified
	case p == canvas && r.gradebook().CanvasLacks(record.PersonOf(g)):
		return notInCanvas
	case p == canvas && r.gradebook().Choices != nil:
		return unknownColumn
	}
	return noCause
}

// omissions returns the rows that the file for a platform leaves out, grouped by their reason. The grades of these
// students on the platform stay as they are.
func (r *Report) omissions(p *platform) (groups [][]uploadRow) {
	byReason := make(map[string][]uploadRow)
	for _, u := range r.rowsFor(p) {
		if reason := u.why().reason; u.cause.isListed() {
			byReason[reason] = append(byReason[reason], u)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(byReason)) {
		groups = append(groups, byReason[reason])
	}
	return groups
}

// why returns the cause of a row, in the words that fit the platform and its entry.
func (u uploadRow) why() cause {
	c := u.cause
	switch {
	case c == byHand && u.now.isExcused():
		c.reason = "the student is excused"
	case c == cleared && u.platform != moodle:
		c.reason = "the grade was cleared by hand"
		c.advice = "To upload it again"
	}
	return c
}

// overrideCommand returns the command with these arguments, in which student replaces the word STUDENT. It names no
// roster, because a newer one may have been read by the time that the command is run.
func (r *Report) overrideCommand(arguments, student string) string {
	arguments = strings.Replace(arguments, "STUDENT", say.Quote(say.Plain(student)), 1)
	return fmt.Sprintf("%s override -r %s %s", say.Grader(), say.Quote(r.Out), arguments)
}

// detail returns the values that explain why a student is left out, or "".
func (u uploadRow) detail() string {
	switch u.cause {
	case unreadable:
		return u.grade.Trouble.Text
	case frozen:
		return fmt.Sprintf("an upload cannot change %s's grade to %s", u.grade.Student, decimal(u.today.grade))
	case u.today.hold.cause:
		return u.today.hold.detail
	case missedByClass:
		return describeMissed(u.today.missedDeadline)
	case deadlineOpen:
		return u.today.deadline.Open
	case notDue:
		detail := "deadline " + say.Time(u.today.deadline.At)
		if u.today.deadline.At.Before(time.Now()) {
			detail += ", after the export"
		}
		return detail
	case unowned:
		return u.today.unowned
	case unexplained:
		return fmt.Sprintf("%d %s before, %d now", u.before.Basis.Points, say.Plural(u.before.Basis.Points, "point"), u.grade.Points)
	case newTime:
		return cmp.Or(u.today.submission.RejectedTime, "the worksheet shows "+u.now.submittedAt)
	case byHand, automaticZero, cleared, reopened, notExported:
		if u.now.Grade != "" {
			return fmt.Sprintf("%s in %s, %s here", u.now.shown(), u.platform.name, decimal(u.today.grade))
		}
		if u.today.graded || u.today.decidedByHand {
			return decimal(u.today.grade) + " here"
		}
	}
	return ""
}

// withDetail appends the row's detail to a text.
func (u uploadRow) withDetail(text string) string {
	if detail := u.detail(); detail != "" {
		text += " (" + detail + ")"
	}
	return say.Plain(text)
}

// omissionLines returns the list of the selected omissions for the terminal. Many students with the same reason share a
// line, unless each of them has long details or needs different advice.
func (r *Report) omissionLines(selected func(uploadRow) bool) (lines []string) {
	const most = 3 // students with the same reason who have lines of their own
	for _, p := range r.platforms() {
		groups := r.omissions(p)
		all := len(slices.Concat(groups...))
		for i := range groups {
			groups[i] = slices.DeleteFunc(groups[i], func(u uploadRow) bool { return !selected(u) })
		}
		n := len(slices.Concat(groups...))
		students := say.Plural(n, "student")
		if n < all {
			students = "more " + students
		}
		if n > 0 && !r.uses(p) {
			lines = append(lines, fmt.Sprintf("an upload leaves out %d %s:", n, students))
		} else if n > 0 {
			lines = append(lines, fmt.Sprintf("%s leaves out %d %s, whose %s in %s will not change:",
				p.file, n, students, say.Plural(n, "grade"), p.name))
		}
		for _, rows := range groups {
			if len(rows) > most && rows[0].hasLongDetails() {
				lines = append(lines, r.sharedAdvice(rows)...)
				continue
			}
			hasOwnDetails := slices.ContainsFunc(rows, uploadRow.isInDoubt)
			if len(rows) > most && !hasOwnDetails || len(rows) > 0 && rows[0].cause.isOneDecision() {
				lines = append(lines, r.omissionLine("STUDENT", rows...))
				continue
			}
			for _, u := range rows {
				lines = append(lines, r.omissionLine(record.Identifier(u.student), u))
			}
		}
	}
	return lines
}

// hasLongDetails reports whether a row is held for a reason that has the same advice for everyone, but long details.
func (u uploadRow) hasLongDetails() bool {
	return slices.Contains([]cause{notFetched, incompleteClone, belowConfirmed, lostFiles, lostInCommit}, u.cause)
}

// sharedAdvice describes rows with the same reason, with a line for each student's details.
func (r *Report) sharedAdvice(rows []uploadRow) []string {
	lines := []string{fmt.Sprintf("  For the following %d students, %s. %s",
		len(rows), rows[0].why().reason, r.adviceFor(rows[0], "STUDENT"))}
	for _, u := range rows {
		lines = append(lines, "    "+u.withDetail(u.grade.Student))
	}
	return lines
}

// omissionLine describes rows with the same reason. If they need a decision, it ends with the command for student.
func (r *Report) omissionLine(student string, rows ...uploadRow) string {
	if c := rows[0].cause; c == unknownColumn { // it applies to the whole class
		return fmt.Sprintf("  %s. %s %s: %s", c.reason, r.columnChoices(), c.advice, r.gradeCommand(c.flag))
	}
	if c := rows[0].cause; c == missedByClass {
		return fmt.Sprintf("  %s. %s", rows[0].withDetail(c.reason), r.advice(c, ""))
	}
	var names []string
	for _, u := range rows {
		names = append(names, u.withDetail(u.grade.Student))
	}
	c := rows[0].why()
	line := fmt.Sprintf("  %s: %s", strings.Join(names, "; "), c.reason)
	if rows[0].cause.isFact() {
		return line
	}
	return line + ". " + r.adviceFor(rows[0], student)
}

// columnChoices lists the assignments that -column can name.
func (r *Report) columnChoices() string {
	return "The assignments are: " + say.Plain(strings.Join(r.gradebook().Choices, "; ")) + "."
}

// advice returns how the staff can remove a cause, with the command for a student.
func (r *Report) advice(c cause, student string) string {
	if c.command == "" {
		return c.advice
	}
	return c.advice + ": " + r.overrideCommand(c.command, student)
}

// Replace decides that the next files for upload include the points of a student, whatever the platform shows now. It
// returns the student's result. If name is "", it confirms a deadline that the whole class has missed, and returns nil.
// [Report.Class] stores the decision.
func (r *Report) Replace(grades []*marks.Grade, name string) (*marks.Grade, error) {
	if name == "" {
		if err := r.prepare(grades); err != nil {
			return nil, err
		}
		return nil, r.confirmDeadline()
	}
	i, err := r.findStudent(grades, name)
	if err != nil {
		return nil, err
	}
	g := r.results[i]
	decided := false
	var refusal error
	for _, p := range r.platforms() {
		u := r.rowsFor(p)[i]
		switch {
		case !u.cause.isListed() && !u.today.keepsComment:
		case u.cause.isListed() && u.cause.command != replace && u.cause != automaticZero:
			refusal = fmt.Errorf("%s cannot include %s, because %s. %s",
				p.file, say.Plain(g.Student), u.cause.reason, r.advice(u.cause, record.Identifier(u.student)))
		default:
			before := r.Uploads.of(u.key, u.student)
			before.Replace = u.now.key()
			before.Without = u.now.submissionKey()
			before.Accepted = u.now.attemptKey(u.today)
			before.Basis = &u.today.basis
			if u.cause.isListed() && u.cause == u.today.hold.cause { // otherwise the staff haven't been shown the hold yet
				r.confirmHold(u)
			}
			decided = true
		}
	}
	if !decided {
		return nil, cmp.Or(refusal, fmt.Errorf("%s is not left out of the upload files", say.Plain(g.Student)))
	}
	return g, nil
}
