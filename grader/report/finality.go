package report

import (
	"cmp"
	"slices"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
)

// This file decides whether a student's points are final. The CSV files, the uploads, the course grade, the pages and
// the feedback all follow it. A class without a gradebook gets the same answer, because it has a default platform.

// provisionalNotice begins the report of a student whose points aren't final.
const provisionalNotice = "The points in this report are not final, so your grade may still change."

// doubtAbout returns why a student's points aren't final, or noCause. The first case that applies decides. before
// holds what the report has written for this student, and what the staff have confirmed with [Report.Replace].
func doubtAbout(now gradebookEntry, before history, today result) cause {
	foreign := now.unreplaceable(before, today)
	accepted := before.Accepted == now.attemptKey(today)
	missing := !today.graded && before.Without != now.submissionKey()
	zero := missing && !today.decidedByHand
	gradedTime := cmp.Or(today.submission.WorksheetTime, today.submission.StaleTime)
	hasNewTime := today.submission.RejectedTime != "" || gradedTime != "" && now.submittedAt > gradedTime
	isReopened := today.graded && now.reopened // that explains a new time

	switch {
	// The staff must answer these first, because the answer may settle everything else.
	case today.missedDeadline != nil:
		return missedByClass
	case foreign == byHand && now.mayBeAutomatic:
		return automaticZero

	// The points must be known, and belong to the student's latest submission.
	case today.undecided != noCause:
		return today.undecided
	case today.hold.applies(before):
		return today.hold.cause
	case hasNewTime && !isReopened && !accepted:
		return newTime
	case missing && before.Graded, zero && (now.submitted || today.deadline.HandedIn):
		return notExported
	case foreign == cleared:
		return cleared

	// A penalty needs a certain deadline, and a 0 needs evidence.
	case zero && today.deadline.Open != "":
		return deadlineOpen
	case zero && today.deadline.At.After(today.asOf):
		return notDue
	case (zero || today.graded) && today.deadline.Unconfirmed:
		return otherDeadline
	case today.unowned != "" && !today.decidedByHand && !accepted:
		return unowned
	case zero && (today.mayLackExtension || !now.showsSubmissions && !today.exportComplete):
		if now.isMissing {
			return unenrolled
		}
		return absenceUnconfirmed

	case today.unexplained:
		return unexplained
	}
	return noCause
}

// undecidedIn returns why a result's points aren't known, or noCause.
func (r *Report) undecidedIn(g *marks.Grade) cause {
	switch {
	case !decision.Submitted(g) && !decision.Absent(g):
		return unclear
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

// A finality says whether the points that the report gives a student are final.
type finality struct {
	rows []uploadRow // the student's row for each platform

	// held is the row that keeps the points from being final, with the reason as its cause. It is nil if there is none.
	held *uploadRow
}

// finalities returns the finality of each element of r.results.
func (r *Report) finalities() []finality {
	all := make([]finality, len(r.results))
	for _, p := range r.platforms() {
		for i, u := range r.rowsFor(p) {
			all[i].rows = append(all[i].rows, u)
		}
	}
	referenceFailed := r.Withheld() != nil
	for i, f := range all {
		all[i].held = heldRow(f.rows)
		if all[i].held == nil && referenceFailed {
			all[i].held = f.rows[0].because(cause{reason: r.referenceFailed(), advice: seeReference})
		}
	}
	return all
}

const seeReference = "Fix the problem, or grade again with -despite-reference"

// heldRow returns the value for [finality.held].
func heldRow(rows []uploadRow) *uploadRow {
	if !rows[0].today.hasPoints() { // the 0 is final only if an upload gives it
		if slices.ContainsFunc(rows, func(u uploadRow) bool { return !u.cause.isListed() }) {
			return nil
		}
		return &rows[0]
	}
	for _, u := range rows {
		if u.doubt != noCause {
			return u.because(u.doubt)
		}
	}
	return nil
}

// because returns a copy of a row with another cause.
func (u uploadRow) because(c cause) *uploadRow {
	u.cause = c
	return &u
}

// reason explains why the points aren't final. It returns "" if they are.
func (f finality) reason() string {
	if f.held == nil {
		return ""
	}
	return f.held.withDetail(f.held.why().reason)
}

// rowWith returns the student's first row with a cause, or nil.
func (f finality) rowWith(c cause) *uploadRow {
	if i := slices.IndexFunc(f.rows, func(u uploadRow) bool { return u.cause == c }); i >= 0 {
		return &f.rows[i]
	}
	return nil
}

// provisionalSubmissions returns the slugs of the submissions whose points aren't final. Partners share a report, so a
// doubt about one of them applies to it. The exception is a partner who was graded by hand, because nobody needs to
// settle that doubt.
func (r *Report) provisionalSubmissions() map[string]bool {
	isOpen, isFinal := make(map[string]bool), make(map[string]bool)
	provisional := make(map[string]bool)
	for i, f := range r.finalities() {
		g := r.results[i]
		switch {
		case !decision.Submitted(g):
			continue
		case f.held == nil:
			isFinal[g.Slug] = true
		case f.rowWith(byHand) == nil:
			isOpen[g.Slug] = true
		}
		provisional[g.Slug] = isOpen[g.Slug] || !isFinal[g.Slug]
	}
	for _, g := range r.submissions {
		if _, hasStudent := provisional[g.Slug]; !hasStudent { // the students who may have written it are unclear
			provisional[g.Slug] = r.undecidedIn(g) != noCause || r.missedDeadline != nil || r.Withheld() != nil
		}
	}
	return provisional
}

// finalResults leaves out the provisional submissions, and the students whose submission is unclear.
func finalResults(r *Report, grades []*marks.Grade) []*marks.Grade {
	provisional := r.provisionalSubmissions()
	return slices.DeleteFunc(slices.Clone(grades), func(g *marks.Grade) bool {
		return decision.Submitted(g) && provisional[g.Slug] || g.Withheld > 0
	})
}

// markProvisional sets [marks.Grade.Provisional] for the pages. It returns the slugs of the submissions for which the
// value has changed.
func (r *Report) markProvisional() (changed map[string]bool) {
	for i, f := range r.finalities() {
		r.results[i].Provisional = f.held != nil
	}
	changed = make(map[string]bool)
	provisional := r.provisionalSubmissions()
	for _, g := range r.submissions {
		changed[g.Slug] = g.Provisional != provisional[g.Slug]
		g.Provisional = provisional[g.Slug]
		r.disclosed[g.Slug].Provisional = g.Provisional
	}
	return changed
}
