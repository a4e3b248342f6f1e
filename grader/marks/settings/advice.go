package settings

import "fmt"

// WeightAdvice tells an instructor how to give points to a new test. If the file doesn't exist yet, it must come from
// grader init, because a file that lists only this test would remove the other labs from the course.
func WeightAdvice(lab, test string, fileExists bool) string {
	step := fmt.Sprintf(`add the line "%s: 1" to the tests for %s in %s`, test, lab, File)
	if !fileExists {
		step = `run "go run ./grader init", then ` + step
	}
	return fmt.Sprintf("%s will not run in the grader because it has no weight: %s", test, step)
}
