package class

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/internal/commits"
	"distlabs/grader/internal/fetch"
	"distlabs/grader/internal/timeline"
	"distlabs/grader/say"
)

// aboutMissingFetches returns warnings about the clones that have lost their record of fetches, and about the
// repositories that have no clone because every fetch has failed.
func (c *Class) aboutMissingFetches() (warnings []string) {
	if c.Regrades != "" {
		return nil // the report has the evidence
	}
	var unrecorded, uncloned []string
	for _, h := range c.HandIns {
		r := c.repositories[h.ID]
		if r != nil && r.Evidence.Fetches == nil && fetch.WasFetched(h.Path) && !disk.Exists(fetch.RecordFolder(h.Path)) {
			unrecorded = append(unrecorded, say.Plain(h.Student))
		}
	}
	for _, folder := range c.Paths {
		for _, clone := range fetch.Clones(folder) {
			if !disk.Exists(clone) {
				uncloned = append(uncloned, say.Plain(filepath.Base(clone)))
			}
		}
	}
	if unrecorded != nil {
		warnings = append(warnings, fmt.Sprintf("the record of fetches is missing for %s. The grader will therefore use "+
			"commit dates, which students can forge. If you copied the clones, also copy the hidden folder .fetched that is "+
			"next to them, and grade again", someOf(unrecorded)))
	}
	if uncloned != nil {
		warnings = append(warnings, fmt.Sprintf("the clone is missing for %s. Before you give a zero for missing work, "+
			"run grader fetch and check for failures", someOf(uncloned)))
	}
	return warnings
}

// A sharedGap is a gap in the fetches that covers the same periods for several students.
type sharedGap struct {
	timeline.Gap
	students []string
}

// aboutGaps returns a warning for each gap in the fetches.
func (c *Class) aboutGaps() (warnings []string) {
	shared := make(map[string]*sharedGap) // by the description of their periods
	for _, h := range c.HandIns {
		r := c.repositories[h.ID]
		if r == nil || !r.Rule.FollowsDeadline() {
			continue
		}
		gaps := timeline.Gaps(*r.Evidence, r.periods(r.Evidence.ReadAt))
		for len(gaps) > 0 {
			first, last := gaps[0], gaps[0]
			for len(gaps) > 0 && gaps[0].From.Equal(first.From) {
				last, gaps = gaps[0], gaps[1:]
			}
			periods := r.endOf(first.Period)
			if last.Period != first.Period {
				periods = "each cutoff from " + periods + " to " + r.endOf(last.Period)
			}
			// Each repository is fetched at a slightly different moment.
			key := fmt.Sprint(periods, "\n", first.From.Truncate(commits.MaxGap), first.To.Truncate(commits.MaxGap))
			shared[key] = cmp.Or(shared[key], &sharedGap{Gap: first})
			shared[key].students = append(shared[key].students, say.Plain(h.Student))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(shared)) {
		periods, _, _ := strings.Cut(key, "\n")
		warnings = append(warnings, shared[key].describe(periods))
	}
	return warnings
}

// endOf names the end of a period.
func (r *repository) endOf(p timeline.Period) string {
	switch {
	case p.Day == 0:
		return "the deadline"
	case p.End.Equal(r.ClosesAt):
		return "the closing time"
	}
	return fmt.Sprint("the end of late day ", p.Day)
}

func (g *sharedGap) describe(periods string) string {
	when := fmt.Sprintf("between %s and %s", say.Time(g.From), say.Time(g.To))
	if g.From.IsZero() {
		when = "before " + say.Time(g.To)
	} else if g.To.IsZero() {
		when = "after " + say.Time(g.From)
	}
	return fmt.Sprintf("there was no successful fetch for %s %s, so commit dates decide which work met %s",
		someOf(g.students), when, periods)
}

// someOf lists the first few of some names.
func someOf(names []string) string {
	const most = 5
	if len(names) > most {
		return fmt.Sprintf("%s and %d others", strings.Join(names[:most-1], ", "), len(names)-most+1)
	}
	return strings.Join(names, ", ")
}
