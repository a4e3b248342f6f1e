package runner

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/skip"
	"distlabs/labrpc/source"
)

// An Overlay is a file for the -overlay flag of go build. It replaces the stubs of a
// lab, and of the labs that it builds on, by other files. Submissions, the reference
// and the mutants are all built with an overlay.
type Overlay struct {
	File string // the path of the JSON file

	dir     string            // holds the replacement files
	paths   map[string]string // the path of a file in the submission, by its name in dir
	replace map[string]string // the content of File
}

// Overlay writes files, and an overlay that uses them, into dir, which must be an absolute path and is
// created if necessary. The overlay hides the stubs named in deleted. paths maps the name of a file to the
// path that compiler errors show; a file that is not in paths appears under its name.
//
// The overlay also adds the lab's public tests to its hidden suite.
func (c *Course) Overlay(
	lab *marks.Lab, files map[string][]byte, deleted []string, paths map[string]string, dir string,
) (*Overlay, error) {
	o := &Overlay{File: filepath.Join(dir, "overlay.json"), dir: dir, paths: paths, replace: make(map[string]string)}
	put := func(name, by string) error {
		place, err := lab.Place(name)
		o.replace[c.Path(place)] = by
		return err
	}
	err := os.MkdirAll(dir, 0o755)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		at := filepath.Join(dir, filepath.FromSlash(name))
		if err == nil {
			err = put(name, at)
		}
		if err == nil {
			err = errors.Join(os.MkdirAll(filepath.Dir(at), 0o755), os.WriteFile(at, files[name], 0o644))
		}
	}
	for _, name := range deleted {
		err = errors.Join(err, put(name, ""))
	}
	if err = errors.Join(err, c.addPublic(lab, o.replace)); err == nil {
		err = o.write()
	}
	if err != nil {
		return nil, fmt.Errorf("overlay of %s: %w", lab.Dir, err)
	}
	return o, nil
}

// addPublic adds the lab's public tests to the package of its hidden suite, and removes the files
// that skip tests. A file of the suite can replace a public one of the same name, if it declares
// everything that this one declares, except tests without points.
func (c *Course) addPublic(lab *marks.Lab, replace map[string]string) error {
	public, err := c.PublicTests(lab)
	if err != nil {
		return err
	}
	for _, file := range public {
		hidden := filepath.Join(c.Path(lab.Hidden()), filepath.Base(file))
		if !disk.Exists(hidden) {
			replace[hidden] = file
		} else if err := c.replaces(lab, hidden, file); err != nil {
			return err
		}
	}
	for _, dir := range append(lab.Dirs(), lab.Hidden()) {
		if file := filepath.Join(c.Path(dir), skip.File); disk.Exists(file) {
			replace[file] = ""
		}
	}
	return nil
}

// replaces returns an error if a hidden file lacks a declaration of the public file of the same name.
func (c *Course) replaces(lab *marks.Lab, hidden, public string) error {
	theirs, err := os.ReadFile(public)
	if err != nil {
		return err
	}
	ours, err := os.ReadFile(hidden)
	if err != nil {
		return err
	}
	declared := source.Declared(ours)
	missing := slices.DeleteFunc(source.Declared(theirs), func(name string) bool {
		_, err := lab.Test(name)
		testWithoutPoints := strings.HasPrefix(name, "Test") && err != nil
		return testWithoutPoints || slices.Contains(declared, name)
	})
	if len(missing) == 0 {
		return nil
	}
	return fmt.Errorf("%s has the same name as the public test file %s and would replace it, "+
		"but does not declare %s. Rename the hidden file",
		c.Shorten(hidden), c.Shorten(public), strings.Join(missing, ", "))
}

// rewritten writes an overlay in which changed texts replace some of the student's files, and returns the path of its
// file.
func (o *Overlay) rewritten(changed map[string][]byte) (string, error) {
	dir := filepath.Join(o.dir, "_rewritten")
	replace := maps.Clone(o.replace)
	for place, original := range o.replace {
		if name, err := filepath.Rel(o.dir, original); err == nil && changed[filepath.ToSlash(name)] != nil {
			replace[place] = filepath.Join(dir, name)
		}
	}
	file := dir + ".json"
	return file, errors.Join(disk.WriteAll(dir, changed), source.WriteOverlay(replace, file))
}

// add adds a file that the grader generates to the overlay.
func (o *Overlay) add(place, name, text string) error {
	at := filepath.Join(o.dir, name)
	o.replace[place] = at
	return errors.Join(os.WriteFile(at, []byte(text), 0o644), o.write())
}

func (o *Overlay) write() error {
	text, err := json.MarshalIndent(map[string]any{"Replace": o.replace}, "", "\t")
	if err != nil {
		return err
	}
	return os.WriteFile(o.File, append(text, '\n'), 0o644)
}

// withStudentPath replaces the path at the beginning of a compiler error by the path in the submission. The
// line may be indented, because it continues an error. The go command prints a path relative to its working
// directory if that is shorter.
func (o *Overlay) withStudentPath(line, workingDir string) string {
	if rest, indented := strings.CutPrefix(line, "\t"); indented {
		return "\t" + o.withStudentPath(rest, workingDir)
	}
	prefixes := []string{o.dir + string(filepath.Separator)}
	if rel, err := filepath.Rel(workingDir, o.dir); err == nil {
		prefixes = append(prefixes, rel+string(filepath.Separator))
	}
	for _, prefix := range prefixes {
		if rest, ok := strings.CutPrefix(line, prefix); ok {
			name, after, _ := strings.Cut(filepath.ToSlash(rest), ":")
			if path := o.paths[name]; path != "" {
				name = path
			}
			return name + ":" + after
		}
	}
	return line
}
