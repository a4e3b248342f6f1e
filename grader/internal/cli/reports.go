package cli

import (
	"cmp"
	"fmt"
	"path/filepath"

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
	found := newestReport(func(kept *class.Kept) bool {
		stored, err := class.Open(c, kept.Out)
		if err == nil && test != "" {
			_, err = stored.Lab.Test(test)
		} else if err == nil {
			_, err = stored.Find(student)
		}
		return err == nil
	})
	if found == "" {
		return "", fmt.Errorf("no report with %s is in the folder out: name the folder of the report with -r",
			say.Plain(cmp.Or(test, student)))
	}
	fmt.Println("report:", found)
	return found, nil
}

// newestReport returns the folder of the last grading in reportFolders that fits, or "".
func newestReport(fits func(*class.Kept) bool) string {
	newest := new(class.Kept)
	for _, dir := range reportFolders() {
		if kept, err := class.Read(dir); err == nil && kept.When.After(newest.When) && fits(kept) {
			newest = kept
		}
	}
	return newest.Out
}

// changeReport locks and opens the report in a folder for a command, adds the roster unless it is "", and calls change.
func changeReport(c *trial.Course, out, roster, command string, change func(*class.Stored) error) error {
	unlock, err := class.Lock(out)
	if err != nil {
		return err
	}
	defer unlock()
	stored, err := class.Open(c, out)
	if err == nil && roster != "" {
		err = stored.UseRoster(roster)
	}
	if err != nil {
		return err
	}
	if err := stored.Changeable(command); err != nil {
		return err
	}
	return change(stored)
}
