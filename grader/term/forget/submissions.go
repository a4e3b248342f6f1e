package forget

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// addFetchRecords adds an erasure for the record of each repository that is the student's alone. It must come before
// the erasure of the clone, which a fetch would otherwise restore.
func (f *eraser) addFetchRecords(reports []*storedReport) {
	for _, r := range reports {
		if r.state == nil || r.isSpared {
			continue
		}
		for _, g := range r.countedResults() {
			name := filepath.Base(r.pathOf(g))
			for _, clone := range r.state.Paths { // each is a clone, or a folder of clones
				if filepath.Base(clone) != name || disk.Exists(fetch.RecordFolder(filepath.Join(clone, name))) {
					clone = filepath.Join(clone, name)
				}
				isNamesake := disk.Exists(fetch.RecordFolder(r.pathOf(g))) && len(r.state.Paths) > 1 && !contains(r.pathOf(g), clone)
				if disk.Exists(fetch.RecordFolder(clone)) && !isNamesake { // two sections can each have a team1
					f.addFetchRecord(clone)
				}
			}
		}
	}
}

func (f *eraser) addFetchRecord(clone string) {
	f.require(fetch.CheckForget(clone))
	what := locate.Short(fetch.RecordFolder(clone)) + ": the record of fetches, any damaged clones, and the line in the list of repositories"
	f.add(what, func(ctx context.Context) error { return fetch.Forget(ctx, clone) })
}

// addUngradedClones adds erasures for the clones that no report has graded, and for the lines in the list of
// repositories that were never fetched, if they are named after the student.
func (f *eraser) addUngradedClones(reports []*storedReport) error {
	folders := []string{f.Clones}
	var graded []string
	for _, r := range reports {
		if r.state != nil {
			folders = append(folders, r.state.Paths...)
		}
		graded = append(graded, r.submissions...)
	}
	names := []string{f.Student, f.person.Name, f.person.Login, f.person.Number, f.person.Email}
	names = slices.DeleteFunc(names, func(own string) bool { // a pair's repository may be named after one of them
		return own == "" || slices.ContainsFunc(graded, func(name string) bool { return strings.EqualFold(own, name) })
	})
	for _, folder := range slices.DeleteFunc(folders, f.isOther) {
		f.otherPaths = append(f.otherPaths, fetch.ListsLeftBehind(folder)...)
		names := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
			path := locate.Absolute(filepath.Join(folder, name))
			why := f.otherOnRoster(path, people.Team{Names: []string{name}}, reports)
			if why != "" {
				f.spare(sparedWork{path: path, why: why})
			}
			return why != ""
		})
		found, err := fetch.LinesOf(folder, names...)
		if err != nil {
			return err
		}
		for _, lines := range found {
			f.require(fetch.CheckForgetLines(folder, names...))
			f.add(lines.String(), func(ctx context.Context) error { return fetch.ForgetLines(ctx, folder, names...) })
		}
		for _, clone := range fetch.Clones(folder) {
			name := filepath.Base(clone)
			isOwn := slices.ContainsFunc(names, func(own string) bool { return strings.EqualFold(own, name) })
			if !isOwn {
				continue
			}
			f.addFetchRecord(clone)
			if abs, err := filepath.Abs(clone); err == nil && disk.Exists(abs) {
				f.addPath(abs, locate.Short(abs)+": the clone")
			}
		}
	}
	return nil
}

// addSubmissions adds an erasure for each submission that is the student's alone.
func (f *eraser) addSubmissions(course *runner.Course, reports []*storedReport) {
	for _, r := range reports {
		if r.state == nil || r.results == nil || r.isSpared {
			continue
		}
		find := func() *intake.Source {
			lab, err := marks.FindLab(course.Labs, r.state.Lab)
			if err != nil {
				return nil
			}
			for _, g := range r.countedResults() {
				if h, isFound := r.state.SubmissionOf(g, lab); isFound && f.mayErase(course, h.Path) {
					return &h
				}
			}
			return nil
		}
		if h := find(); h != nil {
			if info, err := os.Stat(h.Path); err == nil && !info.IsDir() { // an archive is replaced as a whole
				f.require(disk.CheckRemovable(h.Path))
			}
			if len(h.Inside) == 0 {
				f.notePath(h.Path)
			}
			for _, m := range h.Inside {
				f.notePath(filepath.Join(h.Path, m.Name))
			}
			f.add(locate.Short(h.Where())+": the submission and its earlier versions", func(context.Context) error {
				for h := find(); h != nil; h = find() {
					if err := h.Erase(); err != nil {
						return err
					}
				}
				return nil
			})
		} else {
			f.noteIfMissing(record.OwnSubmission(r.dir, r.grade))
		}
	}
}

// mayErase reports whether the submission at path may be deleted. It must not be a part of the course, which somebody
// may have graded as a trial, and must not contain the course or the reports.
func (f *eraser) mayErase(course *runner.Course, path string) bool {
	abs, err := filepath.Abs(path)
	reports, failed := filepath.Abs(f.In)
	if err != nil || failed != nil {
		return false
	}
	parts := []string{course.Path("solutions"), course.Path("grader")}
	for _, lab := range course.Labs {
		parts = append(parts, course.Path(lab.Dir))
	}
	containsOurs := disk.IsBelow(abs, course.Root) || disk.IsBelow(abs, reports)
	inCourse := slices.ContainsFunc(parts, func(part string) bool { return disk.IsBelow(part, abs) })
	return !containsOurs && !inCourse
}

// countedResults returns the student's results in a report, without the discarded attempts.
func (r *storedReport) countedResults() []*marks.Grade {
	return slices.DeleteFunc(slices.Clone(r.results), func(g *marks.Grade) bool { return slices.Contains(r.discarded, g) })
}
