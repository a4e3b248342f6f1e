package class

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
)

// A fetchWarning is about missing fetches. Its text surrounds the names of the students.
type fetchWarning struct {
	key             string // repositories with the same key share the first one's text
	before, after   string
	isOnlyForDryRun bool // grading reports the same problem at the end
}

// noteFetchWarnings adds each entry's warnings to its facts, and returns the warnings for the whole class.
func (c *Class) noteFetchWarnings() (lines []string) {
	shared := make(map[string]fetchWarning)
	students := make(map[string][]string)
	for _, e := range c.Entries {
		for _, w := range e.fetchWarnings() {
			w = cmp.Or(shared[w.key], w)
			shared[w.key] = w
			if c.DryRun || !w.isOnlyForDryRun {
				students[w.key] = append(students[w.key], format.Plain(e.Source.Student))
			}
			if !w.isOnlyForDryRun {
				e.Facts.FetchWarnings = append(e.Facts.FetchWarnings, w.before+"the repository"+w.after)
			}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(students)) {
		lines = append(lines, shared[key].before+format.List(students[key], 5)+shared[key].after)
	}
	for _, refused := range c.Unseen.Refused {
		lines = append(lines, format.Plain(fmt.Sprintf("grader fetch could not use %s. Any student's repository could be "+
			"listed there, so grades for missing submissions will be held. Correct the list, run grader fetch, and grade again", refused)))
	}
	return lines
}

// fetchWarnings returns the warnings about one submission.
func (e *Entry) fetchWarnings() []fetchWarning {
	const held = ". Until grader fetch succeeds, the affected grades will be held"
	r, listing := e.Repository, e.Facts.Listing
	switch {
	case listing.Conflict != "":
		after := " (" + format.Plain(listing.Conflict) + "). The grade will be held until you correct the list and fetch again"
		return []fetchWarning{{key: listing.Conflict, before: "several URLs are listed for ", after: after, isOnlyForDryRun: true}}
	case listing.MissingClone != "":
		return []fetchWarning{{key: "uncloned", before: "the clone is missing for ", after: held, isOnlyForDryRun: true}}
	case listing.IsUnfetched && !listing.IsRecordLost:
		return []fetchWarning{{key: "unfetched", before: noFetchFor, after: held, isOnlyForDryRun: true}}
	case r == nil:
		return nil
	case e.hasLostRecord():
		return []fetchWarning{{
			key:    "unrecorded",
			before: "the record of fetches is missing for ",
			after: ". The grader will therefore use commit dates, which students can forge. If you copied the clones, " +
				"also copy the hidden folder .fetched that is next to them, and grade again",
		}}
	}
	return append(r.aboutGaps(), r.aboutStop()...)
}

const noFetchFor = "there was no successful fetch for "

// aboutGaps returns a warning for each gap in the fetches in which commit dates decide.
func (r *Repository) aboutGaps() (warnings []fetchWarning) {
	if !r.Rule.NeedsPushTimes() {
		return nil
	}
	gaps := commits.Gaps(*r.Evidence, r.periods(r.Evidence.ReadAt))
	for len(gaps) > 0 {
		first, last := gaps[0], gaps[0]
		for len(gaps) > 0 && gaps[0].From.Equal(first.From) {
			last, gaps = gaps[0], gaps[1:]
		}
		periods := r.endOf(first.Period)
		if !last.Period.End.Equal(first.Period.End) {
			periods = "each cutoff from " + periods + " to " + r.endOf(last.Period)
		}
		when := fmt.Sprintf("between %s and %s", format.Time(first.From), format.Time(first.To))
		switch {
		case first.To.IsZero() && r.Evidence.PulledAt.IsZero():
			continue // see aboutStop
		case first.To.IsZero():
			when = "after " + format.Time(first.From)
		case first.From.IsZero():
			when = "before " + format.Time(first.To)
		}
		limit := ""
		if !first.From.IsZero() && !first.To.IsZero() {
			limit = ". Work pushed after fetching resumed is late, whatever its commit date. " +
				"If an outage kept students from pushing, move the deadline"
		}
		warnings = append(warnings, fetchWarning{
			// Each repository is fetched at a slightly different moment.
			key:    fmt.Sprint(periods, first.From.Truncate(commits.MaxGap), first.To.Truncate(commits.MaxGap)),
			before: noFetchFor,
			after:  fmt.Sprintf(" %s, so commit dates decide which work met %s%s", when, periods, limit),
		})
	}
	return warnings
}

// aboutStop returns a warning if the fetches stopped while work could still count.
func (r *Repository) aboutStop() []fetchWarning {
	e := r.Evidence
	if e.Fetches == nil || r.Rule == commits.Forced {
		return nil
	}
	updatedAt := calendar.Or(e.PulledAt, lastOf(e.Fetches))
	periods := r.periods(e.ReadAt)
	p := periods[slices.IndexFunc(periods, func(p commits.Period) bool { return !p.End.Before(updatedAt) })]
	isForClass := slices.ContainsFunc(r.Doubts, e.IsClassUnfetched)
	isRecent := e.ReadAt.Sub(updatedAt) <= commits.MaxGap && !p.End.Before(e.ReadAt)
	if !isForClass && (p.IsClosed || isRecent) {
		return nil
	}
	return []fetchWarning{{
		key:             fmt.Sprint("stopped", isForClass, updatedAt.Truncate(commits.MaxGap)),
		before:          noFetchFor,
		after:           fmt.Sprintf(" after %s, so any newer work is missing. Run grader fetch, and grade again", format.Time(updatedAt)),
		isOnlyForDryRun: isForClass,
	}}
}

// endOf names the end of a period.
func (r *Repository) endOf(p commits.Period) string {
	switch {
	case p.Day == 0:
		return "the deadline"
	case p.End.Equal(r.ClosesAt):
		return "the closing time"
	}
	return fmt.Sprint("the end of late day ", p.Day)
}
