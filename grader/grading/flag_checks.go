package grading

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake/class"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
)

// settleColumn checks that -column names an assignment. Without the flag, the report keeps its earlier column.
func (gr *Grading) settleColumn() error {
	if gr.Column == "" {
		if state, err := read(gr.Out); err == nil && gr.IsSameAssignment(state) && gr.previous.succession != newTerm {
			gr.Column = state.Column
		}
		return nil
	}
	list := gr.roster.List()
	if heading, _ := list.AssignmentNamed(gr.Column); heading != "" || gr.Regrades != "" {
		return nil
	}
	if list.Assignments() == nil {
		return errors.New("-column needs a Canvas gradebook with at least one assignment as the -roster")
	}
	return fmt.Errorf("-column %q must name exactly one of the gradebook's assignments: %s",
		gr.Column, format.Plain(strings.Join(list.Assignments(), "; ")))
}

// checkLateRule returns an error if an unclear setting affects everybody's late penalty.
func (gr *Grading) checkLateRule() error {
	if gr.Out == "" { // other commands need only the files
		return nil
	}
	if err := gr.course.Settings.Lab(gr.Lab.Dir).CheckLate(); err != nil {
		return err
	}
	// The times in a worksheet or a list have no zone either, so the machine's zone matters only for Gradescope and git.
	hasExactTime := slices.ContainsFunc(gr.Class.Entries, func(e *class.Entry) bool {
		return e.Source.Gradescope || e.Source.IsRepository()
	})
	if gr.Zone+gr.CourseZone != "" || gr.Regrades != "" || !gr.Lab.Late.HasRule() || !hasExactTime {
		return nil
	}
	inUTC, _ := calendar.ParseDeadline(gr.Deadline, time.UTC) // zero without a deadline
	if elsewhere, _ := calendar.ParseDeadline(gr.Deadline, time.FixedZone("", 60*60)); elsewhere.Equal(inUTC) {
		return nil
	}
	return errors.New("-deadline has no time zone, and the late penalties depend on it: " +
		"set zone in course.yaml, or add a flag such as -zone Europe/Berlin")
}
