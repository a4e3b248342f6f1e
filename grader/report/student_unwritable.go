package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/record"
)

// withholdResult turns a result whose pages couldn't be written into that of an unreadable submission. It drops the
// code and the runs, since either may be the cause, but keeps the students and the lateness for a later correction.
func withholdResult(g *marks.Grade, cause error) {
	record.ApplyOverrides(g, nil) // restores the points of the tests that were left out
	g.Code = nil
	g.Other = nil
	for _, part := range g.Parts {
		for i, t := range part.Tests {
			part.Tests[i] = marks.TestScore{Test: t.Test, Max: t.Max, Planned: t.Planned, Policy: t.Policy, Tells: t.Tells}
		}
	}
	g.Rejection = &marks.Rejection{Cause: marks.CauseIngest, Kind: marks.ForStaff, Text: whyUnwritable(cause)}
	g.BreakAll(g.Rejection.Text)
	if _, err := json.Marshal(g.Choice); err != nil {
		g.Choice = nil
	}
	if c := g.Choice; c != nil {
		c.Candidates[c.Counted].Scores = choose.ScoresOf(g)
	}
}

// whyUnwritable describes an error in writing a student's pages. The student reads it too, so it omits the report's path.
func whyUnwritable(err error) string {
	why, _, _ := strings.Cut(err.Error(), "\n") // several files may have failed for the same reason
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		why = fmt.Sprintf("%s: %v", filepath.Base(failed.Path), failed.Err)
		if _, name, isCode := strings.Cut(filepath.ToSlash(failed.Path), "/"+CodeDir+"/"); isCode {
			why = fmt.Sprintf("the staff's disk refuses the name %s (%v). To grade the work, pass its .go files to "+
				"the correct command", name, failed.Err)
		}
	}
	return format.Plain("the report could not be written: " + why)
}
