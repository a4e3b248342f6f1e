package runner

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"unicode"

	"distlabs/grader/intake"
	"distlabs/grader/internal/fault"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// Read selects the student's files of a lab from what was submitted.
//
// Every .go file in the lab's folder belongs to the student, including files that
// the student added, except tests and files that the course provides. Where a file
// of the stubs is missing, the stub is used, unless another submitted file declares
// one of its names. All other files are left out, each with a reason.
//
// The lab's folder is the uppermost one with the lab's name. If there is none, it is
// the submission itself, or the only folder in it with .go files. A lab without a
// folder of its name is also found by the package lines of its files.
//
// For a lab without tested parts, it selects the first marked part's document instead.
//
// If the error is a *marks.Rejection, the returned submission holds the files that could be read, and the
// rejection's Kind shows whether the student made a mistake. Any other error is a fault of the course or the computer.
func (c *Course) Read(from intake.Source, lab *marks.Lab) (*intake.Submission, error) {
	if from.Unread {
		return &intake.Submission{Student: from.Student}, fault.Errorf("%s", from.Faulty)
	}
	if w, err := c.wanted(lab); err != nil {
		return &intake.Submission{Student: from.Student}, err
	} else if w != nil {
		return from.For(lab.Dirs()).ReadDocument(c.Sandbox, w)
	}
	sub, err := c.read(from, lab)
	if failed := cmp.Or(sub.Commit.Fault(), err); fault.Is(failed) {
		return &intake.Submission{Student: from.Student}, failed
	}
	return sub, err
}

func (c *Course) read(from intake.Source, lab *marks.Lab) (*intake.Submission, error) {
	labs := c.LabsOf(lab)
	stubFiles, err := c.Stubs(lab)
	if err != nil {
		return intake.Of(from.Student, nil), err
	}
	var given []string
	for _, owner := range labs {
		given = append(given, owner.Given...)
	}
	from = from.For(lab.Dirs()).WithStubs(stubFiles, given)
	tree, commit, err := from.Read(c.Sandbox)
	if err == nil {
		err = tree.DropVersions(slices.Collect(maps.Values(stubFiles)))
	}
	if err != nil {
		unreadWork := from.FindUnreadWork(tree, commit, err, nil)
		return &intake.Submission{Student: from.Student, Commit: commit, UnreadWork: unreadWork}, unreadable(err)
	}
	sub := &intake.Submission{
		Student:  from.Student,
		Commit:   commit,
		Warnings: tree.Warnings,
		Harness:  tree.Harness,
		Files:    make(map[string][]byte),
		Paths:    make(map[string]string),
		Excluded: make(map[string][]byte),
	}
	for _, name := range slices.Sorted(maps.Keys(tree.Go)) {
		base, text := path.Base(name), tree.Go[name]
		labDir := tree.Labs[path.Dir(name)]
		owner := labs[slices.IndexFunc(labs, func(l *marks.Lab) bool { return l.Dir == labDir })]
		switch why := source.Excluded(base, text); {
		case owner.IsGiven(base) && source.IsStudentFile(base):
			sub.LeftOut = append(sub.LeftOut, marks.LeftOut{Path: name, Why: "the course provides this file"})
		case why != "":
			sub.LeftOut = append(sub.LeftOut, marks.LeftOut{Path: name, Why: why})
			sub.Excluded[name] = text
		default:
			if isNamesake(owner, text, stubFiles[lab.Named(owner, base)]) {
				base = "own-" + base
			}
			file := buildable(base, sub.Files, func(name string) string { return lab.Named(owner, name) })
			sub.Files[file] = text
			sub.Paths[file] = name
		}
	}
	sub.LeftOut = append(sub.LeftOut, tree.LeftOut...) // a report may list only the first ones
	sub.Warnings = append(sub.Warnings, c.neededChanges(tree, sub, lab)...)
	var missing, mixUps []string
	required := slices.DeleteFunc(slices.Clone(lab.Parts), func(p marks.Part) bool { return p.Bonus })
	allUnwritten := make(map[string][]byte)
	for _, owner := range labs {
		files := lab.FilesOf(owner, sub.Files)
		stubFiles, err := c.StubsOf(owner)
		if err != nil {
			return sub, err
		}
		other := c.otherLabOf(files, owner)
		if other != "" {
			mixUps = append(mixUps, fmt.Sprintf("The submitted files belong to %s.", other))
		}
		isNeeded := owner.Dir == lab.Dir || lab.RunsOnOthers()
		if len(files) == 0 && !isNeeded {
			addStubs(sub, lab, owner, stubFiles)
			continue
		}
		if len(files) == 0 || other != "" {
			missing = append(missing, owner.Dir)
			if other == "" {
				sub.Missing = append(sub.Missing, owner.Dir)
			}
			sub.Warnings = append(sub.Warnings, c.misnamed(owner, slices.Sorted(maps.Keys(stubFiles)), sub.LeftOut)...)
		} else {
			before := len(sub.StandIns)
			addStubs(sub, lab, owner, stubFiles)
			for _, name := range sub.StandIns[before:] {
				warnings := c.misnamed(owner, []string{name}, sub.LeftOut)
				if warnings == nil && isForPart(stubFiles[name], required) {
					warnings = []string{name + " was not submitted"}
					sub.Missing = append(sub.Missing, name)
				}
				sub.Warnings = append(sub.Warnings, warnings...)
			}
		}
		if !isNeeded {
			continue
		}
		var unwritten map[string][]byte
		if owner.Dir == lab.Dir {
			unwritten = unwrittenStubs(sub, lab, stubFiles)
		}
		if other != "" || stubs.AllUntouched(files, stubFiles) {
			unwritten = stubFiles
		}
		for name, stub := range unwritten {
			allUnwritten[lab.Named(owner, name)] = stub
		}
		if stubs.AllUntouched(files, stubFiles) {
			places, late := from.Elsewhere(c.Sandbox, tree, commit, stubFiles)
			sub.Warnings = append(sub.Warnings, workElsewhere(from, owner.Dir, places, late)...)
		}
	}
	sub.UnreadWork = from.FindUnreadWork(tree, commit, nil, allUnwritten)
	for _, name := range sub.UnreadWork.Misplaced() {
		base := path.Base(name)
		hasStub := allUnwritten[base] != nil && sub.Files[base] != nil
		if hasStub && !stubs.AllUntouched(lab.FilesOf(lab, sub.Files), stubFiles) { // the other cases have their warnings already
			sub.Warnings = append(sub.Warnings, fmt.Sprintf("%s was not graded, because it is outside the %s folder", name, lab.Dir))
		}
	}
	from.ReadHistory(c.Sandbox, sub, stubFiles)
	if missing == nil {
		return sub, nil
	}
	text := fmt.Sprintf("no .go file of %s was submitted", lab.Dir)
	if missing[0] != lab.Dir {
		text = fmt.Sprintf("no .go file of %s was submitted, and %s runs on it",
			strings.Join(missing, " and "), lab.Dir)
	}
	lines := append(mixUps, tree.Nested(missing)...)
	return sub, &marks.Rejection{Cause: marks.CauseIngest, Kind: marks.Mistake, Text: text, Lines: lines}
}

// otherLabOf returns the lab whose package all of the files declare, or "" if there is none besides the expected lab.
func (c *Course) otherLabOf(files map[string][]byte, expected *marks.Lab) string {
	packages := make(map[string]bool)
	for _, text := range files {
		packages[source.PackageName(text)] = true
	}
	_, own, _ := strings.Cut(expected.Dir, "-")
	for _, lab := range c.Labs {
		if _, name, _ := strings.Cut(lab.Dir, "-"); len(packages) == 1 && packages[name] && name != own {
			return lab.Dir
		}
	}
	return ""
}

// unreadable returns the rejection of a submission that cannot be read, unless the computer is at fault.
func unreadable(err error) error {
	if fault.Is(err) {
		return err
	}
	rejection := &marks.Rejection{Cause: marks.CauseIngest}
	if intake.IsMistake(err) {
		rejection.Kind = marks.Mistake
		rejection.Text = "the submission was refused: " + err.Error()
	} else {
		rejection.Kind = marks.ForStaff
		rejection.Text = "the submission could not be read: " + err.Error()
	}
	return rejection
}

// workElsewhere returns the warnings about a lab whose files are all stubs. places are other folders
// and branches with changed files, and late are branches that got them after the deadline.
func workElsewhere(from intake.Source, dir string, places, late []string) (warnings []string) {
	if len(late) > 0 {
		const text = "%s contained only unchanged stubs at the deadline. Changes were made later on %s"
		warnings = append(warnings, fmt.Sprintf(text, dir, strings.Join(late, ", ")))
	}
	if len(places) > 0 {
		text := "%s contains only unchanged stubs, but there are modified versions %s. If those are yours, " +
			"submit them in the %[1]s folder"
		if from.IsRepository() {
			text += " on the branch being graded"
		}
		warnings = append(warnings, fmt.Sprintf(text, dir, strings.Join(places, ", ")))
	}
	return warnings
}

// isNamesake reports whether a student's file only happens to have the name of a stub that a later release added. The
// tests need that stub to compile, so the file must not replace it.
func isNamesake(lab *marks.Lab, text, stub []byte) bool {
	if !slices.ContainsFunc(source.MarkedParts(string(stub)), course.Find(lab.Dir).WasAddedLater) {
		return false
	}
	own, stubs := source.Declared(text), source.Declared(stub)
	return len(own) > 0 && !slices.ContainsFunc(own, func(name string) bool { return slices.Contains(stubs, name) })
}

// buildable returns a unique name under which a file can be compiled. It replaces the characters that the go
// command or its error messages do not support.
func buildable(base string, files map[string][]byte, named func(string) string) string {
	stem := strings.Map(func(r rune) rune {
		if r != '_' && r != '.' && !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return '-'
		}
		return r
	}, strings.TrimSuffix(base, ".go"))
	if strings.HasPrefix(stem, "-") {
		stem = "file" + stem
	}
	name := named(stem + ".go")
	for n := 2; files[name] != nil; n++ {
		name = named(fmt.Sprintf("%s-%d.go", stem, n))
	}
	return name
}

// Inspect reads a submission before it is graded, and returns src with its commit time, warnings and digest filled
// in. If there is nothing to grade, it sets Faulty to the reason.
func (c *Course) Inspect(src intake.Source, lab *marks.Lab) intake.Source {
	sub, err := c.Read(src, lab)
	if sub.Commit != nil {
		src = src.AtCommit(*sub.Commit)
	}
	src.Wanted, _ = c.wanted(lab) // Read has reported the error
	src.Warnings = sub.Warnings
	src.UnreadWork = sub.UnreadWork
	src.Missing = sub.Missing
	if sub.Files != nil {
		src.Digest = sub.Digest()
	}
	if rejection := new(marks.Rejection); errors.As(err, &rejection) {
		src.Faulty = strings.Join(append([]string{rejection.Text}, rejection.Lines...), ". ")
	} else if err != nil {
		src.Faulty = err.Error()
	}
	src.Unread = fault.Is(err)
	return src
}

// Submission reads the submission at a path, or returns the reference if the path
// is empty.
func (c *Course) Submission(path string, lab *marks.Lab) (*intake.Submission, error) {
	if path != "" {
		return c.Read(intake.At(path), lab)
	}
	files, err := c.Reference(lab)
	return intake.Of("the reference", files), err
}

// Complete returns a submission that consists of files, which are already selected. It adds stubs for missing
// files, as [Course.Read] does.
func (c *Course) Complete(student string, files map[string][]byte, lab *marks.Lab) (*intake.Submission, error) {
	sub := intake.Of(student, files)
	for _, owner := range c.LabsOf(lab) {
		stubs, err := c.StubsOf(owner)
		if err != nil {
			return nil, err
		}
		addStubs(sub, lab, owner, stubs)
	}
	return sub, nil
}

// addStubs records each stub of owner that was not submitted in sub.StandIns, if the build uses it, or in
// sub.Deleted, if a submitted file declares one of its names.
func addStubs(sub *intake.Submission, lab, owner *marks.Lab, stubs map[string][]byte) {
	files := lab.FilesOf(owner, sub.Files)
	declared := make(map[string]bool)
	for _, text := range files {
		for _, name := range source.Declared(text) {
			declared[name] = true
		}
	}
	for _, file := range slices.Sorted(maps.Keys(stubs)) {
		if files[file] != nil {
			continue
		}
		names := source.Declared(stubs[file])
		switch {
		case slices.ContainsFunc(names, func(name string) bool { return declared[name] }):
			sub.Deleted = append(sub.Deleted, lab.Named(owner, file))
		case len(names) > 0: // a file with only comments need not be submitted
			sub.StandIns = append(sub.StandIns, lab.Named(owner, file))
		}
	}
}
