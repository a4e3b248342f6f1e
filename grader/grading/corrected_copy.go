package grading

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
)

// Browsers, mail programs and platforms rename files, so a corrected file needn't have the name of the file that it
// replaces. Two versions declare the same names, though, and would not compile together.

// A corrector makes and checks the corrected copies in a report.
type corrector struct {
	course *runner.Course // see reader
	lab    *marks.Lab
	out    string
}

// copy writes a submission with corrected files into a folder. It records their names, the lines that differ, and
// the hash of the student's own files.
func (c corrector) copy(own intake.Source, files []string, to string, by *record.Correction) error {
	sub, err := c.readOwn(own)
	if err != nil {
		return err
	}
	stubFiles, err := c.course.Stubs(c.lab)
	if err != nil {
		return err
	}
	work := c.withoutOtherLabs(sub)
	all := maps.Clone(work.Files)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if decoded := disk.DecodeAny(text); source.PackageName(text) == "" && source.PackageName(decoded) != "" {
			text = decoded // some editors on Windows save UTF-16
		}
		name := c.nameFor(file, text, work, stubFiles)
		if len(files) > 1 && all[name] != nil && stubFiles[name] != nil && stubs.Untouched(text, stubFiles[name]) {
			continue // it came along with a whole folder, and must not replace the student's work
		}
		if slices.Contains(by.Files, name) {
			return fmt.Errorf("%s and another of the files are both versions of %s; pass only one of them", file, name)
		}
		if all[name] == nil && !c.isInCourse(name) {
			if path.Ext(name) != ".go" {
				return fmt.Errorf("cannot add %s to the submission: its name must end in .go", file)
			}
			if why := source.Excluded(name, text); why != "" {
				return fmt.Errorf("cannot add %s to the submission: %s", file, why)
			}
			by.Added = append(by.Added, name)
			by.Changed = append(by.Changed, name+" is a new file")
		}
		by.Changed = append(by.Changed, record.DescribeChanges(name, all[name], text)...)
		all[name] = text
		by.Files = append(by.Files, name)
	}
	if by.Files == nil {
		return errors.New("all of the files are unchanged stubs, so there is nothing to correct")
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if !slices.Contains(by.Files, name) && isAbsorbed(name, all, by.Files) {
			by.Changed = append(by.Changed, name+" was left out, because the corrected files declare the same names")
			delete(all, name)
		}
	}
	by.Of = work.Digest()
	by.Upload = "none"
	if !own.IsRepository() && sub.UnreadWork.Why == "" {
		by.Upload = own.Checksum()
	}
	placed := make(map[string][]byte)
	for name, text := range all {
		place, err := c.lab.Place(name)
		if err != nil {
			return err
		}
		placed[place] = text
	}
	return disk.WriteAll(to, placed)
}

// isInCourse reports whether the course has a file, which is named as in a submission.
func (c corrector) isInCourse(name string) bool {
	place, err := c.lab.Place(name)
	return err == nil && disk.Exists(c.course.Path(place))
}

// withoutOtherLabs returns a submission's own files, except those that were only taken for this lab's because it had none.
func (c corrector) withoutOtherLabs(sub *intake.Submission) *intake.Submission {
	work := &intake.Submission{Files: make(map[string][]byte), Paths: sub.Paths}
	for _, owner := range c.course.LabsOf(c.lab) {
		files := c.lab.FilesOf(owner, sub.Files)
		isForThisLab := func(text []byte) bool {
			pkg := source.PackageName(text)
			return pkg == owner.Package || !slices.ContainsFunc(c.course.Labs, func(l marks.Lab) bool { return l.Package == pkg })
		}
		if slices.ContainsFunc(slices.Collect(maps.Values(files)), isForThisLab) {
			for base, text := range files {
				work.Files[c.lab.Named(owner, base)] = text
			}
		}
	}
	return work
}

// addedToName matches what programs add to a file's name: the number in "raft (1).go", and the ending of "raft.go.txt".
var addedToName = regexp.MustCompile(`(?i)( ?\(\d+\))*\.go(\..*)?$`)

// nameFor returns the name that a file from the staff gets in the submission.
func (c corrector) nameFor(file string, text []byte, work *intake.Submission, stubs map[string][]byte) string {
	owner := c.lab
	for _, lab := range c.course.LabsOf(c.lab) {
		if lab.Package == source.PackageName(text) {
			owner = lab
			break
		}
		if lab.Dir == filepath.Base(filepath.Dir(file)) {
			owner = lab
		}
	}
	base := filepath.Base(file)
	plain := addedToName.ReplaceAllString(base, ".go")
	own, ownStubs := c.lab.FilesOf(owner, work.Files), c.lab.FilesOf(owner, stubs)
	if own[base] != nil || owner.IsGiven(base) || source.PackageName(text) == "" && path.Ext(base) != ".go" {
		return c.lab.Named(owner, base)
	}
	for _, name := range slices.Sorted(maps.Keys(own)) { // the student's file may be too broken to declare anything
		if name = c.lab.Named(owner, name); addedToName.ReplaceAllString(path.Base(work.Paths[name]), ".go") == plain {
			return name
		}
	}
	if version := closestVersion(text, own); version != "" {
		return c.lab.Named(owner, version)
	}
	if version := closestVersion(text, ownStubs); version != "" && own[version] == nil && ownStubs[plain] == nil {
		return c.lab.Named(owner, version)
	}
	return c.lab.Named(owner, plain)
}

// closestVersion returns the file that has the most declarations in common with a text, provided that these are more than
// half of the file's. Otherwise it returns "".
func closestVersion(text []byte, files map[string][]byte) (closest string) {
	declared := source.Declared(text)
	most := 0
	for _, name := range slices.Sorted(maps.Keys(files)) {
		theirs := source.Declared(files[name])
		if n := countAmong(theirs, declared); n > most && 2*n > len(theirs) {
			closest, most = name, n
		}
	}
	return closest
}

// isAbsorbed reports whether the corrected files declare everything that one of the student's other files does.
func isAbsorbed(name string, all map[string][]byte, corrected []string) bool {
	var declared []string
	for _, other := range corrected {
		if path.Dir(other) == path.Dir(name) && !strings.HasSuffix(other, "_test.go") {
			declared = append(declared, source.Declared(all[other])...)
		}
	}
	own := source.Declared(all[name])
	return len(own) > 0 && countAmong(own, declared) == len(own)
}

// countAmong returns how many of the names are among the others.
func countAmong(names, others []string) (n int) {
	for _, name := range names {
		if slices.Contains(others, name) {
			n++
		}
	}
	return n
}

// readOwn reads a submission that may have mistakes.
func (c corrector) readOwn(src intake.Source) (*intake.Submission, error) {
	sub, err := c.course.Read(src, c.lab)
	if errors.As(err, new(*marks.Rejection)) {
		return sub, nil
	}
	return sub, err
}

// copied returns the corrected copy of a submission in a folder.
func (c corrector) copied(own intake.Source, dir string) (intake.Source, error) {
	if files, err := os.ReadDir(dir); len(files) == 0 {
		return own, errors.Join(fmt.Errorf("the corrected copy for %s cannot be read", format.Plain(own.Student)), err)
	}
	own = c.course.Inspect(own, c.lab) // a repository's time is known only after reading its commit
	return own.WithFiles(dir), nil
}

// checkCopy returns an error if a file in a corrected copy is missing, or is empty although the student's own file isn't.
// Grading that copy would cost the student points.
func (c corrector) checkCopy(own intake.Source, by record.Correction) error {
	sub, err := c.readOwn(own)
	if err != nil {
		return err
	}
	for _, name := range slices.Concat(by.Files, slices.Sorted(maps.Keys(sub.Files))) {
		place, err := c.lab.Place(name)
		if err != nil {
			return err
		}
		file := filepath.Join(c.out, filepath.FromSlash(by.Copy), filepath.FromSlash(place))
		info, err := os.Stat(file)
		isCorrected := slices.Contains(by.Files, name)
		if disk.Missing(err) && isCorrected || err == nil && info.Size() == 0 && (isCorrected || len(sub.Files[name]) > 0) {
			return fmt.Errorf("the corrected copy for %s cannot be read, because %s is empty or missing. Restore it from a "+
				"backup, repeat the correction, or discard it with correct -undo", format.Plain(by.Student), file)
		}
	}
	return nil
}
