package record

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/intake/class"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

// A version is one grading of Ada's submission.
type version struct {
	a, b   marks.PartScore // only the points and the facts about the code
	late   int
	rule   commits.Rule // "" unless it is a repository
	forced bool

	lateDigest string
}

// lostAfter returns the lost parts after a series of gradings, each with different files.
func lostAfter(versions ...version) []string {
	lab := markstest.Toy()
	var earlier *Record
	var lost []string
	for i, v := range versions {
		g := marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{}, nil, nil, nil)
		v.a.Name, v.b.Name = "0A", "0B"
		g.Parts = []marks.PartScore{v.a, v.b}
		g.Points = float64(v.a.Points + v.b.Points - v.late)
		if v.rule != "" {
			g.Choice = &marks.Choice{Rule: v.rule, Candidates: make([]marks.Candidate, 1)}
		}
		facts := class.Facts{Files: digest(i), ByCommitFlag: v.forced, ByDeadline: v.rule.FollowsDeadline()}
		r := &Record{
			Students:    []*Student{{Name: "ada", Submission: Key(g)}},
			Submissions: map[string]class.Facts{Key(g): facts},
			LateDigest:  v.lateDigest,
		}
		r.Continue(earlier)
		r.TrackWork(earlier, lab, []*marks.Grade{g})
		r.Students[0].Basis = r.BasisOf(g)
		earlier, lost = r, r.lostParts(r.Students[0], g)
	}
	return lost
}

func TestLostParts(t *testing.T) {
	type part = marks.PartScore
	eight, two, stubs := part{Points: 8}, part{Points: 2}, part{Stubs: true}
	full, onlyA := version{a: eight, b: two}, version{a: eight, b: stubs}
	begun := func(points int) part { return part{Points: points, StubFunctions: []string{"Counter.Add"}} }
	for name, c := range map[string]struct {
		versions []version
		lost     []string
	}{
		"back to the stubs":      {[]version{full, onlyA}, []string{"0B"}},
		"still missing":          {[]version{full, onlyA, onlyA}, []string{"0B"}},
		"restored, but late":     {[]version{full, onlyA, {a: eight, b: two, late: 3}}, nil},
		"a worse attempt":        {[]version{full, {a: eight}}, nil},
		"stubs after a failure":  {[]version{full, {a: eight}, {a: eight, b: stubs, late: 1}}, nil},
		"a higher total":         {[]version{{a: stubs, b: two}, onlyA}, []string{"0B"}},
		"a better commit":        {[]version{{a: stubs, b: two}, {a: eight, b: stubs, rule: commits.Best}}, nil},
		"one of a part's files":  {[]version{full, {a: begun(4), b: two}}, []string{"0A"}},
		"a part in progress":     {[]version{{a: begun(4)}, {a: begun(2)}}, nil},
		"a part's prerequisite":  {[]version{full, {a: eight, b: part{Lacks: []string{"0Z"}}}}, []string{"0B"}},
		"a rejected file":        {[]version{full, {a: eight, b: part{OnlyStubs: true, Replaced: []string{"greet.go"}}}}, nil},
		"missing and rejected":   {[]version{full, {a: eight, b: part{OnlyStubs: true}}}, []string{"0B"}},
		"a forced commit":        {[]version{full, {a: eight, b: stubs, rule: commits.Forced, forced: true}}, nil},
		"a new deadline":         {[]version{full, {a: eight, b: stubs, rule: commits.Best, lateDigest: "new"}}, nil},
		"a tag that has moved":   {[]version{full, {a: eight, b: stubs, rule: commits.Forced}}, []string{"0B"}},
		"a deadline and no repo": {[]version{full, {a: eight, b: stubs, lateDigest: "new"}}, []string{"0B"}},
	} {
		require.Equal(t, c.lost, lostAfter(c.versions...), name)
	}
}
