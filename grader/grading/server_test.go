package grading

import (
	"fmt"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

// A gitServer simulates a student's repository, and knows when each commit was pushed. Commits are indexes in all. It
// must run in a synctest bubble.
type gitServer struct {
	*gitStudent

	all        []serverCommit
	stream     strings.Builder // the same commits, for git fast-import
	main, side int
	pushes     []push // every state of the main branch

	url     string
	fetches []push // what each successful fetch found

	pulledAt time.Time // when the staff last pulled by hand; may be zero
}

type serverCommit struct {
	files        [2]string // greet.go and counter.go
	parents      []int
	at, authored time.Time
}

// A push says that the main branch had a commit at a time.
type push struct {
	commit int
	at     time.Time

	// Only fetches have these.
	url  string
	side int
}

func tagOf(commit int) string { return "c" + strconv.Itoa(commit) }

// commit adds a commit, which is dated now unless it has dates, and tags it with its index.
func (s *gitServer) commit(c serverCommit) int {
	if c.at.IsZero() {
		c.at = time.Now()
	}
	if c.authored.IsZero() {
		c.authored = c.at
	}
	i := len(s.all)
	s.all = append(s.all, c)
	s.Logf("%s: dated %v, authored %v, parents %v, %q",
		tagOf(i), c.at.Sub(gitDeadline), c.authored.Sub(gitDeadline), c.parents, c.files)
	fmt.Fprintf(&s.stream, "commit refs/tags/%s\nmark :%d\n", tagOf(i), i+1)
	fmt.Fprintf(&s.stream, "author A <a@example.org> %d +0000\n", c.authored.Unix())
	fmt.Fprintf(&s.stream, "committer A <a@example.org> %d +0000\ndata <<END\n%d\nEND\n", c.at.Unix(), i)
	for j, parent := range c.parents {
		fmt.Fprintf(&s.stream, "%s :%d\n", []string{"from", "merge"}[j], parent+1)
	}
	for j, name := range []string{"greet.go", "counter.go"} {
		fmt.Fprintf(&s.stream, "M 644 inline lab0-toy/%s\ndata %d\n%s\n", name, len(c.files[j]), c.files[j])
	}
	return i
}

func (s *gitServer) push(commit int) {
	s.Logf("%v: pushed %s", time.Since(gitDeadline), tagOf(commit))
	s.main = commit
	s.pushes = append(s.pushes, push{commit: commit, at: time.Now()})
}

func (s *gitServer) fetch() {
	s.fetches = append(s.fetches, push{commit: s.main, at: time.Now(), url: s.url, side: s.side})
}

// waitUntil lets time pass. At each full hour plus offset, it fetches if isUp says so.
func (s *gitServer) waitUntil(end time.Time, offset time.Duration, isUp func(time.Time) bool) {
	for {
		next := time.Now().Add(-offset).Truncate(time.Hour).Add(time.Hour + offset)
		if next.After(end) {
			break
		}
		time.Sleep(time.Until(next))
		if s.pushes != nil && isUp(next) {
			s.fetch()
		}
	}
	time.Sleep(time.Until(end))
}

// gradeAt grades a clone whose main branch is at a commit.
func (s *gitServer) gradeAt(commit int, out string, extension int) *marks.Grade {
	branches := fmt.Sprintf("reset refs/heads/main\nfrom :%d\nreset refs/remotes/origin/side\nfrom :%d\n", commit+1, s.side+1)
	git := exec.Command("git", "-C", s.work.Dir, "fast-import", "--force")
	git.Stdin = strings.NewReader(s.stream.String() + branches)
	require.NoError(s, git.Run())
	s.work.Git("reset", "-q", "--hard")
	if !s.pulledAt.IsZero() {
		head := s.work.Git("rev-parse", "HEAD")
		entry := fmt.Sprintf("%s %[1]s A <a@example.org> %d +0000\tpull: Fast-forward\n", head, s.pulledAt.Unix())
		intaketest.Write(s.T, s.work.Dir, map[string]string{".git/logs/HEAD": entry})
	}
	s.writeRecord()
	g, _ := s.grade(out, extension)
	return g
}

// versions returns a list of states in the form that bruteForce takes.
func (s *gitServer) versions(states []push) (history []pushedCommit) {
	for _, p := range states {
		files := s.all[p.commit].files
		history = append(history, pushedCommit{id: tagOf(p.commit), code: files[0] + files[1], at: p.at})
	}
	return history
}

func (s *gitServer) contains(tip, commit int) bool {
	return tip == commit || slices.ContainsFunc(s.all[tip].parents, func(parent int) bool { return s.contains(parent, commit) })
}
