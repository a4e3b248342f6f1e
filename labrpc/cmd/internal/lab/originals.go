package lab

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"go/version"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// A Restoration undoes a student's changes to the course's files, in an overlay.
type Restoration struct {
	lab       Lab
	overlay   map[string]string // the command's -overlay; its files are not restored
	originals map[string][]byte // by slash-separated path, as in course.Originals
	restored  map[string][]byte // by the same paths; nil removes a file
	Changes   []string          // a line for each file of the course that differs
}

// CompareWithOriginals compares the files that the lab's tests are compiled from with their originals.
func (l Lab) CompareWithOriginals() (r *Restoration, err error) {
	r = &Restoration{lab: l, restored: make(map[string][]byte)}
	if r.originals, err = readArchive(filepath.Join(l.Root, filepath.FromSlash(course.Originals))); err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			err = nil
		}
		return r, err
	}
	if r.overlay, err = source.ReadOverlay(l.Overlay, l.Root); err != nil {
		return nil, err
	}
	if err := r.restoreVersion(); err != nil {
		return nil, err
	}
	labs := course.Find(l.Name).Folders()
	for _, folder := range slices.Concat(labs, []string{"labgob", "labrpc"}) {
		if err := r.restoreFolder(folder); err != nil {
			return nil, err
		}
	}
	for _, folder := range labs {
		if err := r.addStubs(folder); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// readArchive returns the files in a zip archive.
func readArchive(name string) (map[string][]byte, error) {
	archive, err := zip.OpenReader(name)
	if err != nil {
		return nil, err
	}
	defer archive.Close()
	files := make(map[string][]byte)
	for _, f := range archive.File {
		if files[f.Name], err = fs.ReadFile(archive, f.Name); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// goLine matches the line of go.mod with the version of Go.
var goLine = regexp.MustCompile(`(?m)^[ \t]*go[ \t]+(\d[\w.]*)`)

// restoreVersion restores the version of Go in go.mod, if it has been raised.
func (r *Restoration) restoreVersion() error {
	text, err := os.ReadFile(r.path("go.mod"))
	if err != nil {
		return err
	}
	present, original := goLine.FindSubmatch(text), goLine.FindSubmatch(r.originals["go.mod"])
	if present == nil || original == nil || version.Compare("go"+string(present[1]), "go"+string(original[1])) <= 0 {
		return nil
	}
	r.restored["go.mod"] = goLine.ReplaceAllLiteral(text, original[0])
	r.Changes = append(r.Changes, fmt.Sprintf("go.mod has go %s instead of go %s", present[1], original[1]))
	return nil
}

// restoreFolder restores the course's files below a top-level folder, and removes added files and the student's tests.
func (r *Restoration) restoreFolder(folder string) error {
	if !r.released(folder) {
		return nil // for example, a lab that the student has made up
	}
	err := fs.WalkDir(os.DirFS(r.lab.Root), folder, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || d.IsDir() || r.originals[name] != nil:
			return err
		case strings.HasSuffix(name, "_test.go"):
			r.restored[name] = nil
		case course.IsOriginal(name) && source.IsStudentFile(name) && !course.IsLab(path.Dir(name)):
			r.restored[name] = nil
			r.Changes = append(r.Changes, name+" was added")
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(r.originals)) {
		if !strings.HasPrefix(name, folder+"/") {
			continue
		}
		switch text, err := os.ReadFile(r.path(name)); {
		case errors.Is(err, fs.ErrNotExist):
			r.Changes = append(r.Changes, name+" was removed")
		case err != nil:
			return err
		case !bytes.Equal(withoutReturns(text), withoutReturns(r.originals[name])):
			r.Changes = append(r.Changes, name+" was changed")
		default:
			continue
		}
		r.restored[name] = r.originals[name]
	}
	return nil
}

// released reports whether the originals include files below a top-level folder.
func (r *Restoration) released(folder string) bool {
	for name := range r.originals {
		if strings.HasPrefix(name, folder+"/") {
			return true
		}
	}
	return false
}

// withoutReturns removes the carriage returns that git adds on Windows.
func withoutReturns(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r"), nil) }

// addStubs adds the missing stubs of a lab, as the grader does, unless another file declares one of their names.
func (r *Restoration) addStubs(folder string) error {
	files, err := source.Compiled(r.path(folder), r.overlay)
	if err != nil {
		return err
	}
	var declared []string
	for _, text := range files {
		declared = append(declared, source.Declared(text)...)
	}
	isDeclared := func(name string) bool { return slices.Contains(declared, name) }
	for stored, text := range r.originals {
		base, isStub := strings.CutPrefix(stored, course.OriginalStubs+folder+"/")
		if isStub && files[base] == nil && !slices.ContainsFunc(source.Declared(text), isDeclared) {
			r.restored[folder+"/"+base] = text
		}
	}
	return nil
}

// path returns the absolute path of a file of the course.
func (r *Restoration) path(name string) string {
	return filepath.Join(r.lab.Root, filepath.FromSlash(name))
}

// Write writes the overlay and its files into a folder, and returns the path of the overlay.
func (r *Restoration) Write(dir string) (string, error) {
	replace := make(map[string]string)
	for name, text := range r.restored {
		file := ""
		if text != nil {
			file = filepath.Join(dir, strings.ReplaceAll(name, "/", "+"))
			if err := os.WriteFile(file, text, 0o666); err != nil {
				return "", err
			}
		}
		replace[r.path(name)] = file
	}
	maps.Copy(replace, r.overlay)
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, source.WriteOverlay(replace, overlay)
}

// restoredFile matches the path of a file that [Restoration.Write] has written, at the beginning of a compiler error.
var restoredFile = regexp.MustCompile(`(?m)^.*lab-originals-\d+[/\\]([^:\n]+)`)

// WithOriginalPaths returns the output of the compiler with the paths of the course.
func WithOriginalPaths(out string) string {
	return restoredFile.ReplaceAllStringFunc(out, func(file string) string {
		return strings.ReplaceAll(restoredFile.FindStringSubmatch(file)[1], "+", "/")
	})
}
