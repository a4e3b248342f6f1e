package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"go/format"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"distlabs/labrpc/course"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/source"
)

// The files in the folder of a lab that saveTest writes.
const (
	schedulesFolder = "schedules"
	schedulesTest   = "schedules_test.go"
)

// saveTest saves a schedule and adds a test that runs it: "lost vote" becomes the file
// schedules/lost-vote.json and the test TestOwnLostVote4A. It returns the name of the test.
func saveTest(dir, name string, s simtest.Schedule) (test string, err error) {
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return "", errors.New("the test name must contain letters or digits")
	}
	file := schedulesFolder + "/" + strings.ToLower(strings.Join(words, "-")) + ".json"
	test = "TestOwn"
	for _, w := range words {
		first, rest := []rune(w)[0], []rune(w)[1:]
		test += string(unicode.ToUpper(first)) + string(rest)
	}
	original, _, _ := strings.Cut(s.Test, "/") // a subtest has no function
	test += course.PartOf(filepath.Base(dir), original)
	if _, err := os.Stat(filepath.Join(dir, file)); err == nil {
		return "", fmt.Errorf("%s already exists; choose another name", file)
	}
	code, err := withTest(filepath.Join(dir, schedulesTest), dir, test, file, original)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(filepath.Join(dir, schedulesFolder), 0o777); err != nil {
		return "", fmt.Errorf("cannot save the schedule: %w", err)
	}
	if err := s.Write(filepath.Join(dir, file)); err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(dir, schedulesTest), code, 0o666); err != nil {
		return "", fmt.Errorf("cannot save the test: %w", err)
	}
	return test, nil
}

// withTest returns the contents of the file of tests with one more test.
func withTest(path, dir, test, file, original string) ([]byte, error) {
	code, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		pkg, err := testPackage(dir)
		if err != nil {
			return nil, err
		}
		code = fmt.Appendf(nil, "package %s\n\nimport (\n\t\"testing\"\n\n\t\"distlabs/labrpc/simtest\"\n)\n", pkg)
	} else if err != nil {
		return nil, fmt.Errorf("cannot save the test: %w", err)
	}
	if bytes.Contains(code, []byte("func "+test+"(")) {
		return nil, fmt.Errorf("%s already has a test called %s; choose another name", schedulesTest, test)
	}
	code = fmt.Appendf(code, "\nfunc %s(t *testing.T) { simtest.Follow(t, %q, %s) }\n", test, file, original)
	formatted, err := format.Source(code)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", schedulesTest, err)
	}
	return formatted, nil
}

// testPackage returns the name of the package of the tests in a folder.
func testPackage(dir string) (string, error) {
	tests, err := fs.Glob(os.DirFS(dir), "*_test.go")
	if err != nil || len(tests) == 0 {
		return "", fmt.Errorf("%s has no tests", dir)
	}
	name := ""
	for _, file := range tests {
		text, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil {
			return "", fmt.Errorf("cannot save the test: %w", err)
		}
		if name = cmp.Or(source.PackageName(text), name); strings.HasSuffix(name, "_test") {
			return name, nil
		}
	}
	if name == "" {
		return "", fmt.Errorf("the test files in %s have no package clause", dir)
	}
	return name, nil
}
