package runner

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
)

// Vet checks the source code of a submission for errors that neither the compiler nor a run would find, such
// as forbidden imports. It returns warnings, or a *marks.Rejection with all errors.
//
// A file that cannot be parsed is an error too. The compiler might accept it, and
// then code with unknown imports would run.
func (c *Course) Vet(ctx context.Context, sub *intake.Submission, lab *marks.Lab) (warnings []string, err error) {
	if lines := c.wrongPackages(sub, lab); lines != nil {
		return nil, &marks.Rejection{Cause: marks.CauseCompile, Text: doesNotCompile, Lines: lines}
	}
	var jobs []lintJob
	for _, owner := range c.LabsOf(lab) {
		files := make(map[string][]byte)
		for base, text := range lab.FilesOf(owner, sub.Files) {
			files[sub.Paths[lab.Named(owner, base)]] = text
		}
		// A lab that is graded on the reference may still import the labs that it builds on.
		rules := course.Find(owner.Dir)
		inTable := owner
		if whole, err := marks.FindLab(c.Labs, owner.Dir); err == nil {
			inTable = whole
		}
		rules.On, rules.Imports = inTable.On, inTable.Imports
		jobs = append(jobs, lintJob{rules, files})
	}
	findings, err := lintAll(ctx, jobs)
	if err != nil {
		return nil, fmt.Errorf("lint %s: %w", sub.Student, err)
	}
	var violations, unreadable []string
	for _, f := range findings {
		line := f.Refusal()
		switch {
		case f.Rule == lint.Syntax:
			unreadable = append(unreadable, line)
		case f.Warning:
			warnings = append(warnings, line)
		default:
			violations = append(violations, line)
		}
	}
	switch {
	case violations != nil:
		text := lint.Refusal + "; it was not run"
		return warnings, &marks.Rejection{Cause: marks.CauseLint, Text: text, Lines: violations}
	case unreadable != nil:
		return warnings, &marks.Rejection{Cause: marks.CauseCompile, Text: doesNotCompile, Lines: unreadable}
	}
	return warnings, nil
}

// wrongPackages returns an error line for each file that declares a different package than its lab.
func (c *Course) wrongPackages(sub *intake.Submission, lab *marks.Lab) (lines []string) {
	for _, owner := range c.LabsOf(lab) {
		files := lab.FilesOf(owner, sub.Files)
		for _, base := range slices.Sorted(maps.Keys(files)) {
			if name := source.PackageName(files[base]); name != "" && name != owner.Package {
				const text = "%s:1: the file begins with package %s; the files of this lab begin with package %s"
				path := sub.Paths[lab.Named(owner, base)]
				lines = append(lines, fmt.Sprintf(text, path, name, owner.Package))
			}
		}
	}
	return lines
}

// VetParts is like Vet, but first tries to grade the submission without the files that have
// errors; see [Course.Rest]. The warnings then include the errors.
func (c *Course) VetParts(ctx context.Context, sub *intake.Submission, lab *marks.Lab) (warnings []string, err error) {
	warnings, err = c.Vet(ctx, sub, lab)
	if rejection := new(marks.Rejection); errors.As(err, &rejection) {
		more, restErr := c.Rest(ctx, sub, lab, rejection)
		if restErr == nil {
			return more, nil
		}
		return warnings, restErr
	}
	return warnings, err
}

// Rest removes the files that rejection names from sub, so that the parts that do not need them keep their
// points. It compiles the remaining files with stubs in place of the removed ones, and also removes the files
// that then have errors.
//
// Rest returns the errors and the warnings as warnings. It omits errors that appear only with the stubs,
// because the student's program does not have them. If no file of the lab itself would remain, Rest leaves
// sub unchanged and returns rejection.
func (c *Course) Rest(
	ctx context.Context, sub *intake.Submission, lab *marks.Lab, rejection *marks.Rejection,
) (warnings []string, err error) {
	rest, found := sub, rejection
	var needs []string // the files with errors of their own, if their absence may have caused the rejection
	for {
		less, err := c.without(rest, lab, found, needs)
		if err != nil {
			return nil, err
		}
		if len(less.Files) == len(rest.Files) || len(lab.FilesOf(lab, less.Files)) == 0 {
			return nil, rejection
		}
		rest = less
		if needs == nil {
			warnings = append(warnings, found.Lines...)
		}
		more, err := c.Vet(ctx, rest, lab)
		needs = nil
		if err == nil {
			err = c.compiles(ctx, rest, lab)
			for _, r := range marks.RefusedIn(rest.LeftOut) {
				if r.Needs == "" {
					needs = append(needs, filepath.Base(r.Path))
				}
			}
		}
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		if err == nil {
			*sub = *rest
			return append(warnings, more...), nil
		}
		found = new(marks.Rejection)
		if !errors.As(err, &found) {
			return nil, err // the remaining files may still earn points
		}
	}
}

// without returns a submission without the files that a rejection names. It keeps files of another lab that do
// not compile, because the tests also run on the reference of that lab. needs lists the files, removed
// earlier, whose absence may have caused the rejection.
func (c *Course) without(
	sub *intake.Submission, lab *marks.Lab, rejection *marks.Rejection, needs []string,
) (*intake.Submission, error) {
	rest := *sub
	rest.Files = maps.Clone(sub.Files)
	rest.Paths = maps.Clone(sub.Paths)
	rest.LeftOut = slices.Clone(sub.LeftOut)
	rest.StandIns, rest.Deleted = nil, nil
	for _, name := range slices.Sorted(maps.Keys(sub.Files)) {
		path := sub.Paths[name]
		ofOtherLab := strings.Contains(name, "/")
		if path == "" || ofOtherLab && rejection.Cause == marks.CauseCompile {
			continue
		}
		if slices.ContainsFunc(rejection.Lines, func(line string) bool { return strings.HasPrefix(line, path+":") }) {
			delete(rest.Files, name)
			delete(rest.Paths, name)
			refusal := marks.Refused{Path: path, Cause: rejection.Cause, Needs: strings.Join(needs, " and ")}
			rest.LeftOut = append(rest.LeftOut, refusal.LeftOut())
		}
	}
	for _, owner := range c.LabsOf(lab) {
		stubs, err := c.StubsOf(owner)
		if err != nil {
			return nil, err
		}
		addStubs(&rest, lab, owner, stubs)
	}
	return &rest, nil
}

// compiles returns an error if the hidden suite does not compile with a submission.
func (c *Course) compiles(ctx context.Context, sub *intake.Submission, lab *marks.Lab) error {
	if whole, err := marks.FindLab(c.Labs, lab.Dir); err == nil {
		lab = whole // a submission that is graded on the reference also contains files of other labs
	}
	dir, err := os.MkdirTemp("", "grader-vet-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	suite, err := c.Build(lab, sub, lab.Hidden(), dir)
	if err == nil {
		_, err = suite.Binary(ctx, false)
	}
	return err
}
