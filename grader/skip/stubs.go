package skip

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/attempt"
)

// untouched reports whether nobody has filled in a stub of a lab. root is the course's folder.
func untouched(root, lab string) bool {
	work := attempt.Work{Lab: lab, Files: readCode(root, lab), Solutions: readCode(filepath.Join(root, "solutions"), lab)}
	return !work.HasCode(namedByTests(root, lab))
}

// readCode returns a lab's files below root, without tests. If they can't be read, there are no stubs to skip.
func readCode(root, lab string) map[string][]byte {
	files, _ := source.Compiled(filepath.Join(root, lab), nil)
	code := make(map[string][]byte)
	for name, text := range files {
		code[path.Join(lab, name)] = text
	}
	return code
}

// namedByTests returns a function that reports whether the tests of a lab, or of a lab that builds on it, need a
// function or method. They reach it through the lab's package, an interface, or a handler's name in a string.
func namedByTests(root, lab string) func(name string) bool {
	_, pkg, _ := strings.Cut(lab, "-")
	use := regexp.MustCompile(`(?m)\b` + regexp.QuoteMeta(pkg) + `\.(\w+)|(?:^\t+|interface\{ )(\w+)\(|\.(\w+)"`)
	names := map[string]bool{"Kill": true} // the simulator calls it
	labs, _ := course.Labs(root)
	for _, user := range labs {
		if !slices.Contains(course.Find(user).Folders(), lab) {
			continue
		}
		text := readAll(filepath.Join(root, user), "*_test.go", "*test/*.go", "*api/*.go")
		for _, m := range use.FindAllStringSubmatch(string(text), -1) {
			names[m[1]+m[2]+m[3]] = true
		}
	}
	return func(name string) bool { return names[name] }
}

// readAll joins the readable files in a folder that match the patterns.
func readAll(dir string, patterns ...string) (all []byte) {
	folder := os.DirFS(dir)
	for _, pattern := range patterns {
		names, _ := fs.Glob(folder, pattern) // the patterns are valid
		for _, name := range names {
			text, _ := fs.ReadFile(folder, name) // an editor's lock file may be a broken link
			all = append(append(all, text...), '\n')
		}
	}
	return all
}
