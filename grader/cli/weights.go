package cli

import (
	"fmt"
	"os"
	"regexp"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner"
)

// missingWeights returns advice for each test in the labs that neither labs.go nor the settings name. Unless pattern
// is nil, it selects the tests.
func missingWeights(c *runner.Course, pattern *regexp.Regexp, labs ...marks.Lab) (advice []string, err error) {
	hasFile := disk.Exists(c.Path(settings.File))
	if hasFile && c.Settings == nil { // with -no-settings, we don't know which tests the file names
		return nil, nil
	}
	for _, selected := range labs {
		lab, err := marks.FindLab(c.Labs, selected.Dir) // with all its parts and tests
		if err != nil {
			return nil, err
		}
		names, err := c.SuiteNames(lab)
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			_, notInTable := lab.Test(name)
			isListed := notInTable == nil || c.Settings.Lab(lab.Dir).Names(name)
			if !isListed && (pattern == nil || pattern.MatchString(name)) {
				advice = append(advice, settings.WeightAdvice(lab.Dir, name, hasFile))
			}
		}
	}
	return advice, nil
}

// warnAboutWeights prints the advice of [missingWeights].
func warnAboutWeights(c *runner.Course, pattern *regexp.Regexp, labs ...marks.Lab) error {
	advice, err := missingWeights(c, pattern, labs...)
	for _, w := range warning.UnweightedTest.Each(advice) {
		fmt.Fprintln(os.Stderr, w)
	}
	return err
}
