package grading

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/runner/runnertest"
)

// checkUnseen grades while the fetches fail and nobody pulls by hand.
func (p *gitPair) checkUnseen(out string) {
	if p.fetches == nil { // a failed fetch leaves only the record's folder
		p.folder = p.TempDir()
		defer func() { p.folder = "" }()
		require.NoError(p, os.MkdirAll(fetch.RecordFolder(filepath.Join(p.folder, filepath.Base(p.work.Dir))), 0o755))
		p.grade(out, p.extension)
		require.True(p, p.isHeld(), "a repository that was never fetched has a final grade")
		p.wasHeld = true
		return
	}
	last, side := p.fetches[len(p.fetches)-1], p.side
	p.side = last.side
	g := p.gradeAt(last.commit, out, p.extension)
	p.side = side
	p.wasHeld = p.wasHeld || p.isHeld()

	mostAt := func(at time.Time) int {
		_, points := p.bruteForce([]pushedCommit{{at: at}}, p.deadline())
		return points
	}
	due := p.deadline().Add(p.lab.Late.Grace)
	missedDeadline := !last.at.After(due) && time.Now().After(due)
	couldEarnMore := mostAt(last.at) > int(g.Points)
	if p.isHeld() {
		require.True(p, missedDeadline || couldEarnMore, "the hold is needless")
		return
	}
	require.False(p, missedDeadline)
	require.False(p, couldEarnMore && mostAt(time.Now()) < mostAt(last.at), "better work may have met a cutoff")
}

// checkRecovery lets a fetch succeed at last. The gradings during the failures must not count against the student.
func (p *gitPair) checkRecovery(out string) {
	p.fetch()
	g := p.gradeAt(p.main, out, p.extension)
	open := kindsOf(choose.OpenDoubts(g))
	require.NotContains(p, open, commits.Unfetched)
	if open == nil {
		p.checkPoints(int(g.Points))
	}
	fresh := p.gradeAt(p.main, p.TempDir(), p.extension)
	require.Equal(p, fresh.Points, g.Points)
	require.Equal(p, kindsOf(choose.OpenDoubts(fresh)), open)
}

func TestARepositoryFallsBehindItsClass(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	s.lab.Late = marks.Late{PerDay: 1, Most: 2}
	s.setHistory([]pushedCommit{{at: gitDeadline, code: "package toy // TestCountsUp0A\n"}})
	s.folder = t.TempDir()
	for name, days := range map[string]int{"ada": 5, "ben": 7} {
		clone := filepath.Join(s.folder, name)
		s.work.Git("clone", "-q", s.work.Dir, clone)
		span := commits.Span{Commit: s.history[0].id, First: gitDeadline, Last: gitDeadline.AddDate(0, 0, days)}
		require.NoError(t, fetch.Record{Fetches: []commits.Span{span}}.Write(clone))
	}
	c := s.findClass(Options{})
	ada := c.Entry("ada").Repository
	require.Empty(t, c.Entry("ben").Repository.Doubts)
	require.Equal(t, []commits.Kind{commits.Unfetched}, kindsOf(ada.Doubts))
	require.Equal(t, 2, ada.Doubts[0].MinPenalty)

	s.folder = filepath.Join(s.folder, "ada")
	require.Equal(t, ada.Doubts, s.find(Options{}).Doubts, "grading one clone gives another answer")
}

func TestAStaleCloneIsNoEvidenceIfItsFetchesFailed(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	s.setHistory([]pushedCommit{{at: gitDeadline.Add(-oneDay), code: "package toy // TestCountsUp0A\n"}})
	require.NoError(t, os.MkdirAll(fetch.RecordFolder(s.work.Dir), 0o755))
	out := t.TempDir()
	s.grade(out, 0)
	require.True(t, s.isHeld())

	s.setHistory(append(s.history, pushedCommit{at: gitDeadline, code: "package toy\n"}))
	var record fetch.Record
	require.NoError(t, record.Add(time.Now(), "", "main", s.history[1].id))
	require.NoError(t, record.Write(s.work.Dir))
	g, _ := s.grade(out, 0)
	require.Equal(t, float64(g.Max), g.Points)
	require.False(t, s.isHeld())
}
