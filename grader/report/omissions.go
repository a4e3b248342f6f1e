package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/grader/decision"
	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// A cause is the reason why the file for a platform leaves out a student. The map explanations describes the causes
// that are listed for the staff.
type cause int

const (
	noCause   cause = iota // the student is not left out
	unchanged              // the platform shows the same row already
	unidentified
	unclear
	unreadable
	pointsWithheld
	unfinished
	onScale
	frozen
	byHand
	cleared
	unexplained
	otherDeadline
	reopened
	newTime
	notExported
	deadlineOpen
	notDue
	unowned
	absenceUnconfirmed
)

// isListed reports whether the staff must be told that the student is left out.
func (c cause) isListed() bool { return c != noCause && c != unchanged }

// isFact reports whether the staff need not decide anything about the student.
func (c cause) isFact() bool { return c == byHand || c == reopened || c == notDue }

// An explanation holds the messages for a cause.
type explanation struct {
	reason, advice string
	command        string // the arguments of override, or ""; with replace, Report.Replace removes the cause
	flag           string // without a command: the flag to add to the grade command, or ""
}

const (
	replace    = "-replace STUDENT"
	newRoster  = "-roster FILE"
	givePoints = "STUDENT TEST POINTS -reason REASON"
	orReplace  = ". To upload 0, or the points that you have given, anyway"
)

var explanations = map[cause]explanation{
	unidentified: {
		flag:   newRoster,
		reason: "the participant number is not known, and a folder's number may belong to a group",
		advice: "Use Moodle's grading worksheet as the roster (-roster)",
	},
	unclear: {
		flag:   newRoster,
		reason: "it is not clear which submission is the student's",
		advice: "Name it in the column hand_in of the roster, and grade again",
	},
	unreadable: {
		reason: "the submission could not be read, and the student may not be at fault",
		advice: "Remove the cause, and grade again",
	},
	pointsWithheld: {
		reason:  "the grader could not decide about some points",
		advice:  "Grade again with -broken-again, or decide",
		command: givePoints,
	},
	unfinished: {reason: "the grading was stopped", advice: "Repeat the grade command"},
	onScale: {
		flag:   newRoster,
		reason: "the assignment has a scale, and scales are not supported",
		advice: `Set its type of grade to "Point", and use a new worksheet as the roster (-roster)`,
	},
	frozen: {
		flag:   newRoster,
		reason: "the grade was overridden or locked in Moodle's gradebook",
		advice: `Clear the checkbox "Override" in "Single view", and use a new worksheet as the roster (-roster)`,
	},
	byHand: {reason: "the grade was entered by hand, and counts as it stands", advice: "To replace it", command: replace},
	cleared: {
		reason: "the grade was cleared, by hand or by a new attempt",
		advice: `If Moodle has opened the attempt itself, first set "Grant attempts" to "Manually". ` +
			"To upload the grade again",
		command: replace,
	},
	unexplained: {
		reason:  "the points have changed without new files or a decision",
		advice:  "Check the roster and the extensions, and grade again. To confirm the new points",
		command: replace,
	},
	otherDeadline: {
		flag: "-deadline TIME",
		reason: "the platform shows that the submission is on time or still open, but the deadline in course.yaml " +
			"has passed",
		advice: "Compare the deadlines and the time zones. Then grade again with the right one in -deadline, " +
			"or list these students in -extensions",
	},
	reopened: {
		reason:  "the attempt was reopened, and the earlier result counts until there are new files",
		advice:  "To upload it for the new attempt",
		command: replace,
	},
	newTime: {
		reason: "the platform shows a time of submission that does not belong to the graded files",
		advice: "Grade a new export, or set the time in the column handed in of -extensions. " +
			"To upload the present points anyway",
		command: replace,
	},
	notExported: {
		reason:  "the student has submitted, but is not in the export",
		advice:  "Grade an export with this student" + orReplace,
		command: replace,
	},
	deadlineOpen: {
		reason:  "the student's deadline is not known",
		advice:  "Write it into the list of extensions" + orReplace,
		command: replace,
	},
	notDue: {
		reason:  "nothing was submitted, but the student's deadline had not passed",
		advice:  "Grade a new export after it" + orReplace,
		command: replace,
	},
	unowned: {
		reason:  "a submission that belongs to nobody on the roster may be the student's",
		advice:  "Write the name of the student's submission, or none, into the column hand_in, and grade again" + orReplace,
		command: replace,
	},
	absenceUnconfirmed: {
		reason: "no submission was found, but the report cannot rule out a submission or an extension",
		advice: "If the export has all submissions, repeat the grade command with -complete. " +
			"To give only this student 0",
		command: replace,
	},
}

// obstacleIn returns why the points of a student are not final or cannot be uploaded, or noCause.
func (r *Report) obstacleIn(p *platform, g *marks.Grade) cause {
	switch {
	case !decision.Submitted(g) && !decision.Absent(g):
		return unclear
	case p == moodle && record.PersonOf(g).Moodle == "":
		return unidentified
	case g.Trouble.IsKind(marks.ForStaff) && !allDecided(g):
		return unreadable
	case g.Withheld > 0:
		return pointsWithheld
	case g.Unfinished(r.Lab):
		return unfinished
	}
	return noCause
}

// allDecided reports whether the staff have decided about all tests of a result.
func allDecided(g *marks.Grade) bool {
	tests := 0
	g.EachTest(func(marks.TestScore) { tests++ })
	return g.DecidedByHand() == tests
}

// An omission is a student whom a file for a platform leaves out. The student's grade there stays as it is.
type omission struct {
	Student  string // as the roster names the student
	Platform string // Moodle or Canvas; "" if nothing shows that the class uses either
	File     string
	Reason   string
	Detail   string // may be ""
	Advice   string // how the staff can decide; Command continues it
	Command  string // may be ""

	cause cause
	slug  string // of the student's submission; "" if there is none
}

// omissions returns the students who are left out of the files for the platforms.
func (r *Report) omissions(students []*marks.Grade) (all []omission) {
	for _, p := range r.platforms(students) {
		isUsed := p == moodle || slices.ContainsFunc(students, isFromCanvas)
		for _, u := range r.rowsFor(p, students) {
			if !u.cause.isListed() {
				continue
			}
			o := r.omissionOf(p, u)
			if !isUsed {
				o.Platform = ""
			}
			all = append(all, o)
		}
	}
	return all
}

func (r *Report) omissionOf(p *platform, u uploadRow) omission {
	s := u.student
	e := explanations[u.cause]
	if u.cause == byHand && u.now.isExcused() {
		e.reason = "the student is excused"
	}
	if u.cause == cleared && p != moodle {
		e = explanation{reason: "the grade was cleared by hand", advice: "To upload it again", command: replace}
	}
	o := omission{
		Student:  say.Plain(u.grade.Student),
		Platform: p.name,
		File:     p.file,
		Reason:   e.reason,
		Detail:   say.Plain(r.detailOf(p, u)),
		Advice:   e.advice,
		Command:  r.overrideCommand(e.command, cmp.Or(s.Email, s.Number, s.Login, s.Moodle, s.Canvas, u.grade.Student)),
		cause:    u.cause,
	}
	if u.today.graded {
		o.slug = u.grade.Slug
	}
	return o
}

// overrideCommand returns the command with these arguments for a student, or "" if there are none.
func (r *Report) overrideCommand(arguments, student string) string {
	if arguments == "" {
		return ""
	}
	if student != "" {
		arguments = strings.Replace(arguments, "STUDENT", say.Quote(say.Plain(student)), 1)
	}
	return fmt.Sprintf("%s override -r %s %s", say.Grader(), say.Quote(r.Out), arguments) + r.rosterFlag()
}

// rosterFlag returns the flag -roster with a space before it, if the roster shows the platform's grades.
func (r *Report) rosterFlag() string {
	list := r.Roster.List()
	i := slices.IndexFunc(r.Arguments, func(a string) bool { return strings.HasPrefix(a, "-roster ") })
	if i >= 0 && (list.Worksheet != nil || list.Gradebook || r.Record != nil && r.Record.Gradebook.ShowsGrades()) {
		return " " + r.Arguments[i]
	}
	return ""
}

// detailOf returns the values that explain why a student is left out, or "".
func (r *Report) detailOf(p *platform, u uploadRow) string {
	switch u.cause {
	case unreadable:
		return u.grade.Trouble.Text
	case frozen:
		return fmt.Sprintf("an upload cannot change the grade of %s to %s", u.grade.Student, decimal(u.today.grade))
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
	case byHand, cleared, reopened, notExported:
		if u.now.Grade != "" {
			return fmt.Sprintf("%s in %s, %s here", u.now.shown(), p.name, decimal(u.today.grade))
		}
		if u.today.graded || u.today.decidedByHand {
			return decimal(u.today.grade) + " here"
		}
	}
	return ""
}

// omissionLines returns the list of omissions for the terminal. Many students with the same reason share their lines.
func (r *Report) omissionLines(all []omission) (lines []string) {
	const most = 3 // students with the same reason who have lines of their own
	for _, p := range []*platform{moodle, canvas} {
		byReason := make(map[string][]omission)
		n := 0
		isUsed := false
		for _, o := range all {
			if o.File == p.file {
				byReason[o.Reason] = append(byReason[o.Reason], o)
				n++
				isUsed = o.Platform != ""
			}
		}
		if n > 0 && !isUsed {
			lines = append(lines, fmt.Sprintf("an upload leaves out %d %s:", n, say.Plural(n, "student")))
		} else if n > 0 {
			lines = append(lines, fmt.Sprintf("%s leaves out %d %s, whose %s in %s will not change:",
				p.file, n, say.Plural(n, "student"), say.Plural(n, "grade"), p.name))
		}
		for _, reason := range slices.Sorted(maps.Keys(byReason)) {
			same := byReason[reason]
			c := same[0].cause
			if len(same) <= most && c != otherDeadline { // that is one decision
				for _, o := range same {
					lines = append(lines, o.line(o.name(), o.Command))
				}
				continue
			}
			var names []string
			for _, o := range same {
				names = append(names, o.name())
			}
			command := r.overrideCommand(explanations[c].command, "STUDENT")
			lines = append(lines, same[0].line(strings.Join(names, "; "), command))
		}
	}
	return lines
}

func (o omission) name() string {
	if o.Detail == "" {
		return o.Student
	}
	return fmt.Sprintf("%s (%s)", o.Student, o.Detail)
}

func (o omission) line(students, command string) string {
	return fmt.Sprintf("  %s: %s. %s", students, o.Reason, o.adviceWith(command))
}

func (o omission) adviceWith(command string) string {
	if command == "" {
		return o.Advice
	}
	return o.Advice + ": " + command
}

// Replace decides that the next files for upload include the points of a student, whatever the platform shows now. It
// returns the student's result. [Report.Class] stores the decision.
func (r *Report) Replace(grades []*marks.Grade, name string) (*marks.Grade, error) {
	students, err := r.prepare(grades)
	if err != nil {
		return nil, err
	}
	g, err := findStudent(students, name)
	if err != nil {
		return nil, err
	}
	decided := false
	var refusal error
	for _, p := range r.platforms(students) {
		u := r.rowsFor(p, []*marks.Grade{g})[0]
		switch e := explanations[u.cause]; {
		case !u.cause.isListed() && !u.today.keepsComment:
		case u.cause.isListed() && e.command != replace:
			refusal = fmt.Errorf("%s cannot include %s, because %s. %s",
				p.file, say.Plain(g.Student), e.reason, e.advice)
		default:
			before := r.Uploads.of(u.key, u.student)
			before.Replace = u.now.key()
			before.Without = u.now.submissionKey()
			before.Accepted = u.now.attemptKey(u.today)
			before.Basis = &u.today.basis
			decided = true
		}
	}
	if !decided {
		return nil, cmp.Or(refusal, fmt.Errorf("%s is not left out of the files for upload", say.Plain(g.Student)))
	}
	return g, nil
}
