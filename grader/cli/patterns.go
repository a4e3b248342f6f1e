package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// checkTestPattern returns an error if -test doesn't match a test in any of the labs, because a mistyped name would
// otherwise look like success. A pattern for the empty name, such as ^$, deliberately selects nothing. It also
// reports the matching tests that won't run because they have no weight.
func checkTestPattern(course *runner.Course, pattern *regexp.Regexp, labs ...marks.Lab) error {
	if pattern == nil || pattern.MatchString("") {
		return warnAboutWeights(course, pattern, labs...)
	}
	for _, lab := range labs {
		for test := range lab.Tests() {
			if pattern.MatchString(test.Name) {
				return warnAboutWeights(course, pattern, labs...)
			}
		}
	}
	advice, err := missingWeights(course, pattern, labs...)
	if err != nil {
		return err
	}
	if advice != nil {
		return errors.New(strings.Join(advice, "\n"))
	}
	return fmt.Errorf("-test '%s' doesn't match any of the selected tests; grader/labs.go lists their names", pattern)
}

// checkMutantPattern returns an error if -mutants doesn't match a mutant or variant in any of the labs.
func checkMutantPattern(pattern *regexp.Regexp, course *runner.Course, labs []marks.Lab) error {
	for _, lab := range labs {
		for _, location := range []recipe.Location{recipe.MutantFiles(&lab), recipe.VariantFiles(&lab)} {
			paths, err := location.Find(course)
			if err != nil {
				return err
			}
			for _, path := range paths {
				if pattern.MatchString(strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))) {
					return nil
				}
			}
		}
	}
	return fmt.Errorf("-mutants '%s' doesn't match any mutant or variant; "+
		"see solutions/LAB/mutants and solutions/LAB/variants for their names", pattern)
}
