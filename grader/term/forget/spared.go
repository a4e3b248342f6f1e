package forget

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/commits"
	"distlabs/grader/grading"
	"distlabs/grader/intake"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// A report shows whose a submission was when it was graded. Since then, a partner may have joined it, or another class's
// team1 may have taken its place. A deleted record of fetches can't be restored, so any doubt spares the submission.

// A sparedWork is a submission that forget leaves alone.
type sparedWork struct {
	path   string // absolute
	member string // the submission's name if path is an export, or else ""
	why    string
}

// spareDoubtfulWork sets isSpared in each report whose submission isn't known to be this student's alone.
func (f *eraser) spareDoubtfulWork(ctx context.Context, course *runner.Course, reports []*storedReport) {
	claims := slices.DeleteFunc(slices.Clone(reports), func(r *storedReport) bool { return r.state == nil || r.grade == nil })
	doubts := make(map[*storedReport]string)
	for _, r := range claims {
		doubts[r] = f.doubtAbout(ctx, course, r)
	}
	for _, r := range claims {
		vouches := func(other *storedReport) bool { return doubts[other] == "" && r.isSameWork(other, other.grade) }
		why := f.otherOwner(r, reports)
		if why == "" && !slices.ContainsFunc(claims, vouches) {
			why = doubts[r]
		}
		if why == "" {
			continue
		}
		r.isSpared = true
		work := sparedWork{path: r.pathOf(r.grade), why: why}
		if r.origins[r.grade].isExport {
			work.member = r.grade.Student
		}
		if f.mayErase(course, work.path) { // otherwise nobody should remove it
			f.spare(work)
		}
	}
}

func (f *eraser) spare(work sparedWork) {
	if !slices.ContainsFunc(f.spared, func(w sparedWork) bool { return w.path == work.path && w.member == work.member }) {
		f.spared = append(f.spared, work)
	}
}

// isSpared reports whether a path is a spared submission, its record of fetches, or something inside them.
func (f *eraser) isSpared(path string) bool {
	return slices.ContainsFunc(f.spared, func(w sparedWork) bool {
		return contains(w.path, path) || contains(fetch.RecordFolder(w.path), path)
	})
}

// otherOwner says why the student's submission in a report may also be somebody else's, or returns "".
func (f *eraser) otherOwner(r *storedReport, reports []*storedReport) string {
	for _, other := range reports {
		for _, g := range other.grades {
			switch {
			case !r.isSameWork(other, g):
			case f.creditsAnother(other, g):
				return fmt.Sprintf("%s credits it to another student (its row is %q)", other.dir, record.NameOf(g))
			case f.isClaimedByAnother(other, g):
				return other.dir + " shows that it may be a classmate's work too"
			}
		}
	}
	if g := r.grade; r.record.Unsettled.SomeGroups && g.Canvas != "" && len(g.Roster) == 1 &&
		people.IsUnlikeOwner(g.Student, g.Roster[0], nil) {
		return "it seems to be a group's upload"
	}
	return f.otherOnRoster(r.pathOf(r.grade), record.TeamOf(r.grade), reports)
}

// creditsAnother reports whether a result has an author who isn't known to be the student.
func (f *eraser) creditsAnother(r *storedReport, g *marks.Grade) bool {
	switch authors := authorsOf(g); {
	case len(authors) != 1:
		return len(authors) > 1
	case g.Roster == nil && authors[0].IDs() == "": // a folder's name says nothing about its authors
		return false
	case slices.Contains(r.results, g): // the staff may have typed the submission's name instead of the student's
		return !r.listed && record.AreDistinct(authors[0], f.person)
	default:
		return !authors[0].Is(f.person)
	}
}

// isClaimedByAnother reports whether a submission may be the work of a classmate for whom it doesn't count.
func (f *eraser) isClaimedByAnother(r *storedReport, g *marks.Grade) bool {
	isSame := func(u record.Upload) bool { return u.Name == g.Student }
	return slices.ContainsFunc(r.record.Students, func(s *record.Student) bool {
		return (s.Taken == g.Student || slices.ContainsFunc(s.Uncovered, isSame)) && !s.Identity().Is(f.person)
	})
}

// otherOnRoster is like otherOwner for the rosters, which may already name a partner whom no report has graded.
func (f *eraser) otherOnRoster(path string, work people.Team, reports []*storedReport) string {
	for _, r := range reports {
		if !slices.ContainsFunc(r.sources, func(source string) bool { return contains(source, path) }) {
			continue
		}
		list, err := people.Read(r.state.Roster)
		if err != nil {
			continue // there is none, or it is no longer there
		}
		own := list.RowsOf(r.student, f.person)
		for _, row := range list.Rows {
			if row.HandIn != "" && !slices.Contains(own, row) && len(people.Find(row, []people.Team{work})) > 0 {
				return fmt.Sprintf("line %d of %s gives it to another student", row.Line, locate.Short(r.state.Roster))
			}
		}
	}
	return ""
}

// doubtAbout says why a report doesn't prove that the files which are now at its submission's path are the student's. It
// returns "" if the report does prove that.
func (f *eraser) doubtAbout(ctx context.Context, course *runner.Course, r *storedReport) string {
	g, path := r.grade, r.pathOf(r.grade)
	isNamedAfter := func(p people.Person) bool {
		return len(people.Find(people.Row{Person: p}, []people.Team{record.TeamOf(g)})) > 0
	}
	onlyClaim := "only " + r.dir + " credits it to this student, and "
	switch {
	case len(r.state.Paths) == 0:
		return onlyClaim + "that report was moved or copied without its submissions"
	case isNamedAfter(f.person), slices.ContainsFunc(g.Roster, isNamedAfter):
	case slices.Contains(f.plan.Paths, path): // the interrupted command may have deleted the evidence
	case locate.IsSetAside(r.dir):
		return onlyClaim + "that report was set aside"
	case fetchesOf(g) != nil && disk.Exists(fetch.RecordFolder(path)) && disk.Exists(path):
		if !continuesFetches(ctx, path, fetchesOf(g)) {
			return onlyClaim + "that report graded another clone with the same name"
		}
	case r.state.Location.HasFollowed && !r.hasGradedFiles(course):
		return onlyClaim + "that report may have been moved or copied here without its submissions"
	}
	return ""
}

func fetchesOf(g *marks.Grade) []commits.Span {
	if g.Choice == nil || g.Choice.Evidence == nil {
		return nil
	}
	return g.Choice.Evidence.Fetches
}

// continuesFetches reports whether a clone's record contains one of the fetches that a grading saw.
func continuesFetches(ctx context.Context, clone string, seen []commits.Span) bool {
	now, unlock, _ := fetch.Open(ctx, clone) // an unreadable record proves nothing
	defer unlock()
	return slices.ContainsFunc(now.Fetches, func(a commits.Span) bool {
		return slices.ContainsFunc(seen, func(b commits.Span) bool {
			return a.Commit == b.Commit && a.First.Equal(b.First) && (a.URL == b.URL || b.URL == "")
		})
	})
}

// hasGradedFiles reports whether the student's submission still has the files that the report graded. It is false for a
// repository, because forget has no sandbox in which to run git.
func (r *storedReport) hasGradedFiles(course *runner.Course) bool {
	lab, err := r.state.GradedLab(course)
	if err != nil {
		return false
	}
	h, isFound := r.state.SubmissionOf(r.grade, lab)
	graded := r.record.Submissions[record.Key(r.grade)].Files
	return isFound && !h.IsRepository() && graded != "" && course.Inspect(h, lab).Digest == graded
}

// An origin says where a result's files came from.
type origin struct {
	path     string // absolute
	isExport bool   // path also contains other submissions
}

// findOrigins sets r.origins. The result of a correction describes the corrected copy, so the original must be searched
// for.
func (r *storedReport) findOrigins(course *runner.Course) {
	var found []intake.Source
	if r.state != nil && slices.ContainsFunc(r.grades, func(g *marks.Grade) bool { return g.Corrected != nil }) {
		if lab, err := marks.FindLab(course.Labs, r.state.Lab); err == nil {
			found, _, _ = intake.Discover(existing(r.sources), lab.Dirs())
		}
	}
	r.origins = make(map[*marks.Grade]origin)
	for _, g := range r.grades {
		// If the search fails, we mustn't offer to remove what could be a whole export.
		o := origin{locate.Absolute(record.OwnSubmission(r.dir, g)), g.Exported || g.Corrected != nil}
		if i := grading.IndexOf(found, g); i >= 0 && g.Corrected != nil {
			o = origin{locate.Absolute(found[i].Path), len(found[i].Inside) > 0}
		}
		r.origins[g] = o
	}
}

func (r *storedReport) pathOf(g *marks.Grade) string { return r.origins[g].path }

func existing(paths []string) []string {
	return slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return !disk.Exists(path) })
}

// isSameWork reports whether a result in any report was read from the same place as the student's result in r.
func (r *storedReport) isSameWork(other *storedReport, g *marks.Grade) bool {
	if !other.origins[g].isExport && disk.Same(r.pathOf(r.grade), other.pathOf(g)) {
		return true
	}
	// The clone may be gone, and the paths in older results depend on the working directory.
	return record.Key(g) == record.Key(r.grade) && slices.ContainsFunc(r.sources, func(a string) bool {
		return slices.ContainsFunc(other.sources, func(b string) bool { return contains(a, b) || contains(b, a) })
	})
}

// contains reports whether path is dir or is inside it, even through links.
func contains(dir, path string) bool {
	return disk.IsBelow(locate.Absolute(dir), locate.Absolute(path)) || disk.IsBelow(locate.Real(dir), locate.Real(path))
}

// printSpared says what was spared, why, and how to remove it.
func (f *eraser) printSpared() {
	for _, w := range f.spared {
		var paths []string
		for _, path := range []string{w.path, fetch.RecordFolder(w.path)} {
			if disk.Exists(path) {
				paths = append(paths, format.ShellPath(locate.Short(path)))
			}
		}
		what, how := locate.Short(w.path), "run: rm -rf "+strings.Join(paths, " ")
		switch {
		case paths == nil:
			continue
		case w.member != "":
			what, how = w.member+" in "+what, "delete its files from that export"
		case disk.Exists(fetch.RecordFolder(w.path)):
			what += ", with its record of fetches and its line in the list of repositories"
			how = fmt.Sprintf("delete the line for %s, and %s", filepath.Base(w.path), how)
		}
		fmt.Printf("spared: %s, because %s. If it holds only this student's work, %s\n",
			format.Plain(what), format.Plain(w.why), format.Plain(how))
	}
}
