package class

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
)

func TestAnotherVersionOfTheSameUploadKeepsItsTime(t *testing.T) {
	submitted := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	was := Facts{Files: "by its time", ByFileTimes: true, WorksheetTime: submitted.Format(time.DateTime)}
	src := intake.Source{ID: "ada", At: submitted, Digest: "by its name", UnreadWork: intake.UnreadWork{Why: "a.zip"}}
	c := &Class{Dates: new(deadline.Dates), previous: Previous{Facts: map[string]Facts{"ada": was}}}
	e := &Entry{Source: src, class: c, was: was, contents: src, worksheetTime: submitted}
	e.settleTime()
	require.Empty(t, e.Source.TimeRemarks)
	require.Equal(t, submitted, e.Facts.At)
}
