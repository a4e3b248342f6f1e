package grading

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/class"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// A previous is the report that a grading continues or regrades.
type previous struct {
	record     record.Record // empty if there is no report on this lab
	gradedAt   time.Time
	succession succession // how the grading's class is related to the report's

	out       string // the folder with the record and the staff's decisions
	dir       string // the folder with the results; it differs from out in a regrade
	isRegrade bool
	lab       *marks.Lab
	reader    *runner.Course // for the report's copies of the students' files
}

func readPrevious(course *runner.Course, lab *marks.Lab, o Options) (*previous, error) {
	p := &previous{out: o.Out, dir: cmp.Or(o.Regrades, o.Out), isRegrade: o.Regrades != "", lab: lab, reader: reader(course, nil)}
	if o.Out == "" {
		return p, nil
	}
	rec, err := ReadRecord(course, o.Out)
	if rec != nil && rec.Lab == lab.Dir {
		p.record = *rec
		if state, err := read(o.Out); err == nil { // a regrade's new folder has only the record
			p.gradedAt = state.When
		}
	}
	return p, err
}

// previousForClass returns what package class needs to know from the reports.
func (gr *Grading) previousForClass() class.Previous {
	rec := &gr.previous.record
	known := class.Previous{
		GradedAt:       gr.previous.gradedAt,
		Facts:          rec.Submissions,
		Versions:       rec.Versions,
		BeforeDeadline: rec.BeforeDeadline,
	}
	for _, s := range rec.Students {
		if s.Submission == "" && s.Unclear == "" {
			known.Absent = append(known.Absent, s.Identity())
		}
	}
	if sources := gr.Class.Sources(); gr.Out != "" && slices.ContainsFunc(sources, gr.Class.Unseen.IsRepository) {
		known.Grades = gr.previous.grades()
		known.PastDeadline, known.PastDeadlineOnLab = gr.pastDeadlines(sources)
	}
	return known
}

// grades returns the report's grades, by submission ID.
func (p *previous) grades() map[string]*marks.Grade {
	if p.succession == newTerm {
		return nil
	}
	all, _ := record.ReadAll(p.dir)        // this includes the students whom the last grading lacked
	current, _ := record.ReadGrades(p.dir) // an unfinished report has none
	sameName := func(a marks.PartScore, b marks.Part) bool { return a.Name == b.Name }
	grades := make(map[string]*marks.Grade)
	for _, g := range slices.Concat(all, current) {
		if g.Lab == p.lab.Dir && (p.isRegrade || slices.EqualFunc(g.Parts, p.lab.Parts, sameName)) {
			grades[g.ID] = g
		}
	}
	return grades
}

// withReopened adds the earlier submission of each student whose new attempt in Moodle has no files. The export lacks
// it, so the copy in the report takes its place.
func (p *previous) withReopened(sources []intake.Source, rows []people.Row) []intake.Source {
	assigned := people.Assign(rows, intake.Teams(sources))
	for i, s := range p.record.Join(rows) {
		if s == nil || len(assigned[i]) > 0 {
			continue
		}
		was, _ := p.record.Gradebook.Entry(s.Person)
		isReopened := rows[i].IsReopened() || was.Reopened && (p.isRegrade || rows[i].Status == "")
		if !isReopened {
			continue
		}
		if g := p.lastResult(s); g != nil && IndexOf(sources, g) < 0 && disk.Exists(storedCode(p.dir, g)) {
			src := intake.At(storedCode(p.dir, g)).For(p.lab.Dirs())
			src.Student = g.Student
			src.ID = g.ID
			src.Keys = g.Keys
			src.People = g.People
			src.Notes = []string{"these files are from the earlier attempt, because the new attempt has no files"}
			sources = append(sources, src)
			s.Submission = record.Key(g) // for storedMatches, if the student has a new name
		}
	}
	return sources
}

// lastResult returns the result of the last files that the report has graded for a student, or nil.
func (p *previous) lastResult(s *record.Student) *marks.Grade {
	grades, _ := record.ReadGrades(p.dir) // an unfinished report has none
	if i := slices.IndexFunc(grades, func(g *marks.Grade) bool { return record.Key(g) == s.Submission }); i >= 0 {
		return grades[i]
	}
	grades, _ = record.ReadAll(p.dir) // the last export has already lacked the student
	for _, g := range grades {
		files := p.record.Submissions[record.Key(g)].Files
		isOwn := slices.ContainsFunc(g.Roster, s.Identity().Is)
		if isOwn && p.reader.Inspect(intake.At(storedCode(p.dir, g)), p.lab).Digest == files {
			return g
		}
	}
	return nil
}

// repositoriesWithoutGrades returns the IDs of the repositories in the report whose grades can't be read.
func (p *previous) repositoriesWithoutGrades(c *class.Class) (ids []string) {
	if p.succession == newTerm || p.isRegrade { // regrade refuses a damaged report
		return nil
	}
	var current []string
	for _, e := range c.Entries {
		if e.Repository != nil {
			current = append(current, e.Source.ID)
		}
	}
	for _, s := range p.record.Students {
		if !p.record.Submissions[s.Submission].ReadAt.IsZero() || slices.Contains(current, s.Submission) {
			ids = append(ids, s.Submission)
		}
	}
	if p.record.WrittenAt.IsZero() { // without a stored record, any repository may have had a grade
		ids = current
	}
	if ids == nil {
		return nil
	}
	if _, err := record.ReadGrades(p.out); !disk.IsDamaged(err) {
		return nil
	}
	readable, _ := record.ReadAll(p.out)
	return slices.DeleteFunc(ids, func(id string) bool {
		return slices.ContainsFunc(readable, func(g *marks.Grade) bool { return record.Key(g) == id })
	})
}

// renewDigests recomputes the digest of a final grade's files from the report's copy, if they seem to have changed.
// Otherwise an update that computes digests differently would look like a resubmission. It changes was, which is
// the copy of the record that the review gets.
func (p *previous) renewDigests(was *record.Record, c *class.Class) {
	var grades []*marks.Grade
	for _, s := range was.Students {
		e := c.Entry(s.Submission)
		isStored := s.Final != nil && s.Final.Files == was.Submissions[s.Submission].Files
		if e == nil || !isStored || s.Final.Files == e.Facts.Files {
			continue
		}
		if grades == nil {
			grades, _ = record.ReadGrades(p.out) // without a result, the stored digest has to do
		}
		i := slices.IndexFunc(grades, func(g *marks.Grade) bool { return record.Key(g) == s.Submission })
		if i < 0 || !disk.Exists(storedCode(p.out, grades[i])) {
			continue
		}
		if files := p.reader.Inspect(intake.At(storedCode(p.out, grades[i])), p.lab).Digest; e.HasFiles(files) {
			s.Final = new(*s.Final)
			s.Final.Files = files
		}
	}
}

// noteLostEvidence marks the repositories whose stored grade is missing or damaged, so that their grades are held. It
// recorded what earlier gradings saw in the clone. Without it, a backdated commit could pass as on time.
//
// It returns the facts about those that aren't in the class, whose students may return in a later grading.
func (p *previous) noteLostEvidence(c *class.Class) map[string]class.Facts {
	for _, e := range c.Entries {
		e.Facts.EvidenceLostAt = p.record.Submissions[e.Source.ID].EvidenceLostAt
	}
	ungraded := make(map[string]class.Facts)
	for _, id := range p.repositoriesWithoutGrades(c) {
		switch e := c.Entry(id); {
		case e == nil:
			facts := p.record.Submissions[id]
			facts.EvidenceLostAt = c.Dates.Now
			ungraded[id] = facts
		case e.Repository == nil || !e.Repository.HasCompleteFetches():
			e.Facts.EvidenceLostAt = c.Dates.Now
		}
	}
	return ungraded
}
