package review

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A correction is worth its deduction only as long as the student's own files would earn less. Those files are no longer
// graded, so we remind the staff whenever the scoring changes.

// correctionReminder returns lines about the charged corrections whose scoring has changed since the last command.
func (b *Briefing) correctionReminder() (lines []string) {
	for _, g := range b.Outcome.Graded {
		if !isCharged(g) || !b.hasNewScoring(g) {
			continue
		}
		student := format.Quote(argumentFor(g))
		if strings.HasPrefix(argumentFor(g), "-") {
			student = "-- " + student
		}
		lines = append(lines, fmt.Sprintf("  %s (%s deducted): %s correct -undo -r %s %s", format.Plain(record.NameOf(g)),
			format.Counted(g.Corrected.Cost, "point"), format.Grader(), format.Quote(b.Outcome.adviser.Out), student))
	}
	if lines == nil {
		return nil
	}
	return slices.Insert(lines, 0, "The scoring has changed since you corrected these students' files. Their own files "+
		"may now earn more or less. To find out, undo the correction, and repeat it if the points go down:")
}

func isCharged(g *marks.Grade) bool { return g.Corrected != nil && g.Corrected.Cost > 0 }

// hasNewScoring reports whether the policies, weights or overrides for a corrected submission have changed.
func (b *Briefing) hasNewScoring(g *marks.Grade) bool {
	o := b.Outcome
	if o.printed.has(chargedFact(g), false) {
		return !o.printed.has(b.scoringFact(g), false)
	}
	// Either the correction is new, or an earlier version wrote the report.
	earlier := o.facts.Was
	if earlier == nil {
		return false
	}
	hadOtherScoring := func(s *record.Student) bool {
		return s.Submission == record.Key(g) && s.Basis.Scoring != o.Record.BasisOf(g).Scoring
	}
	isNew := func(d record.Override) bool { return !earlier.WrittenAt.IsZero() && d.When.After(earlier.WrittenAt) }
	return slices.ContainsFunc(earlier.Students, hadOtherScoring) ||
		slices.ContainsFunc(o.overrides.Concerning(g), isNew)
}

// correctionFacts returns the digests that let the next command notice a change of the scoring.
func (b *Briefing) correctionFacts() (digests []string) {
	for _, g := range b.Outcome.Graded {
		if isCharged(g) {
			digests = append(digests, chargedFact(g), b.scoringFact(g))
		}
	}
	return digests
}

func chargedFact(g *marks.Grade) string { return digestOf(record.Key(g) + " pays for a correction") }

// scoringFact returns a digest of how a submission is scored. It includes the overrides themselves, because a waiver
// leaves no trace in the result if the corrected files pass the test.
func (b *Briefing) scoringFact(g *marks.Grade) string {
	var overrides []string
	for _, o := range b.Outcome.overrides.Concerning(g) {
		overrides = append(overrides, fmt.Sprintln(o.Test, o.Everybody, o.LeftOut, o.Points))
	}
	slices.Sort(overrides)
	return digestOf(fmt.Sprintln(record.Key(g), b.Outcome.Record.BasisOf(g).Scoring, overrides))
}
