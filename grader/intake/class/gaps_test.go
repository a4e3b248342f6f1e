package class

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

func TestWarningAboutStoppedFetches(t *testing.T) {
	lab := markstest.Toy()
	lab.Late = marks.Late{PerDay: 1, Most: 2}
	c := &Class{Lab: lab, Dates: new(deadline.Dates)}
	due := time.Date(2026, 11, 30, 23, 59, 59, 0, time.UTC)
	noonOf := func(lateDay int) time.Time { return due.AddDate(0, 0, lateDay).Add(-12 * time.Hour) }
	for name, tc := range map[string]struct {
		lastFetch, closesAt time.Time
		warnings            int
	}{
		"during the late days":   {lastFetch: noonOf(1), warnings: 1},
		"after the last cutoff":  {lastFetch: noonOf(8), warnings: 1},
		"after the closing time": {lastFetch: noonOf(8), closesAt: noonOf(7)},
		"an hour ago":            {lastFetch: noonOf(10).Add(-time.Hour)},
	} {
		r := &Repository{entry: &Entry{Source: intake.Source{Deadline: due}, class: c}}
		r.Rule = commits.Best
		r.ClosesAt = tc.closesAt
		r.Evidence = &commits.Evidence{ReadAt: noonOf(10), Fetches: []commits.Span{{First: noonOf(-1), Last: tc.lastFetch}}}
		require.Len(t, r.aboutStop(), tc.warnings, name)
		require.Empty(t, r.aboutGaps(), "%s: commit dates can't decide about work that we haven't seen", name)
	}
}
