package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/intake/class"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
)

const oneDay = 24 * time.Hour

var gitDeadline = time.Date(2020, 11, 10, 17, 0, 0, 0, time.UTC)

// For random histories, late rules, extensions and grading days, the grader picks the same commit as a brute-force
// application of the rule, in both a reused and a fresh folder.
func TestTheBestCommitCounts(t *testing.T) {
	toy := runnertest.Toy(t)
	for seed := range uint64(8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			s := newGitStudent(t, toy, random)
			reused := t.TempDir()
			pushed, extension := 0, 0
			var finals []string // the commits behind the final grades in that folder
			for pushed < len(s.history) {
				pushed = min(len(s.history), pushed+2+random.IntN(5))
				extension += random.IntN(3) / 2
				s.work.Git("reset", "-q", "--hard", s.history[pushed-1].id)
				deadline := gitDeadline.AddDate(0, 0, extension)
				for out, kept := range map[string][]string{reused: finals, t.TempDir(): nil} {
					want, points := s.bruteForce(s.history[:pushed], deadline, kept...)
					g, graded := s.grade(out, extension)
					if out == reused && !g.Provisional {
						finals = append(finals, g.Commit)
					}
					require.Equal(t, float64(points), g.Points)
					require.Equal(t, want.code, s.history[slices.IndexFunc(s.history, func(c pushedCommit) bool { return c.id == g.Commit })].code)
					require.True(t, out == reused || want.id == g.Commit)
					require.Len(t, slices.Compact(slices.Sorted(slices.Values(graded))), len(graded), "files were graded twice")
					for _, d := range choose.OpenDoubts(g) {
						// The real clock is years past the deadline, so every new commit was missing when it was due.
						require.True(t, out == reused && d.Kind == commits.Appeared, d)
					}
				}
			}
		})
	}
}

// Late commits that don't touch the lab cause no extra runs, even if the student has lost points.
func TestNoExtraRunsWithoutLateChanges(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	const code = "package toy // TestCountsUp0A\n"
	s.setHistory([]pushedCommit{
		{at: gitDeadline.Add(-2 * oneDay), code: "package toy\n"},
		{at: gitDeadline.Add(-oneDay), code: code},
		{at: gitDeadline.Add(oneDay), code: code},
	})
	g, graded := s.grade(t.TempDir(), 0)
	require.Equal(t, []string{code}, graded)
	require.Len(t, g.Choice.Candidates, 1)
}

// Giving up on a file can repair other parts. In a linear history, that is ordinary late work.
func TestRestoringAStubIsLateWork(t *testing.T) {
	toy := runnertest.Toy(t)
	s := newGitStudent(t, toy, rand.New(rand.NewPCG(1, 0)))
	s.lab.Late = marks.Late{PerDay: 1}
	s.setHistory([]pushedCommit{
		{at: gitDeadline, code: "package toy // TestCountsUp0A\n"},
		{at: gitDeadline.Add(oneDay), code: runnertest.ReadText(t, toy.Path("lab0-toy/greet.go"))},
	})
	g, _ := s.grade(t.TempDir(), 0)
	require.Equal(t, float64(g.Max-1), g.Points)
	require.False(t, s.isHeld())
}

// A rebase moves every commit to the same day, which must not silently raise the penalty for slightly late work.
func TestRebasedLateWorkIsInDoubt(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	s.lab.Late = marks.Late{PerDay: 1, Most: 5}
	rebased := gitDeadline.Add(9 * oneDay)
	s.setHistory([]pushedCommit{
		{at: rebased, authored: gitDeadline.Add(oneDay), code: "package toy\n"},
		{at: rebased, code: "package toy // a comment\n"},
	})
	g, _ := s.grade(t.TempDir(), 0)
	open := choose.OpenDoubts(g)
	require.Len(t, open, 1)
	require.Equal(t, s.history[0].id, open[0].Commit.ID)
}

// A commit from a computer with the wrong date must not silently hide the real on-time work.
func TestAnOnTimeDateAfterLateWorkIsInDoubt(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	const broken = "package toy // TestCountsUp0A\n"
	s.setHistory([]pushedCommit{
		{at: gitDeadline.Add(-oneDay), code: "package toy\n"},
		{at: gitDeadline.Add(oneDay), code: broken},
		{at: gitDeadline.Add(-2 * oneDay), code: broken},
	})
	g, _ := s.grade(t.TempDir(), 0)
	open := choose.OpenDoubts(g)
	require.Len(t, open, 1)
	require.Equal(t, s.history[2].id, open[0].Commit.ID)
}

func TestWorkThatAppearsAfterAnExtensionIsInDoubt(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	out := t.TempDir()
	s.setHistory([]pushedCommit{{at: gitDeadline, code: "package toy // TestCountsUp0A\n"}})
	s.grade(out, 0)
	s.grade(out, 2)
	s.setHistory(append(s.history, pushedCommit{at: gitDeadline.Add(oneDay), code: "package toy\n"}))
	g, _ := s.grade(out, 2)
	require.Len(t, choose.OpenDoubts(g), 1)
}

func TestWorkThatAppearsAfterItsLateDayIsInDoubt(t *testing.T) {
	for days, doubts := range map[int]int{1: 1, 3: 0} { // the penalty can't rise after the third day
		s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
		s.lab.Late = marks.Late{PerDay: 1, Most: 3}
		out := t.TempDir()
		s.setHistory([]pushedCommit{{at: gitDeadline, code: "package toy // TestCountsUp0A\n"}})
		s.grade(out, 0)
		s.setHistory(append(s.history, pushedCommit{at: gitDeadline.AddDate(0, 0, days), code: "package toy\n"}))
		for range 2 {
			g, _ := s.grade(out, 0)
			require.Equal(t, float64(g.Max-days), g.Points)
			require.Len(t, choose.OpenDoubts(g), doubts)
		}
	}
}

func TestAnAmbiguousExtensionIsInDoubt(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	dir := t.TempDir()
	o := Options{Roster: filepath.Join(dir, "roster.csv"),
		Extensions: filepath.Join(dir, "extensions.csv")}
	roster := "name,email,hand_in\nKim Lee,a@example.org," + filepath.Base(s.work.Dir) + "\nKim Lee,b@example.org,none\n"
	require.NoError(t, os.WriteFile(o.Roster, []byte(roster), 0o644))
	for student, doubts := range map[string]int{"Kim Lee": 1, "b@example.org": 0} {
		require.NoError(t, os.WriteFile(o.Extensions, []byte("student,deadline\n"+student+",2 days\n"), 0o644))
		require.Len(t, s.find(o).Doubts, doubts)
	}
}

func TestAForcedCommitMentionsNewerWorkThatCannotBeGraded(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	check := func(code string) {
		s.setHistory([]pushedCommit{{at: gitDeadline, code: "package toy\n"}, {at: gitDeadline.Add(oneDay), code: code}})
		var o Options
		o.Revision = s.history[0].id
		r := s.find(o)
		newer := intake.Source{Path: s.work.Dir, Revision: intake.Revision{Name: r.Newer.ID}}
		require.NotEmpty(t, s.course.Inspect(newer, s.lab).Faulty)
		require.Equal(t, s.history[1].id, r.Newer.ID)
	}
	check("package toy\n" + strings.Repeat("// too large\n", 1<<19))
	s.lab = &s.course.Labs[1] // it needs the files of two labs
	check("package toy // newer\n")
}

// Older work on another branch holds a grade only if it would earn more.
func TestOlderWorkOnAnotherBranch(t *testing.T) {
	for _, test := range []struct {
		name, file, fails string
		isSquashed        bool
		doubts            int
	}{
		{name: "better", file: "greet.go", doubts: 1},
		{name: "abandoned", file: "greet.go", fails: "TestCountsUp0A TestGreets0B"},
		{name: "squashed late", file: "greet.go", isSquashed: true, doubts: 1},
		{name: "another file", file: "counter.go", doubts: 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
			finished := "package toy // finished " + test.fails + "\n"
			history := []pushedCommit{{at: gitDeadline, code: "package toy // TestCountsUp0A\n"}}
			if test.isSquashed {
				history = append(history, pushedCommit{at: gitDeadline.Add(oneDay), code: finished})
			}
			s.setHistory(history)
			s.importBranch("side", test.file, []pushedCommit{{at: gitDeadline.Add(-oneDay), code: finished}})
			g, _ := s.grade(t.TempDir(), 0)
			require.Len(t, choose.OpenDoubts(g), test.doubts)
		})
	}
}

func TestAConfirmationSurvivesAnotherVersionOfTheSameFiles(t *testing.T) {
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	s.setHistory([]pushedCommit{{at: gitDeadline, code: "package toy // TestCountsUp0A\n"}})
	s.importBranch("side", "greet.go", []pushedCommit{{at: gitDeadline, code: "package toy\r\n"}})
	g, _ := s.grade(t.TempDir(), 0)
	g.Choice.Doubts[0].Files = "with CRLF"
	require.NoError(t, disk.WriteJSON(filepath.Join(s.out, "staff", g.Slug, record.GradeFile), g))
	r := s.find(Options{Out: s.out})
	r.KeepKeys(g)
	require.Equal(t, g.Choice.Doubts[0].Key(), r.Doubts[0].Key())
}

func TestABatchQueuesEveryDistinctCandidate(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles the candidates")
	}
	s := newGitStudent(t, runnertest.Toy(t), rand.New(rand.NewPCG(1, 0)))
	s.lab.Late = marks.Late{PerDay: 1}
	const code = "package toy\n\nfunc Greet(name string) string { return name }\n"
	s.setHistory([]pushedCommit{
		{at: gitDeadline, code: code},
		{at: gitDeadline.Add(oneDay), code: code + "// a comment\n"},
		{at: gitDeadline.Add(2 * oneDay), code: code},
	})
	o := Options{Lab: s.lab.Dir, Runs: 1, Jobs: 1, Out: t.TempDir(), Paths: []string{s.work.Dir}, Elsewhere: true,
		Deadline: gitDeadline.Format(time.RFC3339),
		DB:       Database(filepath.Join(t.TempDir(), "runs.db"))}
	c, err := Find(t.Context(), s.course, s.lab, o, withoutSandbox)
	require.NoError(t, err)
	_, err = c.Enqueue(t.Context())
	require.NoError(t, err)

	db, err := store.Open(t.Context(), string(o.DB), store.Work)
	require.NoError(t, err)
	defer db.Close()
	tasks, err := db.Needs(t.Context())
	require.NoError(t, err)
	require.Len(t, slices.DeleteFunc(tasks, func(n store.Need) bool { return n.Student == Reference }), 2)
}

func withoutSandbox(context.Context) (sandbox.Sandbox, error) { return nil, nil }

// A pushedCommit has one graded file, which names the tests that it fails.
type pushedCommit struct {
	id, code string
	at       time.Time
	authored time.Time // zero if it equals at
}

// A gitStudent is a class with one repository.
type gitStudent struct {
	*testing.T
	course  *runner.Course
	lab     *marks.Lab
	work    *intaketest.Work
	history []pushedCommit
	folder  string // if set, it is graded instead of work

	listedCommit, listedTime string // the cells in the extensions file
	out                      string // the report of the last grading
}

func newGitStudent(t *testing.T, toy *runner.Course, random *rand.Rand) *gitStudent {
	s := &gitStudent{T: t, work: intaketest.NewWork(t)}
	s.course = &runner.Course{Root: toy.Root, Labs: slices.Clone(toy.Labs), Main: toy.Main}
	s.lab = &s.course.Labs[0]
	s.lab.Late = marks.Late{PerDay: 1 + random.IntN(2), Most: random.IntN(5), Grace: time.Duration(random.IntN(2)) * 6 * time.Hour}
	history := make([]pushedCommit, 4+random.IntN(5))
	at := gitDeadline.Add(-oneDay)
	for i := range history {
		at = at.Add(time.Duration(1+random.IntN(6)) * 6 * time.Hour) // often exactly at the end of a day
		code := "package toy // fails"
		for test := range s.lab.Tests() {
			if random.IntN(i+3) < 2 {
				code += " " + test.Name
			}
		}
		history[i] = pushedCommit{at: at, code: code + "\n"}
	}
	s.setHistory(history)
	return s
}

func (s *gitStudent) importBranch(branch, file string, history []pushedCommit) {
	var stream strings.Builder
	for _, c := range history {
		fmt.Fprintf(&stream, "commit refs/heads/%s\nauthor A <a@example.org> %d +0000\n", branch, cmp.Or(c.authored, c.at).Unix())
		fmt.Fprintf(&stream, "committer A <a@example.org> %d +0000\ndata 0\n", c.at.Unix())
		fmt.Fprintf(&stream, "M 644 inline lab0-toy/%s\ndata %d\n%s\n", file, len(c.code), c.code)
	}
	git := exec.Command("git", "-C", s.work.Dir, "fast-import", "--force")
	git.Stdin = strings.NewReader(stream.String())
	require.NoError(s, git.Run())
}

func (s *gitStudent) setHistory(history []pushedCommit) {
	s.importBranch("main", "greet.go", history)
	s.work.Git("reset", "-q", "--hard")
	for i, id := range strings.Fields(s.work.Git("rev-list", "--reverse", "main")) {
		history[i].id = id
	}
	s.history = history
}

func (s *gitStudent) lateDays(c pushedCommit, deadline time.Time) int {
	if by := c.at.Sub(deadline); by > s.lab.Late.Grace {
		return int((by + oneDay - 1) / oneDay)
	}
	return 0
}

func (s *gitStudent) isClosed(at, deadline time.Time) bool {
	return s.lab.Late.Until > 0 && at.After(deadline.Add(s.lab.Late.Until))
}

// bruteForce applies the rule in the syllabus without skipping any candidates. finals lists the commits that have had a
// final grade.
func (s *gitStudent) bruteForce(history []pushedCommit, deadline time.Time, finals ...string) (best pushedCommit, points int) {
	late := s.lab.Late
	points = -1
	replacedAt := -1 // the penalty of the best commit, if only an earlier grade makes it a candidate
	history = slices.DeleteFunc(slices.Clone(history), func(c pushedCommit) bool { return s.isClosed(c.at, deadline) })
	for i, c := range history {
		days := s.lateDays(c, deadline)
		isPastLimit := late.Most > 0 && (days-1)*late.PerDay >= late.Most
		isReplaced := i < len(history)-1 && (isPastLimit || s.lateDays(history[i+1], deadline) == days)
		if isReplaced && !slices.Contains(finals, c.id) {
			continue
		}
		penalty := days * late.PerDay
		if late.Most > 0 {
			penalty = min(penalty, late.Most)
		}
		earned := -penalty
		for test := range s.lab.Tests() {
			if !strings.Contains(c.code, test.Name) {
				earned += test.Points
			}
		}
		if max(0, earned) > points || max(0, earned) == points && penalty == replacedAt && c.code != best.code {
			best, points, replacedAt = c, max(0, earned), -1
			if isReplaced {
				replacedAt = penalty
			}
		}
	}
	return best, max(0, points)
}

// find reads the repository without grading it.
func (s *gitStudent) find(o Options) *class.Repository {
	return s.findClass(o).Entries[0].Repository
}

func (s *gitStudent) findClass(o Options) *class.Class {
	o.Lab, o.Runs, o.Jobs = s.lab.Dir, 1, 1
	o.Out, o.Paths = cmp.Or(o.Out, s.TempDir()), []string{cmp.Or(s.folder, s.work.Dir)}
	o.Deadline = gitDeadline.Format(time.RFC3339)
	c, err := Find(s.Context(), s.course, s.lab, o, withoutSandbox)
	require.NoError(s, err)
	return c.Class
}

// grade takes the steps of Grading.Grade without running tests. It also returns the code of each commit that it graded.
func (s *gitStudent) grade(out string, extension int) (g *marks.Grade, graded []string) {
	o := Options{Lab: s.lab.Dir, Runs: 1, Jobs: 1, Out: out, Paths: []string{cmp.Or(s.folder, s.work.Dir)},
		Complete: s.folder != "",
		Dates:    deadline.Dates{Deadline: gitDeadline.Format(time.RFC3339), Zone: "Asia/Kolkata"}}
	o.Extensions = filepath.Join(s.TempDir(), "extensions.csv")
	extraTime := ""
	if extension > 0 {
		extraTime = fmt.Sprint(extension, " days")
	}
	list := fmt.Appendf(nil, "student,deadline,commit,handed in\n%s,%s,%s,%s\n",
		filepath.Base(s.work.Dir), extraTime, s.listedCommit, s.listedTime)
	require.NoError(s, os.WriteFile(o.Extensions, list, 0o644))
	c, err := Find(s.Context(), s.course, s.lab, o, withoutSandbox)
	require.NoError(s, err)
	pages, err := c.newReport()
	require.NoError(s, err)
	g = chooser{class: c.Class}.Choose(c.Class.Sources()[0], func(h intake.Source) *marks.Grade {
		sub, err := s.course.Read(h, s.lab)
		if rejection, ok := errors.AsType[*marks.Rejection](err); ok && s.folder != "" {
			g := marks.Score(s.lab, sub.Submitted(), marks.Plan{Runs: 1}, nil, nil, rejection)
			g.ID = h.ID
			return g
		}
		require.NoError(s, err)
		code := string(sub.Files["greet.go"]) + string(sub.Files["counter.go"])
		graded = append(graded, code)
		results := make(marks.Results)
		for test := range s.lab.Tests() {
			results[test.Name] = []marks.Outcome{{Verdict: marks.Pass}}
			if strings.Contains(code, test.Name) {
				results[test.Name][0].Verdict = marks.Fail
			}
		}
		g := marks.Score(s.lab, sub.Submitted(), marks.Plan{Runs: 1}, nil, results, nil)
		g.ID = h.ID
		g.Commit = sub.Commit.ID
		g.BeLate(s.lab.Late.Lateness(h.AtCommit(*sub.Commit).Timing()))
		return g
	})
	require.NoError(s, errors.Join(disk.MkdirAll(out), c.createDraft(), pages.StudentIn(c.draft(), g, nil)))
	briefing, err := c.publish(pages, []*marks.Grade{g})
	require.NoError(s, err)
	s.out = out
	return briefing.Outcome.Graded[0], graded
}

// isHeld reports whether the last grading left the student out of the upload.
func (s *gitStudent) isHeld() bool {
	upload := runnertest.ReadText(s.T, filepath.Join(s.out, "canvas.csv"))
	return !strings.Contains(upload, "\n"+filepath.Base(s.work.Dir)+",")
}

// confirm does what override -replace does.
func (s *gitStudent) confirm(g *marks.Grade) {
	stored, err := Open(s.course, s.out)
	require.NoError(s, err)
	stored.Lab = s.lab
	_, err = stored.Answer(replacing(g.Student))
	require.NoError(s, err)
	require.False(s, s.isHeld())
}
