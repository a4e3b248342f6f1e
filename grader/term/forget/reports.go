package forget

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/report"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/term"
)

// A storedReport is a finished or unfinished report, with the student's results in it.
type storedReport struct {
	dir     string
	record  *record.Record // empty for an unfinished report
	student string         // the name or identifier that finds the student in this report
	state   *grading.State // nil for an unfinished report
	grade   *marks.Grade   // the student's grade, or nil if the report contains none
	listed  bool           // the student is in the record or on the roster, or has an extension

	submissions []string       // the file or folder names of all students' submissions
	grades      []*marks.Grade // all students' results
	sources     []string       // the paths from which they were read, even if the report doesn't own them

	origins  map[*marks.Grade]origin // of each element of grades
	isSpared bool                    // the submission that grade was read from must not be deleted

	// results holds what is deleted: grade, and the results of the same submission under other names. It is nil if the
	// submission is a group's.
	results   []*marks.Grade
	discarded []*marks.Grade // the results of attempts that no longer count; their uploads are not deleted
}

func (r *storedReport) hasStudent() bool { return r.grade != nil || r.listed }

func (r *storedReport) isDraft() bool { return filepath.Base(r.dir) == grading.Draft }

// reportsBelow returns the reports in a folder and below it, and all other files and folders. Unlike
// [term.Folders], it searches at every depth and follows no link, because its results are erased.
func reportsBelow(ctx context.Context, dir string) (reports []*storedReport, rest []string, err error) {
	ours := []string{"staff", "students", record.CorrectedFolder, record.BeforeFolder}
	err = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if e.IsDir() && journal.IsLeftover(path) {
			rest = append(rest, path)
			return fs.SkipDir
		}
		if e.IsDir() {
			isParent := func(r *storedReport) bool { return r.dir == filepath.Dir(path) }
			if slices.Contains(ours, e.Name()) && slices.ContainsFunc(reports, isParent) {
				return fs.SkipDir
			}
			state, err := term.Finished(ctx, path)
			if err != nil {
				return err
			}
			grades, _ := fs.Glob(os.DirFS(path), "staff/*/"+record.GradeFile)
			if state != nil {
				reports = append(reports, &storedReport{dir: path, state: state, sources: slices.Clone(state.Paths)})
			} else if len(grades) > 0 {
				reports = append(reports, &storedReport{dir: path})
			}
		}
		rest = append(rest, path)
		return nil
	})
	return reports, rest, err
}

// nameIn returns the name or identifier of the student in a report. The report may lack the one that was typed,
// because it is a regrade or its roster has other columns.
func (f *eraser) nameIn(r *storedReport, reports []*storedReport) string {
	if r.record.Find(f.Student) != nil {
		return f.Student
	}
	for _, other := range reports {
		students := other.record.Students
		for _, i := range people.Find(people.Row{Who: f.Student}, record.Teams(students)) {
			known := students[i].Identity().AcrossAssignments()
			for _, s := range r.record.Students {
				// Without a roster, a key follows the submission's name, even into another term.
				hasSameKey := s.Key == students[i].Key && (s.Identity().Is(known) || !r.isTermApartFrom(other))
				if hasSameKey || isSurely(s.Identity(), known) {
					return record.Identifier(s.Identity())
				}
			}
		}
	}
	return f.Student
}

// isSurely reports whether two descriptions share an identifier and have no conflicting one. A student number alone isn't
// enough, because a list may just count its rows.
func isSurely(a, b people.Person) bool {
	numberless := a
	numberless.Number = ""
	return a.Shares(b) && !a.Differs(b) && numberless.Is(b)
}

func (r *storedReport) isTermApartFrom(other *storedReport) bool {
	return r.state != nil && other.state != nil && r.record.Cohort(r.state.Dates).IsTermApartFrom(other.record.Cohort(other.state.Dates))
}

// isNamedAfterOnly reports whether a result merely has the student's name, as when a partner has kept their repository.
func (f *eraser) isNamedAfterOnly(r *storedReport, g *marks.Grade, reports []*storedReport) bool {
	if len(g.Roster) != 1 || slices.ContainsFunc(r.record.Find(r.student), g.Roster[0].Is) {
		return false
	}
	isAnother := func(p people.Person) bool { return record.AreDistinct(p, g.Roster[0]) }
	if f.plan.Person != (people.Person{}) && isAnother(f.plan.Person) { // the records may no longer have the student
		return true
	}
	return slices.ContainsFunc(reports, func(other *storedReport) bool {
		return slices.ContainsFunc(other.record.Find(f.Student), isAnother)
	})
}

func authorsOf(g *marks.Grade) []people.Person {
	if len(g.Roster) > 0 {
		return g.Roster
	}
	return g.People
}

// read finds the student's result in a report.
func (f *eraser) read(r *storedReport, reports []*storedReport) error {
	if _, err := record.ReadGrades(r.dir); err != nil && r.state != nil {
		return err // the class pages couldn't be rewritten
	}
	grades, err := record.ReadAll(r.dir)
	if err != nil && !disk.IsDamaged(err) { // see addFoldersWithoutGrades
		return err
	}
	for _, g := range grades {
		r.submissions = append(r.submissions, filepath.Base(record.OwnSubmission(r.dir, g)))
	}
	r.record.Name(grades)
	r.grades = slices.Clone(grades)
	if r.state != nil && len(record.Matches(grades, r.student)) == 0 {
		// An old report lacks identifiers that its roster may still contain.
		unnamed := slices.DeleteFunc(slices.Clone(grades), func(g *marks.Grade) bool { return g.Roster != nil })
		if roster, err := record.ReadRoster(r.state.Roster); err == nil {
			roster.Name(unnamed)
		}
	}
	switch recorded := r.record.Find(r.student); len(recorded) {
	case 0:
	case 1:
		r.listed = true
		f.person = f.person.Merge(recorded[0].AcrossAssignments())
	default:
		return fmt.Errorf("%s: %s could be %s or %s; identify the student by ID number or email address",
			r.dir, format.Plain(f.Student), format.Plain(recorded[0].String()), format.Plain(recorded[1].String()))
	}
	found := record.Matches(grades, r.student)
	if len(found) == 1 && f.isNamedAfterOnly(r, found[0], reports) {
		found = record.Matches(slices.DeleteFunc(slices.Clone(grades), func(g *marks.Grade) bool { return g == found[0] }), r.student)
	}
	isPlanned := func(g *marks.Grade) bool { return g.Slug == f.plan.Slugs[f.planKey(r)] }
	if i := slices.IndexFunc(grades, isPlanned); i >= 0 && found == nil {
		found = []*marks.Grade{grades[i]}
	}
	// The report keeps the grade of an attempt that counted until the staff chose another.
	isDiscarded := func(g *marks.Grade) bool { return slices.Contains(f.discardedIn(r), g.Student) }
	if current := slices.DeleteFunc(slices.Clone(found), isDiscarded); len(current) > 0 {
		r.discarded = slices.DeleteFunc(found, func(g *marks.Grade) bool { return !isDiscarded(g) || len(authorsOf(g)) > 1 })
		found = current
	}
	isOther := func(g *marks.Grade) bool { return g != found[0] && (g.ID == "" || g.ID != found[0].ID) }
	if slices.ContainsFunc(found, isOther) {
		_, err := record.Find(grades, r.student)
		return fmt.Errorf("%s: %w", r.dir, err)
	}
	if len(found) == 0 {
		return nil
	}
	r.grade = found[0]
	authors := authorsOf(r.grade)
	if len(authors) > 1 {
		return nil
	}
	for _, p := range authors {
		f.person = f.person.Merge(p.AcrossAssignments())
	}
	r.results = slices.Concat(r.discarded, slices.DeleteFunc(grades, isOther))
	for _, g := range r.results {
		f.submissionNames = append(f.submissionNames, g.Student)
	}
	return nil
}

// description returns the line that forget prints for the report.
func (r *storedReport) description() string {
	switch {
	case r.grade == nil:
		return r.dir + ": the class lists"
	case r.results == nil:
		name := format.Plain(record.NameOf(r.grade))
		return fmt.Sprintf("%s: nothing, because %s is shared with other students", r.dir, name)
	}
	return fmt.Sprintf("%s: the code, results and pages for %s", r.dir, format.Plain(record.NameOf(r.grade)))
}

// erase writes the pages of the class without the student, and deletes the student's folders and decisions.
func (r *storedReport) erase(ctx context.Context, course *runner.Course, f *eraser) error {
	unlock, err := journal.Lock(ctx, r.dir, lock.Write)
	if err != nil {
		return err
	}
	defer unlock()
	if r.state != nil {
		if r.state, err = grading.Read(r.dir); err != nil { // it may have changed since the search
			return err
		}
		return r.rewrite(course, f)
	}
	for _, g := range r.results {
		if err := record.Erase(r.dir, g); err != nil {
			return err
		}
	}
	return nil
}

// hasSlug reports whether slug names the folder of one of the student's results.
func (r *storedReport) hasSlug(slug string) bool {
	return slices.ContainsFunc(r.results, func(g *marks.Grade) bool { return g.Slug == slug })
}

// isOwnSlug reports whether slug names one of the student's results, and nobody else's in any report.
func (f *eraser) isOwnSlug(slug string, reports []*storedReport) bool {
	isShared := func(r *storedReport) bool {
		return slices.ContainsFunc(r.grades, func(g *marks.Grade) bool { return g.Slug == slug && f.creditsAnother(r, g) })
	}
	isOwn := func(r *storedReport) bool { return r.hasSlug(slug) }
	return slices.ContainsFunc(reports, isOwn) && !slices.ContainsFunc(reports, isShared)
}

// checkWritable returns an error if this account lacks a permission that erase needs.
func (r *storedReport) checkWritable() error {
	err := disk.CheckWritable(r.dir, filepath.Join(r.dir, lock.Name))
	for _, name := range report.Files() {
		err = cmp.Or(err, disk.CheckRemovable(filepath.Join(r.dir, name)))
	}
	return err
}

// rewrite removes the student from a finished report.
func (r *storedReport) rewrite(course *runner.Course, f *eraser) error {
	var names []string // the ways in which -commit may have named the student
	for _, g := range r.results {
		names = append(names, g.Student, format.Plain(g.Student))
	}
	for student := range r.state.Commit {
		if len(record.Matches(r.results, student)) > 0 {
			names = append(names, student)
			delete(r.state.Commit, student)
		}
	}
	mentionsStudent := func(line string) bool {
		// Older reports store lines about late work, which include shell commands.
		line = strings.ReplaceAll(line, `'\''`, "'")
		isAboutCommit := func(name string) bool {
			return strings.HasPrefix(line, name+": ") || strings.Contains(line, "-commit '"+name+"=")
		}
		isNamed := func(upload string) bool { return containsWord([]byte(line), []byte(upload)) }
		return f.isMentionedIn([]byte(line)) || slices.ContainsFunc(names, isAboutCommit) ||
			slices.ContainsFunc(f.discardedIn(r), isNamed)
	}
	r.state.LeftOut = slices.DeleteFunc(r.state.LeftOut, mentionsStudent)
	r.state.Paths = slices.DeleteFunc(r.state.Paths, func(path string) bool {
		isSubmission := r.grade != nil && path == locate.Absolute(r.grade.HandIn)
		return isSubmission && !disk.Exists(path)
	})
	r.state.Changed = slices.DeleteFunc(r.state.Changed, r.hasSlug)
	grades, err := record.ReadGrades(r.dir)
	if err != nil {
		return err
	}
	grades = slices.DeleteFunc(grades, func(g *marks.Grade) bool { return r.hasSlug(g.Slug) })
	lab, err := marks.FindLab(course.Labs, r.state.Lab)
	if err != nil {
		return err
	}
	if graded, err := r.state.GradedLab(course); err == nil { // otherwise labs.go no longer has one of the parts
		lab = graded
	}
	if len(grades) > 0 {
		lab = lab.Of(grades[0])
	}
	pages, err := r.state.Pages(course, lab)
	if err != nil {
		return err
	}
	past, err := grading.ReadPast(course, r.dir)
	if err != nil {
		return err
	}
	past.Was.Unsettled.Extensions = slices.DeleteFunc(past.Was.Unsettled.Extensions, func(e record.Extension) bool {
		return strings.EqualFold(e.Student, r.student) || f.person.Is(people.Person{Name: e.Student})
	})
	f.removeFromDoubts(past.Was)
	forgotten := []people.Person{f.person}
	submission := ""
	for _, g := range r.results {
		submission = record.Key(g)
		forgotten = slices.Concat(forgotten, g.People, g.Roster, []people.Person{{Name: g.Student}})
	}
	for _, p := range append(past.Was.Find(r.student), f.person) {
		forgotten = append(forgotten, past.Was.Forget(p, submission)...)
	}
	for _, g := range r.discarded {
		delete(past.Was.Submissions, record.Key(g))
	}
	for _, p := range forgotten {
		past.Uploads.Forget(p)
	}
	return journal.Run(r.dir, grading.CanRebuild, func(change *journal.Change) error {
		change.Delete(grading.DiffFile)
		for _, g := range r.results {
			for _, folder := range []string{"staff", "students", record.CorrectedFolder, record.BeforeFolder} {
				change.Delete(filepath.Join(folder, g.Slug))
			}
		}
		if err := change.MoveAside(grading.StateFile); err != nil {
			return err
		}
		if err := errors.Join(r.state.Write(), r.removeDecisions(change, past.Was, f.person)); err != nil {
			return err
		}
		_, err := r.state.Rewrite(change, pages, past, grades)
		return err
	})
}

// removeFromDoubts removes each doubt's detail that names one of the student's submissions. The doubt still holds the
// classmate's grade, because it is as open as before.
func (f *eraser) removeFromDoubts(rec *record.Record) {
	for _, s := range rec.Submissions {
		for i, d := range s.Doubts {
			isNamed := func(name string) bool { return containsWord([]byte(d.Detail), []byte(name)) }
			if slices.ContainsFunc(f.submissionNames, isNamed) {
				s.Doubts[i].Detail = ""
			}
		}
	}
}

// removeDecisions removes the student's overrides and corrections. rec no longer lists the student.
func (r *storedReport) removeDecisions(change *journal.Change, rec *record.Record, student people.Person) error {
	overrides, overridesErr := record.ReadOverrides(r.dir)
	corrections, correctionsErr := record.ReadCorrections(r.dir)
	err := errors.Join(overridesErr, correctionsErr, change.MoveAside(record.OverridesFile, record.CorrectionsFile))
	remaining := slices.Concat(rec.Students, rec.Former)
	if err == nil && overrides != nil {
		err = record.WriteOverrides(r.dir, slices.DeleteFunc(overrides, func(o record.Override) bool {
			if o.Key != "" {
				return !slices.ContainsFunc(remaining, func(s *record.Student) bool { return s.Key == o.Key })
			}
			return o.Absent.Is(student) || slices.ContainsFunc(r.results, o.Of)
		}))
	}
	if err == nil && corrections != nil {
		err = record.WriteCorrections(r.dir, slices.DeleteFunc(corrections, func(c record.Correction) bool {
			return slices.ContainsFunc(r.results, func(g *marks.Grade) bool { return c.ID == g.ID })
		}))
	}
	return err
}
