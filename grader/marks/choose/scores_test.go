package choose

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/grader/marks"
)

// notForPoints lists the fields of a grade that can't affect which commit counts.
var notForPoints = []string{
	"Provisional", "Files", "StandIns", "Deleted", "Stubs", "AllStubs", "ChangedTests", "LeftOut", "Refusals", "Rejection",
	"Broken", "Warnings", "Real", "On", "Group", "Canvas", "People", "Roster", "Keys", "TimeRemarks", "Source", "Mix",
	"Sandbox", "Harness", "SubmittedHarness", "Go", "HandIn", "Uploads", "Exported", "Commit", "Choice", "Slug", "Code", "Hidden",
	"Unread", "DaysLeft", "HidesSeeds", "OnlyRerun",
}

// If ScoresOf dropped a new setting, commits would silently be compared without it.
func TestScoresOfAccountsForEveryField(t *testing.T) {
	g := scores(5, 1, 2)
	g.Schema = 1
	g.Lab = "lab5-kvraft"
	g.Student = "ada"
	g.ID = "1"
	g.Base = marks.Own
	g.Counts = marks.Better
	g.Other = scores(4, 0, 2)
	g.Corrected = &marks.Corrected{Cost: 1}
	g.Marks = []marks.Mark{{Name: "style", Max: 1}}

	for field, value := range reflect.ValueOf(*ScoresOf(g)).Fields() {
		assert.Equal(t, slices.Contains(notForPoints, field.Name), value.IsZero(),
			"if Grade.%s affects points, copy it in ScoresOf and set it above; otherwise add it to notForPoints", field.Name)
	}
}
