// Package forget deletes a student's data from the reports and their databases, even if the student has left the class.
// It also deletes the student's submissions, and the student's rows in rosters and extension lists, because the next
// grading would read them again. It spares a submission that may also be somebody else's.
//
// An interrupted [Run] can be repeated. It names the places that it couldn't find or may not change.
package forget

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/warning"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
)

// Options say whom to forget, and where to look.
type Options struct {
	Student  string // a name or an identifier
	In       string // the folder to search for reports
	Clones   string // a folder of clones that no report may have graded yet
	Overlays string // the folder in which the command overlay keeps copies of submissions
	DB       string // the address of a database server, or ""
	Yes      bool   // delete the data instead of just listing it
}

// An eraser collects the places with a student's data.
type eraser struct {
	Options

	person          people.Person // the student's name and identifiers, merged from the reports and lists
	submissionNames []string      // the names under which the databases store the student's runs
	erasures        []erasure     // in the order of deletion; no two have the same description
	paths           []string      // see plan.Paths
	plan            plan          // as an interrupted command left it

	otherPaths []string // the absolute paths that the reports used before a move or copy
	missing    []string // the places that the reports name, but that don't exist
	unread     []string // why lists that exist couldn't be read; each reason names its file
	spared     []sparedWork
	denied     []error // the permissions that the erasures need, but this account lacks
}

// An erasure deletes the student's data in one place. Reports are erased last, because a repeated command needs them
// to find the other places.
type erasure struct {
	description string
	erase       func(context.Context) error
}

// Run lists the places that store data about the student. With o.Yes, it deletes the data.
func Run(ctx context.Context, course *runner.Course, o Options) error {
	f := &eraser{Options: o}
	if err := f.readPlan(); err != nil {
		return err
	}
	isResumed := disk.Exists(f.plan.file)
	reports, others, err := reportsBelow(ctx, f.In)
	isBeforeFirstGrading := !disk.Exists(f.In) && disk.Exists(f.Clones)
	if err != nil && !isBeforeFirstGrading {
		return err
	}
	for _, r := range reports {
		rec, err := grading.ReadRecord(course, r.dir)
		if err != nil {
			return err
		}
		r.record = cmp.Or(rec, new(record.Record))
	}
	for _, r := range reports {
		r.student = f.nameIn(r, reports)
		if err := f.read(r, reports); err != nil {
			return err
		}
		r.findOrigins(course)
	}
	f.restrictToOwnPaths(reports)
	f.spareDoubtfulWork(ctx, course, reports)
	f.addDatabases(reports)
	f.addLists(reports)
	f.addFetchRecords(reports)
	f.addSubmissions(course, reports)
	if err := f.addUngradedClones(reports); err != nil {
		return err
	}
	f.addCopies(reports, others)
	f.addFoldersWithoutGrades(reports)
	f.addPlanned()
	f.addDrafts(reports, others)
	for _, r := range reports {
		if r.hasStudent() && !r.isDraft() {
			f.require(r.checkWritable())
			f.add(r.description(), func(ctx context.Context) error { return r.erase(ctx, course, f) })
		}
	}
	if len(f.erasures) == 0 && !isResumed {
		f.printUnreached()
		f.printUnmatched(reports)
		return f.notFoundIn(reports)
	}
	if f.Yes {
		if err := f.permissionError(); err != nil {
			return err
		}
		if err := f.writePlan(reports); err != nil {
			return err
		}
	}
	for _, e := range f.erasures {
		fmt.Println(e.description)
		if f.Yes {
			if err := e.erase(ctx); err != nil {
				return fmt.Errorf("%s: %w; the remaining data was not deleted, so rerun the command", e.description, err)
			}
		}
	}
	if !f.Yes {
		f.printUnreached()
		f.printUnmatched(reports)
		if err := f.permissionError(); err != nil {
			fmt.Println(warning.CannotForget.Textf("%v", err))
		}
		fmt.Println("nothing has been deleted yet: rerun the command with -yes")
		return nil
	}
	if err := removeLeftovers(reports, others); err != nil {
		return err
	}
	if err := disk.RemoveSynced(f.plan.file); err != nil {
		return err
	}
	fmt.Println("deleted")
	for _, file := range f.remainingFiles(reports) {
		fmt.Println("this file still mentions the student:", file)
	}
	f.printUnreached()
	f.printUnmatched(reports)
	return nil
}

// add appends an erasure, unless one with the same description exists.
func (f *eraser) add(what string, erase func(context.Context) error) {
	if !slices.ContainsFunc(f.erasures, func(e erasure) bool { return e.description == what }) {
		f.erasures = append(f.erasures, erasure{what, erase})
	}
}

// require notes the result of checking an erasure's permissions.
func (f *eraser) require(err error) {
	if err != nil && !slices.ContainsFunc(f.denied, func(other error) bool { return other.Error() == err.Error() }) {
		f.denied = append(f.denied, err)
	}
}

// permissionError returns an error if the command could delete only some of the data.
func (f *eraser) permissionError() error {
	if f.denied == nil {
		return nil
	}
	return fmt.Errorf("this account can't delete all of the student's data:\n%w\nNothing was deleted. Ask the files' "+
		"owner to run this command, or to share the files with chmod -R g+w", errors.Join(f.denied...))
}

// addDatabases adds an erasure for each database of the reports.
func (f *eraser) addDatabases(reports []*storedReport) {
	for _, r := range reports {
		addresses := []string{filepath.Join(r.dir, "grader.db")}
		if r.isDraft() {
			addresses = []string{filepath.Join(r.dir, "..", "grader.db")}
		}
		if r.state != nil {
			addresses = append(addresses, locate.Short(string(r.state.DB)))
		}
		if store.IsServer(f.DB) {
			addresses = append(addresses, f.DB)
		}
		for _, address := range addresses {
			if r.results == nil || !store.IsServer(address) && !disk.Exists(address) {
				continue
			}
			if !store.IsServer(address) {
				f.require(disk.CheckWritable(address, filepath.Dir(address)))
			}
			what := store.Public(address) + ": this student's runs, and any runs that are no longer needed"
			f.add(what, func(ctx context.Context) error {
				db, err := store.Open(ctx, address, store.Work)
				if err != nil {
					return err
				}
				_, err = db.Erase(ctx, f.submissionNames...)
				return errors.Join(err, db.Close())
			})
		}
	}
}

// notFoundIn returns the error for a student about whom nothing is stored. For a part of a name, it lists the matching
// students.
func (f *eraser) notFoundIn(reports []*storedReport) error {
	var teams []people.Team
	for _, r := range reports {
		teams = append(teams, record.Teams(r.record.Students)...)
	}
	err := fmt.Errorf("cannot find %s in the reports under %s or in the student lists they refer to",
		format.Plain(f.Student), f.In)
	return errors.Join(err, people.CheckPartialName(f.Student, teams))
}
