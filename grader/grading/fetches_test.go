package grading

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/runner/runnertest"
)

// writeRecord writes the record that grader fetch would have written.
func (s *gitServer) writeRecord() {
	require.NoError(s, os.RemoveAll(fetch.RecordFolder(s.work.Dir)))
	if s.fetches == nil {
		return
	}
	ids := make(map[string]string)
	for line := range strings.Lines(s.work.Git("for-each-ref", "--format=%(refname:lstrip=2) %(objectname)", "refs/tags")) {
		tag, id, _ := strings.Cut(strings.TrimSpace(line), " ")
		ids[tag] = id
	}
	var record fetch.Record
	for _, f := range s.fetches {
		require.NoError(s, record.Add(f.at, f.url, "main", ids[tagOf(f.commit)]))
	}
	require.NoError(s, record.Write(s.work.Dir))
}

// A term is a story about one repository. Each late day costs 1 of the 10 points, up to 5, and submissions close after 7
// days. The fetches run two minutes after each full hour, which is when the deadline is.
type term struct {
	*gitServer
	out        string
	isFetching bool
	last       *marks.Grade
}

// The files are named after their points.
var (
	two   = [2]string{"package toy // greet\n", "package toy // TestCountsUp0A TestCountsForTwo0A\n"}
	six   = [2]string{"package toy // greet\n", "package toy // TestCountsUp0A\n"}
	ten   = [2]string{"package toy // greet\n", "package toy // counter\n"}
	notes = [2]string{"package toy // greet, with notes\n", two[1]}
)

// noonOf returns a time five hours before the end of a late day. Day 0 ends at the deadline.
func noonOf(day int) time.Time { return gitDeadline.AddDate(0, 0, day).Add(-5 * time.Hour) }

func (t *term) at(when time.Time) *term {
	t.waitUntil(when, 2*time.Minute, func(time.Time) bool { return t.isFetching })
	return t
}

func (t *term) on(day int) *term { return t.at(noonOf(day)) }

func (t *term) commitOn(parent int, files [2]string, date time.Time) int {
	return t.commit(serverCommit{files: files, parents: []int{parent}, at: date})
}

func (t *term) pushFiles(files [2]string) { t.push(t.commitOn(t.main, files, time.Now())) }

// expect grades the last fetched commit, and checks the points and the reasons for a hold.
func (t *term) expect(points int, open ...commits.Kind) {
	t.Helper()
	t.expectOf(t.fetches[len(t.fetches)-1].commit, points, open...)
}

// expectOf is like expect for a clone that was updated by hand.
func (t *term) expectOf(commit, points int, open ...commits.Kind) {
	t.Helper()
	t.last = t.gradeAt(commit, t.out, 0)
	require.Equal(t, open, kindsOf(choose.OpenDoubts(t.last)))
	require.Equal(t, float64(points), t.last.Points)
	require.Equal(t, open != nil, t.isHeld())
}

func kindsOf(doubts []commits.Doubt) (kinds []commits.Kind) {
	for _, d := range doubts {
		kinds = append(kinds, d.Kind)
	}
	return kinds
}

func (t *term) studentReport() string {
	return runnertest.ReadText(t.T, t.out+"/students/"+t.last.Slug+"/report.txt")
}

func runTerms(t *testing.T, isFetching bool, stories map[string]func(*term)) {
	runnertest.Slow(t)
	toy := runnertest.Toy(t)
	for name, story := range stories {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s := &gitServer{gitStudent: newGitStudent(t, toy, rand.New(rand.NewPCG(1, 0)))}
				s.lab.Late = marks.Late{PerDay: 1, Most: 5, Until: 7 * oneDay}
				time.Sleep(time.Until(noonOf(-3)))
				s.push(s.commit(serverCommit{files: two}))
				story(&term{gitServer: s, out: t.TempDir(), isFetching: isFetching})
			})
		})
	}
}

func TestOutcomesWithFetches(t *testing.T) {
	runTerms(t, true, map[string]func(*term){
		"on-time work is forced away": func(t *term) {
			t.on(0).pushFiles(ten)
			t.on(2).push(t.commitOn(0, six, time.Now()))
			t.on(8).expect(10)
		},
		"a pull makes a worse version a second parent": func(t *term) {
			t.on(-1).pushFiles(ten)
			local := t.commitOn(t.main, ten, noonOf(0))
			t.on(0).pushFiles(six)
			t.on(2).push(t.commit(serverCommit{files: ten, parents: []int{local, t.main}}))
			t.on(8).expect(8)
		},
		"on-time work is pushed late": func(t *term) {
			t.on(2).push(t.commitOn(0, ten, noonOf(0)))
			t.on(8).expect(8)
			require.Contains(t, t.studentReport(), "We first saw this work on your default branch on 2020-11-12 17:32 IST.")
		},
		"the clock is a year ahead": func(t *term) {
			t.on(-1).pushFiles(ten)
			t.on(0).push(t.commitOn(t.main, six, noonOf(365)))
			t.on(8).expect(6)
		},
		"a broken commit arrives before the first fetch after the deadline": func(t *term) {
			t.at(gitDeadline.Add(-time.Minute)).pushFiles(ten)
			t.at(gitDeadline.Add(time.Minute)).pushFiles(six)
			t.on(8).expect(10)
		},
		"the time until that fetch is free": func(t *term) {
			t.at(gitDeadline.Add(time.Minute)).pushFiles(ten)
			t.on(8).expect(10)
			t.listedCommit = tagOf(t.main)
			t.expect(10)
		},
		"a forced commit has a forged date": func(t *term) {
			t.on(2).push(t.commitOn(0, ten, noonOf(0)))
			t.listedCommit = tagOf(t.main)
			t.on(8).expect(8)
			t.listedCommit = tagOf(0)
			t.expect(2, commits.Newer)
		},
		"a branch is never merged": func(t *term) {
			t.on(0).side = t.commitOn(0, ten, time.Now())
			t.on(8).expect(2)
			require.Contains(t, t.studentReport(), "Your work on the branch 'side' doesn't count")
			require.Nil(t, t.last.Choice.Others[0].Scores, "it was graded")
		},
		"the URL changes": func(t *term) {
			t.on(0).pushFiles(six)
			t.on(1).url = "renamed"
			t.on(2).expect(6)
			t.url = "another student's"
			t.push(t.commit(serverCommit{files: notes, at: noonOf(0)}))
			t.on(3).expect(6, commits.Moved)
		},
		"a token expires": func(t *term) {
			t.on(-1).isFetching = false
			t.on(0).pushFiles(ten)
			t.on(2).expect(2, commits.Unfetched)
			t.isFetching = true
			t.on(3).expect(10)
		},
		"the fetches stop during the late days": func(t *term) {
			t.on(1).isFetching = false
			t.expect(2)
			t.on(2).pushFiles(ten)
			t.on(8).expect(2, commits.Unfetched)
			t.isFetching = true
			t.on(9).expect(8)
		},
		"the fetches stop when late work can't earn more": func(t *term) {
			t.on(0).pushFiles(six)
			t.on(4).isFetching = false
			t.on(8).expect(6)
		},
		"a confirmation doesn't cover the next outage": func(t *term) {
			t.on(0).isFetching = false
			t.on(1).expect(2, commits.Unfetched)
			t.confirm(t.last)
			t.fetch()
			t.on(2).expect(2, commits.Unfetched)
		},
		"a pull by hand lasts until the next cutoff": func(t *term) {
			t.on(1).isFetching = false
			t.on(2).pushFiles(six)
			pulled := t.main
			t.pulledAt = time.Now()
			t.expectOf(pulled, 4)
			t.on(3).pushFiles(ten)
			t.on(8).expectOf(pulled, 4, commits.Unfetched)
			t.fetch()
			t.expect(7)
		},
		"the default branch has code that passes no test": func(t *term) {
			t.on(-1).pushFiles([2]string{"package toy // TestGreets0B\n", two[1]})
			t.on(0).side = t.commitOn(t.main, ten, time.Now())
			t.on(8).expect(0, commits.WrongBranch)
		},
		"a confirmed grade doesn't fall": func(t *term) {
			t.on(-2).pushFiles(ten)
			t.on(-1).isFetching = false
			t.on(0).pushFiles(six)
			t.on(2).expect(10, commits.Unfetched)
			t.confirm(t.last)
			t.isFetching = true
			t.on(3).expectOf(t.main, 10)
		},
		"a fetch saw that graded work was withdrawn in time": func(t *term) {
			t.on(-2).pushFiles(ten)
			best := t.main
			t.pushFiles(six)
			t.at(noonOf(-2).Add(time.Hour)).expect(6)
			t.on(-1).push(best)
			t.on(0).isFetching = false
			t.on(2).isFetching = true
			t.on(8).expect(10)
		},
		"a forced commit is merged late": func(t *term) {
			t.on(0).side = t.commitOn(0, ten, time.Now())
			t.listedCommit = tagOf(t.side)
			t.on(3).push(t.commit(serverCommit{files: ten, parents: []int{0, t.side}}))
			t.on(8).expect(10)
		},
		"the record vanishes": func(t *term) {
			t.on(2).push(t.commitOn(0, six, noonOf(0)))
			t.on(3).expect(4)
			t.isFetching, t.fetches = false, nil
			t.expectOf(t.main, 4)
			t.on(4).push(t.commitOn(t.main, ten, noonOf(0)))
			t.on(8).expectOf(t.main, 7)
		},
		"an outage hides a forged date, but only as far as it lasts": func(t *term) {
			t.on(-1).isFetching = false
			t.on(2).isFetching = true
			t.at(noonOf(2).Add(time.Hour)).isFetching = false
			t.on(4).push(t.commitOn(0, ten, noonOf(0)))
			t.on(5).isFetching = true
			t.on(8).expect(8)
		},
		"a clone is updated by hand after a fetch that lacked the work": func(t *term) {
			t.on(1).isFetching = false
			lastFetch := t.fetches[len(t.fetches)-1].at
			t.push(t.commitOn(0, ten, noonOf(0)))
			t.on(2).expectOf(t.main, 9)
			require.WithinDuration(t, lastFetch, t.last.Choice.Candidates[t.last.Choice.Counted].At, time.Second)
		},
		"without a late rule, a forced push removes all work": func(t *term) {
			t.lab.Late = marks.Late{}
			t.on(0).pushFiles(ten)
			stub := func(name string) string { return runnertest.ReadText(t.T, runnertest.Toy(t.T).Path("lab0-toy/"+name)) }
			failing := strings.Replace(stub("counter.go"), "Add adds n.", "TestCountsUp0A TestCountsForTwo0A", 1)
			stubs := [2]string{stub("greet.go"), failing}
			t.on(2).push(t.commit(serverCommit{files: stubs, at: time.Now()}))
			t.on(3).expect(10)
		},
		"a push is forced during an outage": func(t *term) {
			t.on(-2).pushFiles(ten)
			t.on(-1).isFetching = false
			t.on(1).push(t.commitOn(0, six, noonOf(0)))
			t.on(2).isFetching = true
			t.on(8).expect(6, commits.Rewritten)
		},
	})
}

func TestOutcomesWithoutFetches(t *testing.T) {
	rebase := func(t *term) {
		rebased := t.all[t.main]
		rebased.at = time.Now()
		t.push(t.commit(rebased))
	}
	runTerms(t, false, map[string]func(*term){
		"graded work is rebased": func(t *term) {
			t.on(0).pushFiles(ten)
			t.on(1).expectOf(t.main, 10)
			rebase(t.on(3))
			t.expectOf(t.main, 10)
			t.on(8).expectOf(t.main, 10)
		},
		"ungraded work is rebased": func(t *term) {
			t.on(0).pushFiles(ten)
			rebase(t.on(3))
			t.expectOf(t.main, 7, commits.Redated)
			t.confirm(t.last)
			require.Equal(t, 7.0, t.last.Points)
		},
		"work that was graded early still counts after it is replaced": func(t *term) {
			t.on(-2).pushFiles(ten)
			t.expectOf(t.main, 10)
			t.on(0).pushFiles(six)
			t.on(8).expectOf(t.main, 10)
		},
		"work that was graded early is reset to a better commit": func(t *term) {
			t.on(-2).pushFiles(ten)
			best := t.main
			t.pushFiles(six)
			t.at(noonOf(-2).Add(time.Hour)).expectOf(t.main, 6)
			t.on(-1).push(best)
			t.on(2).expectOf(t.main, 10, commits.Rewritten)
			_, ifResetLate := choose.Instead(t.last.Choice, choose.OpenDoubts(t.last)[0])
			require.Equal(t, 8.0, ifResetLate.Points)
		},
		"a reset is graded before the deadline": func(t *term) {
			t.on(-2).pushFiles(ten)
			best := t.main
			t.pushFiles(six)
			t.at(noonOf(-2).Add(time.Hour)).expectOf(t.main, 6)
			t.on(-1).push(best)
			t.on(0).expectOf(t.main, 10)
			t.on(8).expectOf(t.main, 10)
		},
		"without a late rule, only another branch passes tests": func(t *term) {
			t.lab.Late = marks.Late{}
			t.on(-1).pushFiles([2]string{"package toy // TestGreets0B\n", two[1]})
			t.on(0).side = t.commitOn(t.main, ten, time.Now())
			t.on(1).expectOf(t.main, 0, commits.WrongBranch)
		},
		"another branch is no better": func(t *term) {
			t.on(0).side = t.commitOn(0, notes, time.Now())
			t.on(8).expectOf(t.main, 2)
		},
		"another branch is dated next year": func(t *term) {
			t.on(0).side = t.commitOn(0, ten, noonOf(365))
			t.on(8).expectOf(t.main, 2, commits.Elsewhere)
			require.Contains(t, choose.OpenDoubts(t.last)[0].String(), "'side'")
		},
		"the clock is ahead": func(t *term) {
			t.on(0).push(t.commitOn(0, ten, noonOf(365)))
			t.on(2).expectOf(t.main, 8, commits.Future)
			t.on(30).expectOf(t.main, 8, commits.Future)
		},
		"the clock is ahead, but the class was graded in time": func(t *term) {
			t.on(-1).push(t.commitOn(0, ten, noonOf(365)))
			t.on(0).expectOf(t.main, 10)
			t.on(30).expectOf(t.main, 10)
		},
	})
}
