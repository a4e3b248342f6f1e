package cli

import (
	"cmp"
	"fmt"
	"path/filepath"
	"time"

	"distlabs/grader/class"
	"distlabs/grader/say"
	"distlabs/grader/trial"
)

// reportFolders returns the paths at which commands look for reports.
func reportFolders() []string {
	inside, _ := filepath.Glob(filepath.Join("out", "*")) // the pattern is valid
	return append(inside, "out")
}

// findReport returns named, unless it is "". Otherwise it returns the folder of the newest report that contains the
// test, or the student if test is "". It searches the folder out and the folders directly in it.
func findReport(c *trial.Course, named, test, student string) (string, error) {
	if named != "" {
		return named, nil
	}
	found := ""
	var newest time.Time
	for _, dir := range reportFolders() {
		stored, err := class.Open(c, dir)
		if err != nil || !stored.When.After(newest) {
			continue
		}
		if test != "" {
			_, err = stored.Lab.Test(test)
		} else {
			_, err = stored.Find(student)
		}
		if err == nil {
			found = dir
			newest = stored.When
		}
	}
	if found == "" {
		return "", fmt.Errorf("no report with %s is in the folder out: name the folder of the report with -r",
			say.Plain(cmp.Or(test, student)))
	}
	fmt.Println("report:", found)
	return found, nil
}
