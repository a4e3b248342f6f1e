package runner

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/sandbox"
	"distlabs/grader/skip"
	"distlabs/labrpc/course"
)

// A Course represents the folder that holds the course's Go module and its labs.
//
// A lab can build on others, as the key-value service builds on Raft. Its submission then contains files of
// several labs. A file of the lab itself is named like server.go, and a file of another lab like
// lab4-raft/raft.go.
type Course struct {
	Root string // the absolute path of the folder
	Labs []marks.Lab

	Settings *settings.Course // the instructor's settings, or nil; they are not applied to Labs

	Main    string          // the import path of the package whose Main every suite calls in TestMain
	Harness string          // the version that reports show, or ""
	Sandbox sandbox.Sandbox // for building and running submissions; nil for none

	toolchain toolchain // set by Confine
}

// Path returns the absolute path of a file of the course.
func (c *Course) Path(rel string) string { return filepath.Join(c.Root, filepath.FromSlash(rel)) }

// Shorten removes the course's folder from a text, so that reports do not show
// paths of the grader's computer.
func (c *Course) Shorten(text string) string {
	return strings.ReplaceAll(text, c.Root+string(filepath.Separator), "")
}

// LabsOf returns the lab and the labs that it builds on.
func (c *Course) LabsOf(lab *marks.Lab) []*marks.Lab {
	all := []*marks.Lab{lab}
	for _, name := range lab.On {
		on, err := marks.FindLab(c.Labs, name)
		if err != nil {
			panic(fmt.Sprintf("table of labs: %s builds on an unknown lab: %v", lab.Dir, err))
		}
		all = append(all, on)
	}
	return all
}

// Stubs returns the stubs of a lab and of the labs that it builds on.
func (c *Course) Stubs(lab *marks.Lab) (map[string][]byte, error) { return c.allFiles(lab, c.StubsOf) }

// Reference returns the reference solution of a lab and of the labs that it builds on.
func (c *Course) Reference(lab *marks.Lab) (map[string][]byte, error) {
	return c.allFiles(lab, func(owner *marks.Lab) (map[string][]byte, error) {
		return goFiles(c.Path(owner.Solution()))
	})
}

// StubsOf returns the stubs of one lab.
func (c *Course) StubsOf(lab *marks.Lab) (map[string][]byte, error) {
	files, err := goFiles(c.Path(lab.Dir))
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return lab.IsGiven(name) })
	return files, err
}

// allFiles returns the files of a lab and of the labs that it builds on.
func (c *Course) allFiles(
	lab *marks.Lab, filesOf func(*marks.Lab) (map[string][]byte, error),
) (map[string][]byte, error) {
	all := make(map[string][]byte)
	for _, owner := range c.LabsOf(lab) {
		files, err := filesOf(owner)
		if err != nil {
			return nil, fmt.Errorf("read the files of %s: %w", owner.Dir, err)
		}
		for name, text := range files {
			all[lab.Named(owner, name)] = text
		}
	}
	return all, nil
}

// OnReference returns a copy of sub in which reference solutions replace the student's files of the labs that
// lab builds on.
func (c *Course) OnReference(sub *intake.Submission, lab *marks.Lab) (*intake.Submission, error) {
	ofOther := func(name string) bool { return strings.Contains(name, "/") }
	files, err := c.Reference(lab)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return !ofOther(name) })
	on := *sub
	on.Files = files
	on.Paths = make(map[string]string)
	for name, text := range sub.Files {
		if !ofOther(name) {
			on.Files[name] = text
			on.Paths[name] = sub.Paths[name]
		}
	}
	on.StandIns = slices.DeleteFunc(slices.Clone(sub.StandIns), ofOther)
	on.Deleted = slices.DeleteFunc(slices.Clone(sub.Deleted), ofOther)
	return &on, nil
}

// PublicTests returns the absolute paths of the files with the lab's public tests, without
// [marks.OwnTests] and the further tests, which earn no points.
func (c *Course) PublicTests(lab *marks.Lab) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(c.Path(lab.Dir), "*_test.go"))
	return slices.DeleteFunc(files, func(file string) bool {
		return slices.Contains([]string{skip.File, marks.OwnTests, course.FurtherTests}, filepath.Base(file))
	}), err
}

// goFiles reads the .go files in a folder. It ignores subfolders.
func goFiles(dir string) (map[string][]byte, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	files := make(map[string][]byte)
	for _, e := range entries {
		if !e.Type().IsRegular() || filepath.Ext(e.Name()) != ".go" {
			continue
		}
		if files[e.Name()], err = os.ReadFile(filepath.Join(dir, e.Name())); err != nil {
			return nil, err
		}
	}
	return files, nil
}
