package grading

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/matching"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A neighbour is a finished report in, next to or directly above the folder of this grading's report.
type neighbour struct {
	*State
	record *record.Record
}

// neighbours returns the reports on the same parts first, followed by the others from the latest assignment to the
// earliest. The time of grading only breaks ties, so that regrading an old lab doesn't bring its pairs back.
func (gr *Grading) neighbours(sources []intake.Source) []neighbour {
	var folders []string
	for _, dir := range []string{filepath.Clean(gr.Out), filepath.Join(gr.Out, "..")} {
		folders = append(folders, dir)
		entries, _ := os.ReadDir(dir) // it may not exist yet
		for _, entry := range entries {
			folders = append(folders, filepath.Join(dir, entry.Name()))
		}
	}
	slices.Sort(folders)
	var same, others []neighbour
	for _, dir := range slices.Compact(folders) {
		state, err := Read(dir)
		if err != nil {
			continue
		}
		switch rec, _ := record.Read(dir); {
		case rec == nil: // students who stay unmatched are listed for the staff
		case rec.Cohort(state.Dates).IsOtherThan(gr.cohort(sources)): // a student who repeats the course has a new team
		case gr.isSameAssignment(state):
			same = append(same, neighbour{state, rec})
		default:
			others = append(others, neighbour{state, rec})
		}
	}
	slices.SortFunc(same, func(a, b neighbour) int { return b.When.Compare(a.When) })
	slices.SortFunc(others, func(a, b neighbour) int {
		return cmp.Or(
			b.deadline().Compare(a.deadline()),
			strings.Compare(b.Lab, a.Lab),
			slices.Compare(b.Parts, a.Parts),
			b.When.Compare(a.When),
		)
	})
	return append(same, others...)
}

// hasListed reports whether a report has listed a submission.
func hasListed(rec *record.Record, src intake.Source) bool {
	_, isGraded := rec.Submissions[src.ID]
	_, isListed := rec.Versions[matching.VersionKey(src.Student)]
	return isGraded || isListed
}

// pastDeadlines returns the deadline of the previous assignment, and that of the previous one on this lab. They come
// from course.yaml and the neighbouring reports. Each is zero if there is none.
func (gr *Grading) pastDeadlines(sources []intake.Source) (last, onLab time.Time) {
	due := firstDeadline(sources)
	add := func(lab string, parts []string, deadline time.Time) {
		isOwn := lab == gr.Lab.Dir && (parts == nil || slices.ContainsFunc(gr.Lab.Parts, func(p marks.Part) bool {
			return slices.Contains(parts, p.Name)
		}))
		if isOwn || !deadline.Before(due) {
			return
		}
		if deadline.After(last) {
			last = deadline
		}
		if lab == gr.Lab.Dir && deadline.After(onLab) {
			onLab = deadline
		}
	}
	for _, a := range gr.course.Settings.Schedule(gr.course.Settings.Graded(gr.course.Labs, nil)...) {
		add(a.Lab, a.Parts, a.Deadline)
	}
	for _, n := range gr.neighbours(sources) {
		add(n.Lab, n.Parts, n.deadline())
	}
	return last, onLab
}

// firstDeadline returns the earliest deadline of any submission, or zero if there is none.
func firstDeadline(sources []intake.Source) (first time.Time) {
	for _, src := range sources {
		if !src.Deadline.IsZero() && (first.IsZero() || src.Deadline.Before(first)) {
			first = src.Deadline
		}
	}
	return first
}

// deadline returns the earliest deadline in the report, or zero if there is none.
func (n neighbour) deadline() (first time.Time) {
	for _, s := range n.record.Submissions {
		if at := s.Deadline.At; !at.IsZero() && (first.IsZero() || at.Before(first)) {
			first = at
		}
	}
	return first
}

// isSameAssignment reports whether a report covers the same lab and parts as this grading.
func (gr *Grading) isSameAssignment(state *State) bool {
	return state.Lab == gr.Options.Lab && slices.Equal(state.Parts, gr.Parts)
}
