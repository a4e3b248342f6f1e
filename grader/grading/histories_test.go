package grading

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/runner/runnertest"
)

var histories = flag.Uint64("histories", 8, "the number of histories that TestEveryGradeFollowsTheRuleOrIsHeld draws")

// Partners commit, pull, merge, rebase, forge dates and force pushes, while the staff grade on random days, grant
// extensions and settle doubts. The brute-force grade comes from the true time of each push. Each history is graded with
// hourly fetches, with an outage, with fetches that stop for good or always fail, and without any fetches.
func TestEveryGradeFollowsTheRuleOrIsHeld(t *testing.T) {
	runnertest.Slow(t)
	toy := runnertest.Toy(t)
	seeds := *histories
	for _, fetching := range []string{"hourly", "outage", "stopped", "failing", "never"} {
		var held atomic.Int64
		t.Run(fetching, func(t *testing.T) {
			for seed := range seeds {
				t.Run(fmt.Sprint(seed), func(t *testing.T) {
					t.Parallel()
					synctest.Test(t, func(t *testing.T) {
						random := rand.New(rand.NewPCG(seed, 1))
						p := &gitPair{
							gitServer: &gitServer{gitStudent: newGitStudent(t, toy, random)},
							random:    random,
							staff:     rand.New(rand.NewPCG(seed, 2)),
							fetching:  fetching,
							isLinear:  seed%2 == 1,
							isHonest:  seed%4 >= 2,
						}
						if p.run(); p.wasHeld {
							held.Add(1)
						}
					})
				})
			}
		})
		t.Logf("fetches %s: %d of %d histories were held at some grading", fetching, held.Load(), seeds)
	}
}

// A gitPair simulates two students and the staff.
type gitPair struct {
	*gitServer
	random *rand.Rand // for the history, which doesn't depend on the fetches
	staff  *rand.Rand // for settling holds

	isLinear bool // there is only one clone and one branch, and no push is forced
	isHonest bool // dates are right, every commit is pushed at once, and no forced push drops work

	fetching             string
	offset               time.Duration // of the fetches from the full hour
	outageFrom, outageTo time.Time

	clones      [2]int
	sideWork    []push // the commits on the side branch since it was last merged
	hasRewrites bool   // a pull or a forced push has taken a commit out of the first parents

	gradings  []push    // what the clone had at each grading
	extension int       // in days
	settledAt time.Time // the staff have decided about the work up to this time
	wasHeld   bool
}

func (p *gitPair) deadline() time.Time { return gitDeadline.AddDate(0, 0, p.extension) }

func (p *gitPair) isUp(at time.Time) bool {
	switch p.fetching {
	case "outage":
		return at.Before(p.outageFrom) || at.After(p.outageTo)
	case "stopped":
		return at.Before(p.outageTo)
	}
	return p.fetching == "hourly"
}

// isUnseen reports whether the fetches have failed for good. Unlike in an outage, the staff then don't pull by hand.
func (p *gitPair) isUnseen() bool {
	return (p.fetching == "stopped" || p.fetching == "failing") && !p.isUp(time.Now())
}

func (p *gitPair) run() {
	p.lab.Late.Until = time.Duration(p.random.IntN(4)) * 36 * time.Hour
	if p.lab.Late.Until > 0 && p.random.IntN(6) == 0 {
		p.lab.Late.PerDay = 0
	}
	p.offset = time.Duration(1+p.random.IntN(3598)) * time.Second
	p.outageFrom = gitDeadline.Add(time.Duration(p.random.IntN(96)-60) * time.Hour)
	p.outageTo = p.outageFrom.Add(time.Duration(3+p.random.IntN(70)) * time.Hour)

	out := p.TempDir()
	time.Sleep(time.Until(gitDeadline.Add(-2 * oneDay)))
	starter := [2]string{"package toy // TestGreets0B\n", "package toy // TestCountsUp0A TestCountsForTwo0A\n"}
	p.push(p.commit(serverCommit{files: starter}))
	for range 10 {
		p.waitUntil(p.nextMoment(), p.offset, p.isUp)
		p.act()
		if p.random.IntN(5) == 0 && time.Since(p.deadline()) > p.lab.Late.Grace {
			time.Sleep(time.Second)
			if p.isUnseen() {
				p.checkUnseen(out)
			} else {
				p.settle(p.check(out))
			}
		}
	}
	p.waitUntil(gitDeadline.Add(14*oneDay), p.offset, p.isUp)
	p.extension += p.random.IntN(3) / 2
	if p.isUnseen() {
		p.checkUnseen(out)
		p.checkRecovery(out)
		return
	}
	g := p.check(out)
	if p.fetching == "hourly" {
		require.Equal(p, g.Commit, p.check(p.TempDir()).Commit, "a new report chooses another commit")
	}
}

// nextMoment returns a time in the next day or so, which is often close to the end of a period.
func (p *gitPair) nextMoment() time.Time {
	at := time.Now().Add(time.Duration(60+p.random.IntN(24*3600)) * time.Second)
	dayEnd := gitDeadline.Add(at.Sub(gitDeadline).Round(oneDay))
	if near := dayEnd.Add(time.Duration(p.random.IntN(3*3600)-5400) * time.Second); p.random.IntN(4) == 0 && time.Until(near) > 0 {
		return near
	}
	return at
}

// act lets a student do some work.
func (p *gitPair) act() {
	who := p.random.IntN(2)
	switch action := p.random.IntN(10); {
	case p.isLinear || action < 2: // pull first
		p.push(p.edit(p.main, who))
	case action == 2:
		p.side = p.edit(p.side, who)
		p.sideWork = append(p.sideWork, push{commit: p.side, at: time.Now()})
		return
	case action == 3 && p.sideWork != nil:
		p.push(p.merge(p.main, p.side, who))
		p.side = p.main
		p.sideWork = nil
	case action == 4: // git commit --amend, or a rebase onto a course update
		amended := p.all[p.main]
		amended.at = time.Now()
		p.push(p.commit(amended))
		p.hasRewrites = true
	case action == 5 && !p.isHonest: // the partner's work is forced away
		p.push(p.edit(p.clones[who], who))
		p.hasRewrites = true
	case p.clones[who] == p.main:
		p.push(p.edit(p.main, who))
	default: // the push is rejected until the student has pulled
		p.push(p.merge(p.edit(p.clones[who], who), p.main, who))
		p.hasRewrites = true
	}
	p.clones[who] = p.main
}

// edit commits a random version of a file.
func (p *gitPair) edit(parent, file int) int {
	c := serverCommit{files: p.all[parent].files, parents: []int{parent}}
	c.files[file] = fmt.Sprint("package toy // file ", file) // as in a real program, the two files are never the same
	for _, test := range [][]string{{"TestGreets0B"}, {"TestCountsUp0A", "TestCountsForTwo0A"}}[file] {
		if p.random.IntN(3) == 0 {
			c.files[file] += " " + test
		}
	}
	c.files[file] += fmt.Sprintln(" version", p.random.IntN(2)) // so that the same files sometimes return
	wrongDates := []time.Time{
		gitDeadline.Add(-time.Minute),  // forged
		time.Now().Add(-9 * time.Hour), // pushed later
		time.Now().AddDate(1, 0, 0),
		time.Now().AddDate(-1, 0, 0),
	}
	if i := p.random.IntN(3 * len(wrongDates)); i < len(wrongDates) && !p.isHonest {
		c.at = wrongDates[i]
	}
	return p.commit(c)
}

// merge takes one file from the first parent, and the other file from the second.
func (p *gitPair) merge(first, second, file int) int {
	files := p.all[second].files
	files[file] = p.all[first].files[file]
	return p.commit(serverCommit{files: files, parents: []int{first, second}})
}

// check updates the staff's clone, grades it, and compares the grade with the rule.
func (p *gitPair) check(out string) *marks.Grade {
	if p.isUp(time.Now()) {
		p.fetch()
	} else {
		p.pulledAt = time.Now()
	}
	g := p.gradeAt(p.main, out, p.extension)
	p.gradings = append(p.gradings, push{commit: p.main, at: time.Now()})
	isHeld := p.isHeld()
	p.wasHeld = p.wasHeld || isHeld
	p.Logf("%v: graded %g points, held %v, forced %q, extension %d. %v",
		time.Since(gitDeadline), g.Points, isHeld, p.listedCommit, p.extension, p.lab.Late)
	if p.listedCommit != "" {
		require.Equal(p, p.work.Git("rev-parse", p.listedCommit), g.Commit)
	}
	if isHeld && slices.Equal(slices.Compact(kindsOf(choose.OpenDoubts(g))), []commits.Kind{commits.WrongBranch}) {
		// No fetch can tell which branch the student meant, so this is the only hold that hourly fetches allow.
		require.Zero(p, g.Points)
		require.NotEmpty(p, p.sideWork)
		return g
	}
	if isHeld {
		require.NotEqual(p, "hourly", p.fetching, "a grade is held although no fetch is missing")
		isStale := p.fetches != nil && !p.fetches[len(p.fetches)-1].at.After(p.deadline().Add(p.lab.Late.Grace))
		require.False(p, p.isLinear && p.isHonest && !isStale && p.settledAt.IsZero(), "a linear history is held")
		return g
	}
	if p.settledAt.IsZero() {
		p.checkPoints(int(g.Points))
	} else if p.isHonest { // a decision doesn't cover later work
		later := slices.DeleteFunc(slices.Clone(p.pushes), func(s push) bool { return !s.at.After(p.settledAt) })
		require.True(p, int(g.Points) >= p.best(later) || p.wasPushedBetweenFetches())
	}
	return g
}

// checkPoints checks a grade that nobody has questioned.
func (p *gitPair) checkPoints(points int) {
	want := p.best(p.pushes)
	require.LessOrEqual(p, points, p.mostByEvidence(), "a fetch shows that the work was later")
	switch {
	case p.wasPushedBetweenFetches():
		if p.fetching == "hourly" {
			require.GreaterOrEqual(p, points, p.best(p.fetches), "the last fetch of a period found better work")
		}
	case p.fetching == "hourly", p.isHonest && !p.hasRewrites:
		require.Equal(p, want, points)
	case p.isHonest:
		// The grader can't know that a second parent had replaced a better commit.
		require.GreaterOrEqual(p, points, want)
	case p.isLinear:
		require.Equal(p, p.best(p.assumedPushes()), points)
	}
	if p.fetching == "never" && p.isHonest {
		require.GreaterOrEqual(p, points, p.best(p.sideWork), "another branch would earn more")
	}
}

func (p *gitPair) best(states []push) int {
	_, points := p.bruteForce(p.versions(states), p.deadline())
	return points
}

// wasPushedBetweenFetches reports whether any push came between two close fetches around the end of a period.
func (p *gitPair) wasPushedBetweenFetches() bool {
	for i := 1; i < len(p.fetches); i++ {
		from, to := p.fetches[i-1].at, p.fetches[i].at
		isBetween := func(s push) bool { return !s.at.Before(from) && !s.at.After(to) }
		surroundsEnd := p.lateDays(pushedCommit{at: from}, p.deadline()) != p.lateDays(pushedCommit{at: to}, p.deadline()) ||
			p.isClosed(from, p.deadline()) != p.isClosed(to, p.deadline())
		if to.Sub(from) <= 150*time.Minute && surroundsEnd && slices.ContainsFunc(p.pushes, isBetween) {
			return true
		}
	}
	return false
}

// lastLacking returns the time of the last fetch before a commit arrived, or zero.
func (p *gitPair) lastLacking(commit int) (at time.Time) {
	for i, f := range p.fetches {
		if (i == 0 || f.commit != p.fetches[i-1].commit) && p.contains(f.commit, commit) {
			break
		}
		at = f.at
	}
	return at
}

// assumedPushes returns the pushes of a linear history, if each commit was pushed at its date, but not before a fetch
// that lacked it and not after a fetch or a grading that had it.
func (p *gitPair) assumedPushes() (all []push) {
	for _, real := range slices.Backward(p.pushes) {
		limits := []time.Time{p.all[real.commit].at}
		for _, seen := range slices.Concat(p.fetches, p.gradings) {
			if seen.commit >= real.commit {
				limits = append(limits, seen.at)
			}
		}
		if all != nil {
			limits = append(limits, all[0].at) // pushing a commit also pushes its parent
		}
		at := slices.MinFunc(limits, time.Time.Compare)
		if lacked := p.lastLacking(real.commit); !at.After(lacked) {
			at = lacked.Add(time.Second)
		}
		all = slices.Insert(all, 0, push{commit: real.commit, at: at})
	}
	return all
}

// mostByEvidence returns the most points that any commit earns if it was pushed right after the last fetch that lacked it.
func (p *gitPair) mostByEvidence() (points int) {
	for commit := range p.all {
		points = max(points, p.best([]push{{commit: commit, at: p.lastLacking(commit)}}))
	}
	return points
}

// settle may confirm a held grade, or enter the right commit with its time.
func (p *gitPair) settle(g *marks.Grade) {
	if !p.isHeld() || p.fetching == "hourly" { // forcing a commit would cause further holds
		return
	}
	switch p.staff.IntN(3) {
	case 0:
		p.confirm(g)
		p.settledAt = time.Now()
	case 1:
		right, _ := p.bruteForce(p.versions(p.pushes), p.deadline())
		p.listedCommit = right.id
		p.listedTime = right.at.Format(time.RFC3339)
		p.settledAt = time.Now()
	}
}
