package class

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/trial/trialtest"
)

var histories = flag.Uint64("histories", 12, "the number of histories that TestEveryGradeFollowsTheRuleOrIsHeld draws")

// Partners commit, pull, merge and push, while the staff grade on random days, grant extensions and settle doubts. The
// brute-force grade comes from what the git server had at each moment, which the grader can't see.
func TestEveryGradeFollowsTheRuleOrIsHeld(t *testing.T) {
	toy := trialtest.Toy(t)
	seeds := *histories
	if testing.Short() {
		seeds = 2
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 1))
				p := &gitPair{gitStudent: newGitStudent(t, toy, random), random: random, isLinear: seed%3 == 0}
				p.lab.Late.Until = time.Duration(random.IntN(4)) * 36 * time.Hour
				if p.lab.Late.Until > 0 && random.IntN(6) == 0 {
					p.lab.Late.PerDay = 0
				}
				p.run()
			})
		})
	}
}

// A gitPair simulates two clones and their server. Commits are indexes in all.
type gitPair struct {
	*gitStudent
	random   *rand.Rand
	isLinear bool // there is only one clone and one branch

	all        []pairCommit
	stream     strings.Builder // the same commits, for git fast-import
	clones     [2]int
	main, side int

	pushes   []pushedCommit // every state of the server's main branch
	sideWork []pushedCommit // the commits on the side branch since it was last merged

	extension int          // in days
	forced    pushedCommit // zero unless the extensions file names a commit
	settledAt time.Time    // the staff have decided about the work up to this time
}

type pairCommit struct {
	pushedCommit
	files   [2]string // greet.go and counter.go
	parents []int
}

func (p *gitPair) deadline() time.Time { return gitDeadline.AddDate(0, 0, p.extension) }

func (p *gitPair) run() {
	out := p.TempDir()
	time.Sleep(time.Until(gitDeadline.Add(-oneDay)))
	p.push(p.commit([2]string{"package toy // TestGreets0B\n", "package toy // TestCountsUp0A TestCountsForTwo0A\n"}))
	for range 9 {
		time.Sleep(time.Duration(1+p.random.IntN(5)) * 6 * time.Hour)
		p.act()
		if p.random.IntN(3) == 0 && time.Since(p.deadline()) > p.lab.Late.Grace {
			p.settle(p.check(out))
		}
	}
	time.Sleep(30 * oneDay)
	p.extension += p.random.IntN(3) / 2
	p.check(out)
	p.settledAt = p.forced.at // a new report has no confirmations
	p.check(p.TempDir())
}

// act lets a student do some work and push it at once.
func (p *gitPair) act() {
	who := p.random.IntN(2)
	switch action := p.random.IntN(6); {
	case p.isLinear || action == 0: // pull first
		p.push(p.edit(p.main, who))
	case action == 1:
		p.side = p.edit(p.side, who)
		p.sideWork = append(p.sideWork, p.all[p.side].pushedCommit)
		return
	case action == 2 && p.sideWork != nil:
		p.push(p.merge(p.main, p.side, who))
		p.side = p.main
		p.sideWork = nil
	case p.clones[who] == p.main:
		p.push(p.edit(p.main, who))
	default: // the push is rejected until the student has pulled
		p.push(p.merge(p.edit(p.clones[who], who), p.main, who))
	}
	p.clones[who] = p.main
}

// edit commits a random version of a file.
func (p *gitPair) edit(parent, file int) int {
	files := p.all[parent].files
	files[file] = fmt.Sprint("package toy // file ", file) // as in a real program, the two files are never the same
	for _, test := range [][]string{{"TestGreets0B"}, {"TestCountsUp0A", "TestCountsForTwo0A"}}[file] {
		if p.random.IntN(3) == 0 {
			files[file] += " " + test
		}
	}
	files[file] += fmt.Sprintln(" version", p.random.IntN(2)) // so that the same files sometimes return
	return p.commit(files, parent)
}

// merge takes one file from the first parent, and the other file from the second.
func (p *gitPair) merge(first, second, file int) int {
	files := p.all[second].files
	files[file] = p.all[first].files[file]
	return p.commit(files, first, second)
}

// commit adds a commit, and tags it with its index.
func (p *gitPair) commit(files [2]string, parents ...int) int {
	i := len(p.all)
	c := pushedCommit{id: "c" + strconv.Itoa(i), code: files[0] + files[1], at: time.Now().UTC()}
	p.all = append(p.all, pairCommit{pushedCommit: c, files: files, parents: parents})
	p.Logf("%s: %v after the deadline, parents %v, %q", c.id, time.Since(gitDeadline), parents, files)
	fmt.Fprintf(&p.stream, "commit refs/tags/%s\nmark :%d\ncommitter A <a@example.org> %d +0000\ndata 0\n", c.id, i+1, c.at.Unix())
	for j, parent := range parents {
		fmt.Fprintf(&p.stream, "%s :%d\n", []string{"from", "merge"}[j], parent+1)
	}
	for j, name := range []string{"greet.go", "counter.go"} {
		fmt.Fprintf(&p.stream, "M 644 inline lab0-toy/%s\ndata %d\n%s\n", name, len(files[j]), files[j])
	}
	return i
}

func (p *gitPair) push(commit int) {
	p.main = commit
	p.pushes = append(p.pushes, p.all[commit].pushedCommit)
}

// firstParents returns the main branch as the staff's clone shows it, starting with the oldest commit.
func (p *gitPair) firstParents() (branch []pushedCommit) {
	for c := p.all[p.main]; ; c = p.all[c.parents[0]] {
		branch = slices.Insert(branch, 0, c.pushedCommit)
		if c.parents == nil {
			return branch
		}
	}
}

// check updates the staff's clone, grades it, and compares the grade with the rule.
func (p *gitPair) check(out string) *marks.Grade {
	branches := fmt.Sprintf("reset refs/heads/main\nfrom :%d\nreset refs/remotes/origin/side\nfrom :%d\n", p.main+1, p.side+1)
	git := exec.Command("git", "-C", p.work.Dir, "fast-import", "--force")
	git.Stdin = strings.NewReader(p.stream.String() + branches)
	require.NoError(p, git.Run())
	p.work.Git("reset", "-q", "--hard")

	g, _ := p.grade(out, p.extension)
	p.Logf("graded: %d points, held %v, forced %q, extension %d. %v", g.Points, p.isHeld(), p.forced.id, p.extension, p.lab.Late)
	if p.forced.id != "" {
		require.Equal(p, p.work.Git("rev-parse", p.forced.id), g.Commit)
	}
	if p.isHeld() {
		require.False(p, p.isLinear, "a linear history is held")
		return g
	}
	if p.settledAt.IsZero() {
		_, want := p.bruteForce(p.pushes, p.deadline())
		// A pull can turn a worse version into a second parent. The grader can't know that it was pushed in time.
		_, onFirstParents := p.bruteForce(p.firstParents(), p.deadline())
		require.Contains(p, []int{want, max(want, onFirstParents)}, g.Points)
	}
	for branch, history := range map[string][]pushedCommit{"main": p.pushes, "side": p.sideWork} {
		best, points := p.bruteForce(history, p.deadline())
		isSettled := slices.ContainsFunc(p.all, func(c pairCommit) bool {
			mayBeAbandoned := branch == "side" && p.lateDays(c.pushedCommit, p.deadline()) == 0
			return c.code == best.code && (!c.at.After(p.settledAt) || mayBeAbandoned)
		})
		require.True(p, points <= g.Points || isSettled, "%s on %s earns %d points", best.id, branch, points)
	}
	return g
}

// settle may confirm a held grade, or enter the right commit, with or without its time.
func (p *gitPair) settle(g *marks.Grade) {
	if !p.isHeld() {
		return
	}
	switch p.random.IntN(3) {
	case 0:
		p.confirm(g)
		p.settledAt = time.Now()
	case 1:
		p.forced, _ = p.bruteForce(p.pushes, p.deadline())
		p.listedCommit = p.forced.id
		p.listedTime = []string{"", p.forced.at.Format(time.RFC3339)}[p.random.IntN(2)]
		if p.forced.at.After(p.settledAt) {
			p.settledAt = p.forced.at
		}
	}
}
