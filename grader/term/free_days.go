package term

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// Balances returns some students' free days in a grading. It is the value for [grading.Options.Balances].
func Balances(course *runner.Course, o *grading.Options, class record.Cohort, students []people.Person) []marks.Balance {
	lab, _ := o.GradedLab(course) // the grading has the same lab
	return newShelf(course).viewFrom(o, class, nil).balances(lab, students)
}

// balancesIn returns the free days that a stored report's students have today.
func (s *shelf) balancesIn(state *grading.State, lab *marks.Lab, rec *record.Record, named []string) []marks.Balance {
	return s.viewFrom(&state.Options, rec.Cohort(state.Dates), named).balances(lab, record.Identities(rec.Students))
}

// Refresh updates the holds and the pages of each report near a folder whose students' free days have changed. It runs no
// test and changes no points. Every command that changes a report calls it afterwards, so one that was killed is made up
// for by the next. The caller must not hold a report's lock.
func Refresh(ctx context.Context, course *runner.Course, out string, print func(line string)) error {
	if course.Settings.Budget() == 0 {
		return nil
	}
	s := newShelf(course)
	reports := s.in(foldersNear(out))
	isBackup := func(r *dayReport) bool {
		isNewer := func(other *dayReport) bool { return other.When.After(r.When) && other.IsSameAssignment(r.State) }
		return r.WasMovedAside() && slices.ContainsFunc(reports, isNewer)
	}
	for _, r := range slices.SortedFunc(slices.Values(reports), byDeadline) {
		isOtherTerm := r.hasOtherTiming && r.cohort.IsTermApartFrom(record.CohortDue(course.Settings.Lab(r.Lab).LastDeadlineIn(r.lab)))
		if r.isDamaged || r.Settings.Budget() == 0 || isOtherTerm || isBackup(r) ||
			slices.Equal(s.balancesIn(r.State, r.lab, r.record, nil), r.record.Balances()) {
			continue
		}
		dir := format.Quote(locate.Short(r.Out))
		briefing, err := rebalance(ctx, course, r.Out)
		if err != nil {
			return fmt.Errorf("the free days in %s have changed, but that report can't be updated, so don't upload it: %w", dir, err)
		}
		print(fmt.Sprintf("Updated the free days in %s.", dir))
		for _, line := range briefing.News() {
			print("  " + line)
		}
	}
	return nil
}

func byDeadline(a, b *dayReport) int {
	return generalDeadline(a.Dates, a.CourseDeadline).Compare(generalDeadline(b.Dates, b.CourseDeadline))
}

// rebalance locks a report, and gives it today's balances. Other commands may have changed any report in the meantime.
func rebalance(ctx context.Context, course *runner.Course, out string) (*review.Briefing, error) {
	unlock, err := journal.Lock(ctx, out, lock.Write)
	if err != nil {
		return nil, err
	}
	defer unlock()
	stored, err := grading.Open(course, out)
	if err != nil {
		return nil, err
	}
	return stored.Rebalance(func(rec *record.Record) []marks.Balance {
		return newShelf(course).balancesIn(stored.State, stored.Lab, rec, nil)
	})
}

// holdNewGradesByHand holds the students whose grade by hand only a newer gradebook shows, if it changes their free days
// and they have used any at a later deadline.
func (s *shelf) holdNewGradesByHand(report *grading.Stored, stored *record.Record, students []review.Standing) {
	for i, student := range students {
		was, now := stored.ByKey(student.Recorded.Key), student.Recorded.FreeDays
		if student.ByHand == nil || now == nil || was == nil || was.FreeDays == nil {
			continue
		}
		usesDays := func(other *record.Student) bool {
			return other.FreeDays != nil && other.FreeDays.Used > 0 && other.Identity().AcrossAssignments().Is(student.Person)
		}
		isAffected := func(r *dayReport) bool {
			return r != nil && byDeadline(r, &dayReport{State: report.State}) > 0 && slices.ContainsFunc(r.record.Students, usesDays)
		}
		mayUseMore := !was.FreeDays.IsHeld && (now.IsHeld || now.Used > was.FreeDays.Used)
		if mayUseMore && slices.ContainsFunc(slices.Collect(maps.Values(s.reports)), isAffected) {
			students[i].ByHand = nil
			students[i].Open = fmt.Sprintf("the grade was entered by hand, and its work may have used free days that a later "+
				"lab relies on. Give the report the new gradebook: %s override -r %s -roster FILE", format.Grader(), format.Quote(report.Out))
		}
	}
}

// holdNewExcuses holds the students whom only a newer gradebook excuses, if the stored report has charged them free days.
// Later reports still count those days.
func holdNewExcuses(s *grading.Stored, stored *record.Record, students []review.Standing) {
	for i, student := range students {
		if !student.Excused {
			continue
		}
		if was := stored.ByKey(student.Recorded.Key); was != nil && was.FreeDays != nil && was.FreeDays.Used > 0 {
			students[i].Excused = false
			students[i].Open = fmt.Sprintf("the student is now excused, but was charged free days. To return them, give the "+
				"report the new gradebook: %s override -r %s -roster FILE", format.Grader(), format.Quote(s.Out))
		}
	}
}
