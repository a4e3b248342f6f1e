// Package precheck finds the code for which the grader would refuse a lab.
//
// Every test process makes this check, so that plain "go test" fails too. The check takes longer than most tests,
// and the command lab starts a process for each test. So lab checks once after compiling, and tells its processes.
package precheck

import (
	"os"
	"path/filepath"

	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
)

// variable is the environment variable that tells a test process that its lab has passed the check.
const variable = "DISTLABS_ACCEPTED"

// Findings returns the lint errors in the lab in dir, and in the labs that it builds on.
func Findings(dir string) (found []lint.Finding) {
	for _, lab := range course.Find(filepath.Base(dir)).Folders() {
		own := StudentFiles(filepath.Join(filepath.Dir(dir), lab))
		found = append(found, lint.Refused(course.Find(lab), own)...)
	}
	return found
}

// Environment returns the environment settings for the test processes of the lab in dir. There are none if the lab has
// errors, so that each test finds and reports them.
func Environment(dir string) []string {
	if Findings(dir) != nil {
		return nil
	}
	return []string{variable + "=" + filepath.Base(dir)}
}

// IsAccepted reports whether the command that started this process has already checked the lab in dir.
func IsAccepted(dir string) bool { return os.Getenv(variable) == filepath.Base(dir) }

// StudentFiles reads the files of a lab that go builds, without tests.
func StudentFiles(dir string) map[string][]byte {
	compiled, _ := source.Compiled(dir, nil) // no files if the lab does not exist
	files := make(map[string][]byte)
	for name, text := range compiled {
		files[filepath.Base(dir)+"/"+name] = text
	}
	return files
}
