package term

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// This file finds the reports that a ledger counts, and decides what each can prove. It needs only a report's record and
// state, so TAs on separate machines can share just these two files.

// A dayReport is a finished report, without its grades.
type dayReport struct {
	*grading.State
	lab    *marks.Lab
	record *record.Record // empty if it can't be read
	cohort record.Cohort

	isDamaged      bool
	hasOtherTiming bool               // course.yaml now has another deadline or late rule
	hasOtherPoints bool               // it now scores the parts differently, so other commits may be the best
	newRows        []record.Extension // see [grading.State.NewExtensions]
}

// name returns the name of the report's folder, which doesn't depend on the working directory.
func (r *dayReport) name() string { return filepath.Base(locate.Absolute(r.Out)) }

// A shelf reads each report once.
type shelf struct {
	course  *runner.Course
	reports map[string]*dayReport // by the real path; nil if the folder has no report that could count
}

func newShelf(course *runner.Course) *shelf {
	return &shelf{course: course, reports: make(map[string]*dayReport)}
}

// in returns the reports in some folders, without the sample class and those that another of them has replaced. The
// reports that were moved aside come last.
func (s *shelf) in(folders []string) (all []*dayReport) {
	for _, dir := range folders {
		path := locate.Real(dir)
		if _, isRead := s.reports[path]; !isRead {
			s.reports[path] = s.read(dir)
		}
		if r := s.reports[path]; r != nil {
			all = append(all, r)
		}
	}
	current := slices.DeleteFunc(slices.Clone(all), func(old *dayReport) bool {
		return slices.ContainsFunc(old.RegradedCopies(), func(dir string) bool {
			return slices.ContainsFunc(all, func(newer *dayReport) bool { return disk.Same(dir, newer.Out) })
		})
	})
	slices.SortStableFunc(current, func(a, b *dayReport) int {
		switch {
		case a.WasMovedAside() == b.WasMovedAside():
			return b.When.Compare(a.When)
		case a.WasMovedAside():
			return 1
		}
		return -1
	})
	return current
}

func (s *shelf) read(dir string) *dayReport {
	state, err := grading.Read(dir)
	if err != nil || IsSample(state) {
		return nil // the deadline then has no report, which holds the grades that depend on it
	}
	lab, err := state.GradedLab(s.course)
	if err != nil {
		return nil
	}
	rec, _ := record.Read(dir)
	stored := &grading.Stored{State: state, Lab: lab}
	r := &dayReport{
		State:          state,
		lab:            lab,
		record:         cmp.Or(rec, new(record.Record)),
		isDamaged:      rec == nil,
		hasOtherTiming: timingToday(s.course, stored).isChanged() || state.Settings.Budget() == 0,
		hasOtherPoints: changedScoring(s.course, stored) != nil,
		newRows:        state.NewExtensions(rec),
	}
	r.cohort = r.record.Cohort(state.Dates)
	return r
}

// A view holds the other reports on a class, as one grading or report sees them.
type view struct {
	shelf   *shelf
	options *grading.Options
	tiers   [][]*dayReport // a part's reports come from the first tier that has any
}

// viewFrom returns the reports for a grading with some options. It prefers the named folders, then those next to the
// report, and then those in [Folders], which a regrade into another place needs.
func (s *shelf) viewFrom(o *grading.Options, class record.Cohort, named []string) view {
	isOtherClass := func(r *dayReport) bool { return r.cohort.IsOtherThan(class) }
	isDoubtful := func(r *dayReport) bool { return r.cohort.Overlap(class) != record.MostlySame }
	near := foldersNear(o.Out)
	v := view{shelf: s, options: o, tiers: [][]*dayReport{s.in(named), slices.DeleteFunc(s.in(near), isOtherClass)}}
	isNear := func(dir string) bool {
		return slices.ContainsFunc(near, func(other string) bool { return disk.Same(dir, other) })
	}
	v.tiers = append(v.tiers, slices.DeleteFunc(s.in(slices.DeleteFunc(Folders(), isNear)), isDoubtful))
	return v
}

// on returns the reports on one of an assignment's parts, without those from another term.
func (v view) on(a settings.Assignment, part string) []*dayReport {
	for _, tier := range v.tiers {
		found := slices.DeleteFunc(slices.Clone(tier), func(r *dayReport) bool {
			return r.Lab != a.Lab || !covers(r.lab, []string{part}) || r.hasOtherTiming && r.cohort.IsTermApartFrom(record.CohortDue(a.Deadline))
		})
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// usedIn returns the days that a student has used in a report, given those that were available to the submission.
func (v view) usedIn(r *dayReport, s *record.Student, available marks.Span, limit int) days {
	unknown := func(why string) days { return days{marks.Span{Most: limit}, fmt.Sprintf(why, r.name())} }
	d := s.FreeDays
	switch {
	case d == nil, r.hasOtherTiming, r.hasOtherPoints && r.record.Submissions[s.Submission].ByDeadline, v.hasNewRow(r, s):
		return unknown("the report %s is out of date")
	case d.IsByHand && d.IsHeld:
		return unknown(`a grade for the report %s was entered by hand, and that work needs a "handed in" time in the extensions file`)
	case d.IsHeld, s.Submission != "" && d.FitTo(available) != record.Fitting:
		return unknown("a grade in the report %s is held")
	case d.IsEarly:
		return unknown("the report %s was graded while better work could still be submitted")
	}
	return days{Span: marks.Exactly(d.Used)}
}

// hasNewRow reports whether a report's extensions file has gained a row that could change a student's days. If another
// assignment is graded with the same file, the row is that assignment's.
func (v view) hasNewRow(r *dayReport, s *record.Student) bool {
	if !slices.ContainsFunc(r.newRows, func(e record.Extension) bool { return e.MayMean(s) }) {
		return false
	}
	reusesFile := func(o *grading.Options) bool {
		return !o.IsSameAssignment(r.State) && disk.Same(o.Extensions, r.Extensions)
	}
	reusedSince := func(other *dayReport) bool { return other.When.After(r.When) && reusesFile(&other.Options) }
	isGrading := v.options.Balances != nil
	return !(isGrading && reusesFile(v.options)) && !slices.ContainsFunc(slices.Concat(v.tiers...), reusedSince)
}

// ofOthers returns the days of a student who is not in a report.
func (r *dayReport) ofOthers(limit int) days {
	unknown := func(why string) days { return days{marks.Span{Most: limit}, fmt.Sprintf(why, r.name())} }
	switch closings := r.record.Closings(r.lab.Late); {
	case r.isDamaged:
		return unknown("the report %s can't be read")
	case r.hasOtherTiming:
		return unknown("the report %s is out of date")
	case closings != nil && r.ReadAt().Before(closings[0].At):
		return unknown("the report %s was graded while work could still be submitted")
	}
	return days{}
}
