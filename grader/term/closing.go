package term

import (
	"context"
	"fmt"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// OnLab returns the reports in [Folders] that say until when students can submit a lab. It skips sample classes, and
// reports that have been regraded.
func OnLab(ctx context.Context, lab string) (reports []*grading.State, err error) {
	for _, dir := range Folders() {
		state, err := Finished(ctx, dir)
		if err != nil {
			return nil, err
		}
		if state != nil && state.Lab == lab && !IsSample(state) && !disk.Exists(state.RegradedTo) {
			reports = append(reports, state)
		}
	}
	return reports, nil
}

// Closings is like [record.Record.Closings], but includes the extensions that were entered after the grading. rec is the
// report's record.
func Closings(state *grading.State, rec *record.Record, late marks.Late) (record.Closings, error) {
	rows := state.NewExtensions(rec)
	if rows == nil {
		return rec.Closings(late), nil
	}
	if rows[0].Problem != "" {
		return nil, fmt.Errorf("%s: %s", state.Out, rows[0])
	}
	rec = rec.Clone()
	rec.Unsettled.Extensions = slices.Concat(rec.Unsettled.Extensions, rows)
	return rec.Closings(late), nil
}
