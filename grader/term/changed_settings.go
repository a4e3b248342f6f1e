package term

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/grading"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/marks/settings"
	"distlabs/grader/review"
	"distlabs/grader/runner"
)

// holdChangedSettings holds the points that would be different under today's course.yaml, and reports whether there are
// any.
func holdChangedSettings(course *runner.Course, s *grading.Stored, students []review.Standing) (hasHeld bool) {
	scoring, timing := changedScoring(course, s), timingToday(course, s)
	for i, student := range students {
		var changed []string
		switch {
		case !countsOurPoints(student):
			continue
		case !student.Missing:
			changed = slices.Clone(scoring)
		}
		if timing.affects(student) {
			changed = append(changed, "deadline or late rule")
		}
		if changed != nil {
			hasHeld = true
			students[i].Open = fmt.Sprintf("course.yaml has changed since the grading (%s)", strings.Join(changed, ", "))
		}
	}
	return hasHeld
}

// renewalForSettings says how to update a report after a change of course.yaml. The input files may belong to another lab
// by now, and only regrade detects that. But regrade ignores newer commits, which may count under new rules for late work.
func renewalForSettings(course *runner.Course, s *grading.Stored) string {
	today := optionsToday(course, s, s.Parts)
	if lab, err := today.GradedLab(course); err == nil && s.Deadline == "" && len(today.Settings.Schedule(*lab)) > 1 {
		return "The lab's parts no longer share a deadline, so run grade with -parts once for each deadline"
	}
	o := s.Options
	o.ProgramFlags = slices.DeleteFunc(slices.Clone(o.ProgramFlags), func(flag string) bool { return flag == "-no-settings" })
	hasChoice := func(g *marks.Grade) bool { return g.Choice != nil }
	if timingToday(course, s).isChanged() && (s.BeforeDeadline || slices.ContainsFunc(s.Grades, hasChoice)) {
		o, _ = o.WithCopies(s.Out, true)
		return "If the repositories still belong to this lab, update the report: " + o.GradeCommand()
	}
	return "Update the report, then move the old one elsewhere: " + o.RegradeCommand(s.NewFolder())
}

// optionsToday returns the options that a grading would have with today's course.yaml.
func optionsToday(course *runner.Course, s *grading.Stored, parts []string) grading.Options {
	o := s.Options
	o.Parts = parts
	o.UseSettings(course)
	return o
}

// changedScoring names the policies and the parts that course.yaml now scores differently.
func changedScoring(course *runner.Course, s *grading.Stored) (changed []string) {
	today := optionsToday(course, s, s.Parts)
	was, err := s.GradedLab(course)
	is, errToday := today.GradedLab(course)
	if err != nil || errToday != nil {
		return nil
	}
	for _, p := range settings.Policies {
		isStated := p.IsStated(s.Settings, is.Dir) || p.IsStated(today.Settings, is.Dir)
		if isStated && p.Value(s.Lab) != p.Value(is) {
			changed = append(changed, p.Key)
		}
	}
	now := is.AllParts()
	for _, part := range was.AllParts() { // a part that was added since has its own report
		i := slices.IndexFunc(now, func(p marks.Part) bool { return p.Name == part.Name })
		if i < 0 || !sameScoring(part, now[i]) {
			changed = append(changed, "part "+part.Name)
		}
	}
	return changed
}

// sameScoring reports whether two parts award the same points for the same results.
func sameScoring(a, b marks.Part) bool {
	sameTest := func(a, b marks.Test) bool { return a.Name == b.Name && a.Points == b.Points }
	return a.Points() == b.Points() && a.Bonus == b.Bonus && slices.EqualFunc(a.Tests, b.Tests, sameTest)
}

// A timingChange compares a report's deadline and late rule with those in today's course.yaml.
type timingChange struct {
	gradedAt     time.Time
	oldRule      marks.Late
	newRule      marks.Late
	oldDeadline  time.Time   // zero if there was none
	newDeadlines []time.Time // several if the parts are no longer due together; none if the deadline hasn't moved
}

func timingToday(course *runner.Course, s *grading.Stored) timingChange {
	parts := s.Lab.PartNames()
	today := optionsToday(course, s, parts)
	t := timingChange{gradedAt: s.When, oldRule: s.Lab.Late, newRule: s.Lab.Late}
	if lab, err := today.GradedLab(course); err == nil { // otherwise labs.go no longer has one of the parts
		t.newRule = lab.Late
	}
	t.oldDeadline = generalDeadline(s.Dates, s.CourseDeadline)
	for _, part := range parts {
		_, due := today.Settings.Lab(s.Lab.Dir).DeadlineOf(part)
		at := generalDeadline(today.Dates, due)
		if !at.Equal(t.oldDeadline) && !slices.ContainsFunc(t.newDeadlines, at.Equal) {
			t.newDeadlines = append(t.newDeadlines, at)
		}
	}
	return t
}

// generalDeadline returns the deadline from the flag, or else the one from course.yaml. It is zero if there is neither.
func generalDeadline(dates deadline.Dates, inCourse string) time.Time {
	zone, err := dates.In()
	if err != nil {
		return time.Time{} // the grading and the settings have checked it
	}
	at, _ := calendar.ParseDeadline(cmp.Or(dates.Deadline, inCourse), zone)
	return at.In(zone)
}

func (t timingChange) isChanged() bool {
	return t.newDeadlines != nil || !t.newRule.CostsLike(t.oldRule)
}

// affects reports whether the change could give a student other points.
func (t timingChange) affects(student review.Standing) bool {
	g := student.Grade
	isReopened := slices.ContainsFunc(t.newDeadlines, func(at time.Time) bool { return at.After(t.gradedAt) })
	isPostponed := slices.ContainsFunc(t.newDeadlines, t.oldDeadline.Before)
	mayHaveBetterCommit := g.Choice != nil && !choose.HasFullPoints(g)
	switch {
	case !t.isChanged():
		return false
	case student.Missing:
		return isReopened
	case g.HasLateDocument():
		return true
	case mayHaveBetterCommit && (isReopened || len(g.Choice.Candidates) > 1 || g.Choice.Newer.ID != ""):
		return true
	case g.Lateness == nil:
		return false
	case g.Choice != nil && g.Choice.Rule == commits.OnTime && g.Choice.Newer.ID != "" && isPostponed:
		return true // the newer commit may now be the last one before the deadline
	}
	own := g.Timing()
	if own.At.IsZero() {
		return g.Lateness.Late
	}
	return slices.ContainsFunc(t.deadlinesInsteadOf(own.Deadline), func(deadline time.Time) bool {
		now := t.newRule.Charge(own.With(own.At, deadline))
		mayUseMoreDays := now.Days > now.Free && t.newRule.FreeLimit > t.oldRule.FreeLimit
		return g.GainIf(now) != 0 || now.Days > 0 && mayHaveBetterCommit || mayUseMoreDays
	})
}

// deadlinesInsteadOf returns the deadlines that could replace a student's own. The report doesn't show whether an
// extension is a date, or a number of days that moves with the class's deadline.
func (t timingChange) deadlinesInsteadOf(own time.Time) (all []time.Time) {
	own = own.In(t.oldDeadline.Location())
	isExtended := !own.IsZero() && own.Sub(t.oldDeadline).Abs() >= time.Second
	if isExtended || t.newDeadlines == nil {
		all = append(all, own)
	}
	for _, general := range t.newDeadlines {
		if isExtended && !t.oldDeadline.IsZero() && !general.IsZero() {
			general = general.Add(own.Sub(t.oldDeadline))
		}
		all = append(all, general)
	}
	return all
}
