package intake

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/labrpc/source"
)

// A submission may be a whole repository with other labs and old copies. Only the files in the folders of the
// graded lab and of the labs that it builds on are read, and only they count for the limits.

// labFolders returns the folders of a submission that hold files of the labs, with the lab of each. The
// folder of a lab is the uppermost one with its name, and of several the newest. If the first lab has
// none, it is the submission itself, or the only other folder with .go files.
func (t *Tree) labFolders(labs []string) map[string]string {
	dirs := make(map[string]bool)
	for name := range t.files {
		dirs[path.Dir(name)] = true
	}
	all := slices.SortedFunc(maps.Keys(dirs), uppermostFirst)
	if len(labs) > 0 {
		all = withoutSolution(all, labs[0])
	}
	folders := make(map[string]string)
	found := false // the first lab's folder, by its name
	for i, lab := range labs {
		if at := slices.IndexFunc(all, func(dir string) bool { return path.Base(dir) == lab }); at >= 0 {
			same := slices.DeleteFunc(slices.Clone(all), func(dir string) bool {
				return path.Base(dir) != lab || strings.Count(dir, "/") > strings.Count(all[at], "/")
			})
			folders[t.newestFolder(same)] = lab
			found = found || i == 0
		}
	}
	if found || len(labs) == 0 {
		return folders
	}
	others := slices.DeleteFunc(all, func(dir string) bool {
		for folder := range folders {
			if dir == folder || strings.HasPrefix(dir, folder+"/") {
				return true
			}
		}
		return false
	})
	if len(others) == 1 {
		folders[others[0]] = labs[0]
	} else {
		folders["."] = labs[0]
	}
	return folders
}

// load reads the .go files of the labs, and leaves out all others. Without labs it reads all files.
func (t *Tree) load(labs []string, course expected) error {
	if t.course = course; course.skipsCode {
		return nil
	}
	t.chosen = make(map[string]*file)
	t.Labs = t.labFolders(labs)
	t.sortByPackage(labs)
	t.Go = make(map[string][]byte)
	wanted := make(map[*file]bool)
	var names []string
	for _, name := range slices.Sorted(maps.Keys(t.files)) {
		switch {
		case len(labs) == 0 || t.Labs[path.Dir(name)] != "":
			names = append(names, name)
			for f := t.files[name]; f != nil; f = f.older {
				wanted[f] = true
			}
		case len(labs) == 1:
			t.leave(name, "not in the lab's folder")
		default:
			t.leave(name, "not in the folder of any of these labs: "+strings.Join(labs, ", "))
		}
	}
	if len(wanted) > maxGoFiles {
		return refusalf("the lab's folder contains more than %d .go files", maxGoFiles)
	}
	if err := t.fetch(wanted); err != nil {
		return err
	}
	left := maxAllFiles
	for _, name := range names {
		f, err := t.latest(name)
		if err != nil {
			return err
		}
		if isPointer(f.text) && source.IsStudentFile(name) {
			if f.text, err = fromLFS(t.git, f.text, maxFile); err != nil {
				return fmt.Errorf("%s: %w", format.Plain(name), err)
			}
			if left -= len(f.text); left < 0 {
				return refusalf("the .go files in Git LFS are larger than %d MB together", maxAllFiles>>20)
			}
		}
		if len(f.text) > maxFile {
			if !source.IsStudentFile(name) {
				t.leave(name, fmt.Sprintf("larger than %d MB", maxFile>>20))
				continue
			}
			return refusalf("%s is larger than %d MB", format.Plain(name), maxFile>>20)
		}
		t.Go[name] = f.text
		t.chosen[name] = f
	}
	t.loadCourseFiles()
	return nil
}

// fetch reads the texts of files. Their total size is limited to maxAllFiles.
func (t *Tree) fetch(wanted map[*file]bool) error {
	if len(wanted) == 0 {
		return nil
	}
	for f := range maps.Clone(wanted) {
		if f.same != nil {
			wanted[f.same] = true
		}
	}
	left := int64(maxAllFiles)
	keep := func(f *file, from io.Reader) (err error) {
		f.text, err = io.ReadAll(io.LimitReader(from, min(left, maxFile)+1)) // the size in an archive may be wrong
		if left -= int64(len(f.text)); left < 0 {
			return refusalf("the .go files in the lab's folder are larger than %d MB together", maxAllFiles>>20)
		}
		return err
	}
	for _, read := range t.fetches {
		if err := read(wanted, keep); err != nil {
			return err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.files)) {
		for f := t.files[name]; f != nil; f = f.older {
			if !wanted[f] || f.text != nil || f.open == nil {
				continue
			}
			r, err := f.open()
			if err == nil {
				err = errors.Join(keep(f, r), r.Close())
			}
			if err != nil && f.from != "" {
				name = f.from + ": " + name
			}
			if err != nil {
				return fmt.Errorf("%s: %w", format.Plain(name), err)
			}
		}
	}
	for f := range wanted {
		if f.same != nil {
			f.text = f.same.text
		}
	}
	return nil
}
