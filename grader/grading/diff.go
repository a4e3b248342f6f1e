package grading

import (
	"cmp"
	"fmt"

	"distlabs/grader/marks"
	"distlabs/grader/report"
)

// ReadDiff compares two reports on the same lab.
func ReadDiff(before, after string) (*report.Diff, error) {
	old, was, err := gradesAndLab(before)
	if err != nil {
		return nil, err
	}
	now, is, err := gradesAndLab(after)
	if err != nil {
		return nil, err
	}
	if was != is && was != "" && is != "" {
		return nil, fmt.Errorf("%s covers %s, but %s covers %s: choose two reports on the same lab",
			before, was, after, is)
	}
	return report.DiffOf(cmp.Or(is, was), old, now), nil
}

// gradesAndLab returns the results in a report, and the name of the lab, or "" if that is not known.
func gradesAndLab(out string) (grades []*marks.Grade, lab string, err error) {
	if grades, err = Grades(out); err != nil {
		return nil, "", err
	}
	if len(grades) > 0 {
		return grades, grades[0].Lab, nil
	}
	if state, err := Read(out); err == nil { // old reports lack the file
		lab = state.Lab
	}
	return nil, lab, nil
}
