package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"distlabs/labrpc/course"
	"distlabs/labrpc/files"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/source"
)

// The files in the folder of a lab that saveTest writes.
const (
	schedulesFolder = "schedules"
	schedulesTest   = "schedules_test.go"
	// A folder's tests can be in two packages. This file is for the package that schedulesTest isn't in.
	moreSchedulesTest = "more_schedules_test.go"
)

// saveTest saves a schedule and adds a test that runs it: "lost vote" becomes the file
// schedules/lost-vote.json and the test TestOwnLostVote4A. It returns the names of the test and of its file.
// If the folder's tests would no longer compile, it changes nothing.
func saveTest(dir, name string, s simtest.Schedule) (test, testFile string, err error) {
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return "", "", errors.New("the test name must contain letters or digits")
	}
	file := schedulesFolder + "/" + strings.ToLower(strings.Join(words, "-")) + ".json"
	test = "TestOwn"
	for _, w := range words {
		first, rest := []rune(w)[0], []rune(w)[1:]
		test += string(unicode.ToUpper(first)) + string(rest)
	}
	original, _, _ := strings.Cut(s.Test, "/") // a subtest has no function
	test += course.PartOf(filepath.Base(dir), original)
	if files.Exists(filepath.Join(dir, file)) {
		return "", "", fmt.Errorf("%s already exists; choose another name", file)
	}
	testFile, code, err := placeFor(dir, test, original)
	if err != nil {
		return "", "", err
	}
	code = fmt.Appendf(code, "\nfunc %s(t *testing.T) { simtest.Follow(t, %q, %s) }\n", test, file, original)
	if code, err = withImports(code, "testing", "distlabs/labrpc/simtest"); err != nil {
		return "", "", fmt.Errorf("%s: %w", testFile, err)
	}
	if err := os.MkdirAll(filepath.Join(dir, schedulesFolder), 0o777); err != nil {
		return "", "", fmt.Errorf("cannot save the schedule: %w", err)
	}
	if err := s.Write(filepath.Join(dir, file)); err != nil {
		return "", "", err
	}
	if err := files.Replace(filepath.Join(dir, testFile), code, 0o666); err != nil {
		return "", "", fmt.Errorf("cannot save the test: %w", err)
	}
	return test, testFile, nil
}

// placeFor returns the name and contents of the file for a new test that calls the original test. The file may not
// exist yet.
func placeFor(dir, test, original string) (name string, code []byte, err error) {
	names, _ := fs.Glob(os.DirFS(dir), "[^._]*.go") // the pattern is valid; go ignores the other files
	texts := make(map[string][]byte)
	pkg := "" // of the original test
	for _, name := range names {
		if texts[name], err = files.Read(filepath.Join(dir, name)); err != nil {
			return "", nil, fmt.Errorf("cannot save the test: %w", err)
		}
		declared := source.Declared(texts[name])
		if slices.Contains(declared, test) {
			return "", nil, fmt.Errorf("%s already has a test called %s; choose another name", name, test)
		}
		if slices.Contains(declared, original) {
			pkg = source.PackageName(texts[name])
		}
	}
	if pkg == "" {
		return "", nil, fmt.Errorf("cannot save the test: it would call %s, which isn't in %s",
			original, filepath.Base(dir))
	}
	for _, name := range []string{schedulesTest, moreSchedulesTest} {
		switch code, exists := texts[name]; {
		case !exists:
			return name, []byte("package " + pkg + "\n"), nil
		case source.PackageName(code) == pkg:
			return name, code, nil
		}
	}
	return "", nil, fmt.Errorf("cannot save the test: %s must begin with package %s", moreSchedulesTest, pkg)
}

// withImports adds the imports that a file lacks, and formats it. An editor removes them if a student deletes the
// file's last test.
func withImports(code []byte, paths ...string) ([]byte, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", code, parser.ImportsOnly)
	if err != nil {
		return nil, err
	}
	var missing []string
	for _, path := range paths {
		quoted := `"` + path + `"`
		importsIt := func(i *ast.ImportSpec) bool { return i.Name == nil && i.Path.Value == quoted }
		if !slices.ContainsFunc(file.Imports, importsIt) {
			missing = append(missing, quoted)
		}
	}
	if len(missing) > 0 {
		block := "\n\nimport (\n" + strings.Join(missing, "\n\n") + "\n)"
		code = slices.Insert(code, fset.Position(file.Name.End()).Offset, []byte(block)...)
	}
	return format.Source(code)
}
