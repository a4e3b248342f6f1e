package record

import (
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/marks"
)

// A resubmission replaces all of a student's files. A student who uploads only the file that changed, or another lab,
// would lose the points of everything else. The record therefore remembers what the earlier files earned.

// A Work describes files that have earned points in this report. It is never modified.
type Work struct {
	Points float64        `json:"points"`
	Parts  map[string]int `json:"parts"` // the points of each part that earned any

	// StubFunctions lists the functions in those parts that were still stubs.
	StubFunctions []string `json:"stub_functions,omitempty"`

	Submission string    `json:"submission"`       // see [Basis.Submission]
	Files      string    `json:"files,omitempty"`  // see [class.Facts.Files]
	Commit     string    `json:"commit,omitempty"` // "" if the files aren't from a commit, or if it is not known
	At         time.Time `json:"at,omitzero"`      // when the files were submitted; zero if it is not known
}

// workOf returns the work in a result, or nil if it earned no points.
func workOf(g *marks.Grade, b Basis) *Work {
	w := &Work{
		Points:     g.Points,
		Parts:      make(map[string]int),
		Submission: b.Submission,
		Files:      b.Files,
		Commit:     g.Commit,
		At:         g.Timing().At,
	}
	for _, part := range g.Parts {
		if part.Points > 0 && !g.IsBlank(part) {
			w.Parts[part.Name] = part.Points
			w.StubFunctions = append(w.StubFunctions, part.StubFunctions...)
		}
	}
	if len(w.Parts) == 0 {
		return nil
	}
	return w
}

// BlankParts returns the number of parts whose code is missing, or is the same as the stubs.
func BlankParts(g *marks.Grade) (n int) {
	for _, part := range g.Parts {
		if g.IsBlank(part) {
			n++
		}
	}
	return n
}

// lostParts returns the parts that earned points with a student's earlier files, but now earn less and have code
// that is missing or back to the stubs. g is the student's element of [Record.Results].
//
// An upload may lack a file by accident even if its total has risen. A commit always has all of the student's files, so
// it has lost work only if the total has fallen.
func (r *Record) lostParts(s *Student, g *marks.Grade) (parts []string) {
	was := s.Work
	if was == nil || !Submitted(g) {
		return nil
	}
	if was.Files != "" && was.Files == r.Submissions[s.Submission].Files {
		return nil
	}
	isBetterCommit := (g.Commit != "" || g.Choice != nil) && g.Points >= was.Points
	wasWritten := func(function string) bool { return !slices.Contains(was.StubFunctions, function) }
	for _, part := range g.Parts {
		lacksSomeCode := slices.ContainsFunc(part.StubFunctions, wasWritten) // a part can have several files
		lacksItsBase := len(part.Lacks) > 0 && part.Points == 0              // for example, lab 5 on the stubs of lab 4
		earnsLess := part.Points < was.Parts[part.Name] && !isBetterCommit
		isStillLost := slices.Contains(s.Lost, part.Name) && part.Points < part.Max
		if isStillLost || earnsLess && (g.IsBlank(part) || lacksSomeCode || lacksItsBase) {
			parts = append(parts, part.Name)
		}
	}
	return parts
}

// TrackWork updates [Student.Work], and the facts about when each submission first contained work. earlier may be nil.
// today holds the [Record.Results], with all decisions applied.
func (r *Record) TrackWork(earlier *Record, lab *marks.Lab, today []*marks.Grade) {
	if earlier == nil {
		earlier = new(Record)
	}
	before := make(map[string]*Student)
	for _, s := range slices.Concat(earlier.Students, earlier.Former) {
		before[s.Key] = s
	}
	for i, s := range r.Students {
		g := today[i]
		was := before[s.Key]
		s.Work, s.Lost = nil, nil
		if was != nil {
			s.Work = was.Work
		}
		if !Submitted(g) {
			continue
		}
		r.dateWork(earlier, g)
		now := r.BasisOf(g)
		if s.Work != nil && r.isChosenByStaff(was, now, g) {
			s.Work = nil
		}
		if was != nil && was.Basis.Files == now.Files && was.Basis.Results == now.Results && was.Basis.LateCost == now.LateCost {
			s.Lost = was.Lost
		}
		s.Lost = r.lostParts(s, g)
		mayEarnMore := s.Work != nil && g.Points < s.Work.Points && (g.Withheld > 0 || g.Unfinished(lab))
		if !mayEarnMore && s.Lost == nil {
			s.Work = workOf(g, now)
		}
	}
}

// isChosenByStaff reports whether a student's files count because the staff have forced a commit, changed the settings
// that select the commit, or given the earlier files to somebody else. was is the student in the earlier record.
func (r *Record) isChosenByStaff(was *Student, now Basis, g *marks.Grade) bool {
	isRematched := was.Work.Submission != now.Submission && r.hasSubmission(Basis{Submission: was.Work.Submission})
	isSelected := now.ByDeadline || g.Choice != nil && g.Choice.Rule == commits.Forced
	hasNewSettings := !was.Basis.HasTimingOf(now)
	return now.ByCommitFlag || isRematched || isSelected && hasNewSettings && otherFiles(was.Basis, now)
}
