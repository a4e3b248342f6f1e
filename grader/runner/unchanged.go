package runner

import (
	"bytes"
	"go/ast"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/attempt"
)

// Unchanged returns the paths of the submitted files that are the same as the stubs, and reports whether all
// submitted files of the lab itself are unchanged. Files without a place for the student's code, such as
// doc.go, do not count as stubs.
func (c *Course) Unchanged(sub *intake.Submission, lab *marks.Lab) (paths []string, all bool, err error) {
	stubFiles, err := c.Stubs(lab)
	for name, path := range sub.Paths {
		if source.MarkedParts(string(stubFiles[name])) != nil && stubs.Untouched(sub.Files[name], stubFiles[name]) {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	own := lab.FilesOf(lab, sub.Files)
	return paths, len(own) > 0 && stubs.AllUntouched(own, stubFiles), err
}

// isForPart reports whether a stub has a place for the code of one of the parts.
func isForPart(stub []byte, parts []marks.Part) bool {
	marked := source.MarkedParts(string(stub))
	return slices.ContainsFunc(parts, func(p marks.Part) bool { return slices.Contains(marked, p.Name) })
}

// unwrittenStubs returns those of a lab's stubs that belong to a graded part, and that the student hasn't replaced.
func unwrittenStubs(sub *intake.Submission, lab *marks.Lab, stubFiles map[string][]byte) map[string][]byte {
	unwritten := make(map[string][]byte)
	for name, stub := range stubFiles {
		text, isSubmitted := sub.Files[name]
		isReplaced := isSubmitted && !stubs.Untouched(text, stub) || slices.Contains(sub.Deleted, name)
		if !isReplaced && isForPart(stub, lab.Parts) {
			unwritten[name] = stub
		}
	}
	return unwritten
}

// Attempts returns how far the student has got with each part of the lab. The result decides how a part is reported,
// but never what it earns.
func (c *Course) Attempts(sub *intake.Submission, lab *marks.Lab) (map[string]attempt.Part, error) {
	stubs, err := c.Stubs(lab)
	if err != nil {
		return nil, err
	}
	solutions, _ := c.Reference(lab) // this copy of the course may lack them
	work := attempt.Work{
		Lab:        lab.Dir,
		Files:      withFolders(sub.Files, lab),
		Stubs:      withFolders(stubs, lab),
		Solutions:  withFolders(solutions, lab),
		Incomplete: marks.RefusedIn(sub.LeftOut) != nil,
	}
	if !work.Incomplete { // otherwise a stub may have replaced the student's code
		for _, name := range sub.StandIns {
			work.Files[withFolder(name, lab)] = stubs[name]
		}
	}
	return work.Parts(), nil
}

// Unwritten returns the parts of the lab that [Course.Attempts] finds untouched.
func (c *Course) Unwritten(sub *intake.Submission, lab *marks.Lab) (parts []string, err error) {
	attempts, err := c.Attempts(sub, lab)
	for _, part := range lab.Parts {
		if attempts[part.Name].State == attempt.Untouched {
			parts = append(parts, part.Name)
		}
	}
	return parts, err
}

// withFolders returns the files of a submission by their paths in the course.
func withFolders(files map[string][]byte, lab *marks.Lab) map[string][]byte {
	byPath := make(map[string][]byte)
	for name, text := range files {
		byPath[withFolder(name, lab)] = text
	}
	return byPath
}

// withFolder returns the path of a submission's file in the course. Only the files of earlier labs have a folder in
// their names.
func withFolder(name string, lab *marks.Lab) string {
	if path.Dir(name) == "." {
		return path.Join(lab.Dir, name)
	}
	return name
}

// PartsOf returns the parts that the "Your code here" comment in f names, or nil if f has no such comment.
func PartsOf(stub *ast.File, f *ast.FuncDecl) []string {
	for _, group := range stub.Comments {
		if f.Body == nil || group.Pos() < f.Body.Pos() || group.Pos() > f.Body.End() {
			continue
		}
		for _, comment := range group.List {
			if parts := source.MarkedParts(comment.Text); parts != nil {
				return parts
			}
		}
	}
	return nil
}

// ChangedTests returns the paths of submitted files with public tests that the student has changed. A file
// from an older release does not count as changed if the course's Git history contains that release.
func (c *Course) ChangedTests(sub *intake.Submission, lab *marks.Lab) (paths []string, err error) {
	for _, owner := range c.LabsOf(lab) {
		tests, err := c.PublicTests(owner)
		if err != nil {
			return nil, err
		}
		for _, test := range tests {
			text, err := os.ReadFile(test)
			if err != nil {
				return nil, err
			}
			for name, submitted := range sub.Excluded {
				dir := path.Base(path.Dir(name))
				inLab := dir == owner.Dir || owner.Dir == lab.Dir && !slices.Contains(lab.On, dir)
				sameFile := inLab && path.Base(name) == filepath.Base(test)
				if sameFile && !intake.SameText(submitted, text) && !c.inHistory(submitted) {
					paths = append(paths, name)
				}
			}
		}
	}
	slices.Sort(paths)
	return paths, nil
}

// inHistory reports whether the course's Git repository contains a file with this text.
func (c *Course) inHistory(text []byte) bool {
	// Git computes the name, because the repository decides which hash function is used.
	hash := exec.Command("git", "-C", c.Root, "hash-object", "--no-filters", "--stdin")
	hash.Stdin = bytes.NewReader(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")))
	name, err := hash.Output()
	return err == nil && exec.Command("git", "-C", c.Root, "cat-file", "-e", strings.TrimSpace(string(name))).Run() == nil
}
