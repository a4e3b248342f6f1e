package grading

import (
	"errors"
	"slices"
	"syscall"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// Overrides from earlier versions don't record their test's maximum. Only the report's results show it, so it must be
// copied from them before a new grading replaces them.

// readCompletedOverrides reads a report's overrides and adds the missing maximums. changed is true if any were missing.
func readCompletedOverrides(out string) (all []record.Override, changed bool, err error) {
	lacksMax := func(o record.Override) bool { return !o.Everybody && o.Max == 0 && !o.MaxUnknown }
	if all, err = record.ReadOverrides(out); err != nil || !slices.ContainsFunc(all, lacksMax) {
		return all, false, err
	}
	// Any one result will do. Missing and damaged results are no reason to stop, because grading replaces them.
	grades, err := record.ReadGrades(out)
	if len(grades) == 0 && errors.As(err, new(syscall.Errno)) && !disk.Missing(err) {
		return nil, false, err
	}
	for i, o := range all {
		if !lacksMax(o) {
			continue
		}
		if most := maximumOf(o.Test, grades); most > 0 && most >= o.Points {
			all[i].Max = most
		} else {
			all[i].MaxUnknown = true
		}
	}
	return all, true, nil
}

// maximumOf returns a test's maximum in some results, even if the test is left out. It returns 0 if they lack the test.
func maximumOf(test string, grades []*marks.Grade) int {
	for _, g := range grades {
		if score, err := g.ScoreOf(test); err == nil {
			return score.AsRun().Max
		}
	}
	return 0
}

// completeOverrides stores the missing maximums in a report's overrides.
func completeOverrides(change *journal.Change, out string) error {
	all, changed, err := readCompletedOverrides(out)
	if err != nil || !changed {
		return err
	}
	if err := change.MoveAside(record.OverridesFile); err != nil {
		return err
	}
	return record.WriteOverrides(out, all)
}
