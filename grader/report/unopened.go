package report

import (
	"fmt"

	"distlabs/grader/handin"
	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// The student's report explains why a submission was refused, but a limit of the grader is no evidence that the work is
// worth nothing. So the staff either grade its files as a correction, which keeps the late penalty, or confirm the points.

// aboutUnopened returns a question if work that the grader couldn't open may earn more.
func (f gradeFacts) aboutUnopened() questions {
	work := f.today.submission.Unopened
	if f.recorded.WasFinal || !couldGainFrom(f.grade, work) {
		return nil
	}
	return questions{f.askAboutFiles(unopened, "unopened "+work.Upload, work.Why)}
}

// couldGainFrom reports whether a result lacks points, and has unopened work that the staff haven't dealt with. A
// correction deals only with the work that was there, so later work holds a corrected result even at full points.
func couldGainFrom(g *marks.Grade, work handin.Unopened) bool {
	isRejected := g.Trouble != nil || g.Refused() != nil
	if work.Why == "" || work.IfRejected && !isRejected || allDecided(g) {
		return false
	}
	if g.Corrected != nil {
		return work.IsNew
	}
	return g.Points == 0 || !g.Complete()
}

// unpackedCommand returns the command that grades the files which the staff have taken out of a student's upload.
func (r *Report) unpackedCommand(student string) string {
	return r.correctCommand(student, "unpacked by the staff", []string{"FILES"})
}

// unopenedAdvice gives both ways out of the hold.
func (r *Report) unopenedAdvice(q question, student string) string {
	return fmt.Sprintf("%s, and run `%s`. %s: %s",
		takeOutFiles, r.unpackedCommand(student), q.advice, r.overrideCommand(replace, student))
}

// unopenedWithoutStudent returns a case for each submission that will be held as soon as its student is known, so that
// the staff can repair both problems at once.
func (r *Report) unopenedWithoutStudent() (cases []openCase) {
	for _, g := range r.submissions {
		work := r.newRecord.Submissions[record.Key(g)].Unopened
		if couldGainFrom(g, work) && !r.hasStudent(g) && r.newRecord.HasOpenSuggestions() {
			c := caseOf(g, say.Plain(work.Why))
			c.Commands = []string{r.unpackedCommand(g.Slug)}
			cases = append(cases, c)
		}
	}
	return cases
}

// unopenedLines is [Report.unopenedWithoutStudent] for the terminal.
func (r *Report) unopenedLines() (lines []string) {
	for _, c := range r.unopenedWithoutStudent() {
		lines = append(lines, fmt.Sprintf("%s wasn't graded (%s). %s, and run: %s",
			say.Plain(c.Student), c.Text, takeOutFiles, c.Commands[0]))
	}
	return lines
}
