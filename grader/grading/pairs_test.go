package grading

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

var terms = flag.Uint64("terms", 6, "the number of random terms in TestGradesStayRightWhenPairsChange")

// In a term with three assignments, pairs form and split, and students join and drop. The staff hear of all changes, of
// some or of none. Every fifth class never changes.
func TestGradesStayRightWhenPairsChange(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	for seed := range *terms {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			c := newGitClass(t, seed)
			for c.assignment = range c.course.Labs[0].Parts {
				if seed%5 != 0 {
					c.change()
					if c.random.IntN(2) == 0 { // some changes come after the work has begun
						c.work()
						c.change()
					}
				}
				c.work()

				first := c.grade()
				c.checkFinalGrades(first)
				require.Equal(t, first, c.grade(), "only the staff may lift a hold")
				if seed%5 == 0 {
					require.NotContains(t, first, held, "nothing has changed in this class")
				}
				c.answerQuestions(first)
			}
		})
	}
}

// A gitClass is a model of who works where, and of what the staff know about it.
type gitClass struct {
	*testing.T
	random *rand.Rand
	course *runner.Course
	dir    string

	students     []*classmate
	logins       []string // of the students who may still join
	repositories map[string]*classRepository
	assignment   int // an index in the lab's parts
	pushes       int

	hearsPercent int  // how many of the changes the staff hear of
	keepsCells   bool // each roster has all the hand_in cells so far, and not just the new ones
}

type classmate struct {
	login    string // also the name of their own repository
	worksIn  string
	believed string // where the staff think that the student works
	cell     string
}

type classRepository struct {
	work      *intaketest.Work
	passes    [3]int       // the number of passed tests, by assignment
	authors   []*classmate // of the last push in this assignment
	isRemoved bool         // the staff have moved the clone away
}

const testsPerPart = 3

func newGitClass(t *testing.T, seed uint64) *gitClass {
	c := &gitClass{
		T:            t,
		random:       rand.New(rand.NewPCG(seed, 0)),
		course:       runnertest.Toy(t),
		dir:          t.TempDir(),
		logins:       strings.Fields("ada ben cleo dan eve finn gus hana ivo jun kai"),
		repositories: make(map[string]*classRepository),
		hearsPercent: []int{100, 0, 50}[seed%3],
		keepsCells:   seed%2 == 0,
	}
	lab := &c.course.Labs[0]
	lab.Late = marks.Late{PerDay: 1, Until: 2 * oneDay}
	lab.Parts = []marks.Part{{Name: "0A"}, {Name: "0B"}, {Name: "0C"}}
	for i, part := range lab.Parts {
		for n := range testsPerPart {
			lab.Parts[i].Tests = append(lab.Parts[i].Tests, marks.Test{Name: fmt.Sprint("TestNumber", n, part.Name), Points: 1})
		}
	}
	for range 5 {
		c.enrol()
	}
	for i, repository := range []string{"team", "team", "cleo", "cleo"} {
		c.students[i].worksIn = repository
		c.students[i].report()
	}
	c.create("team")
	return c
}

func (c *gitClass) enrol() {
	login := c.logins[0]
	c.logins = c.logins[1:]
	c.students = append(c.students, &classmate{login: login, worksIn: login, believed: login})
	c.create(login)
	c.Logf("%s joins", login)
}

// report lets the staff fill in the student's cell.
func (s *classmate) report() { s.believed, s.cell = s.worksIn, s.worksIn }

func (c *gitClass) create(name string) {
	c.repositories[name] = &classRepository{work: intaketest.NewWork(c.T)}
	c.commit(c.repositories[name], runnertest.ReadText(c.T, c.course.Path("lab0-toy/greet.go")))
}

func (c *gitClass) deadline() time.Time { return gitDeadline.AddDate(0, 0, 14*c.assignment) }

func (c *gitClass) commit(r *classRepository, code string) {
	c.pushes++
	at := c.deadline().AddDate(0, 0, -10).Add(time.Duration(c.pushes) * time.Hour)
	intaketest.Write(c.T, r.work.Dir, map[string]string{"lab0-toy/greet.go": code})
	r.work.Git("add", ".")
	git := exec.Command("git", "-C", r.work.Dir, "-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-qm", "work")
	git.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull,
		"GIT_AUTHOR_DATE="+at.Format(time.RFC3339), "GIT_COMMITTER_DATE="+at.Format(time.RFC3339))
	require.NoError(c, git.Run())
}

// those returns the students who pass a test.
func (c *gitClass) those(passes func(*classmate) bool) []*classmate {
	return slices.DeleteFunc(slices.Clone(c.students), func(s *classmate) bool { return !passes(s) })
}

// change lets a student join, drop, leave a partner or find a new one.
func (c *gitClass) change() {
	order := c.random.Perm(len(c.students))
	s, other := c.students[order[0]], c.students[order[1]]
	isHeard := c.random.IntN(100) < c.hearsPercent
	switch kind := c.random.IntN(6); {
	case kind == 0:
		c.enrol()
	case kind == 1 && len(c.students) > 3:
		c.drop(s, isHeard)
	case kind == 2:
		team := fmt.Sprint("team", c.pushes)
		c.create(team)
		c.move(team, isHeard, s, other)
	case kind == 3:
		c.move(other.worksIn, isHeard, s, other)
	default:
		c.move(s.login, isHeard, s)
	}
}

func (c *gitClass) move(repository string, isHeard bool, students ...*classmate) {
	fillsAllCells := c.random.IntN(3) > 0
	for _, s := range students {
		c.Logf("%s works in %s; the staff hear of it: %t", s.login, repository, isHeard)
		moves := s.believed != repository
		s.worksIn = repository
		if isHeard && (moves || fillsAllCells) {
			s.report()
		}
	}
}

// drop removes a student. Staff who follow the manual keep a clone in which they believe a partner to work.
func (c *gitClass) drop(s *classmate, followsManual bool) {
	c.students = c.those(func(other *classmate) bool { return other != s })
	for _, name := range []string{s.login, s.believed} {
		isUsed := func(other *classmate) bool { return other.believed == name && followsManual || other.login == name }
		c.repositories[name].isRemoved = !slices.ContainsFunc(c.students, isUsed)
		c.Logf("%s drops; the staff remove %s: %t", s.login, name, c.repositories[name].isRemoved)
	}
}

// work lets the students of each repository push a version of the assignment, in a random order.
func (c *gitClass) work() {
	names := slices.Sorted(maps.Keys(c.repositories))
	for _, i := range c.random.Perm(len(names)) {
		authors := c.those(func(s *classmate) bool { return s.worksIn == names[i] })
		if len(authors) == 0 || c.random.IntN(8) == 0 {
			continue
		}
		r := c.repositories[names[i]]
		r.authors = authors
		r.passes[c.assignment] = 1 + c.random.IntN(testsPerPart)
		code := fmt.Sprintf("package toy\n\nconst version = %d // passes", c.pushes)
		for assignment, part := range c.course.Labs[0].Parts {
			for _, test := range part.Tests[:r.passes[assignment]] {
				code += " " + test.Name
			}
		}
		c.commit(r, code+"\n")
		c.Logf("%s now passes %v", names[i], r.passes)
	}
}

func (c *gitClass) out() string { return filepath.Join(c.dir, "out", fmt.Sprint(c.assignment)) }

// grade takes the steps of Grading.Grade with -complete, and returns the final points of c.students.
func (c *gitClass) grade() []int {
	roster := "name,login,hand_in\n"
	for _, s := range c.students {
		roster += fmt.Sprintf("%s %[1]sson,%[1]s,%s\n", s.login, s.cell)
	}
	intaketest.Write(c.T, c.dir, map[string]string{"roster.csv": roster})
	clones := filepath.Join(c.dir, "submissions")
	require.NoError(c, os.RemoveAll(clones))
	for name, r := range c.repositories {
		if !r.isRemoved {
			require.NoError(c, os.CopyFS(filepath.Join(clones, name), os.DirFS(r.work.Dir)))
		}
	}
	o := Options{Lab: "lab0-toy", Runs: 1, Jobs: 2, Out: c.out(), Paths: []string{clones}, Complete: true,
		Parts:  []string{c.course.Labs[0].Parts[c.assignment].Name},
		Roster: filepath.Join(c.dir, "roster.csv"),
		Dates:  deadline.Dates{Deadline: c.deadline().Format(time.RFC3339), Zone: "UTC"}}
	lab, err := o.GradedLab(c.course)
	require.NoError(c, err)
	o.Neighbours = Term.Neighbours
	gr, err := Find(c.Context(), c.course, lab, o, withoutSandbox)
	require.NoError(c, err)
	pages, err := gr.newReport()
	require.NoError(c, err)
	var grades []*marks.Grade
	for _, h := range gr.Class.Sources() {
		g := chooser{class: gr.Class}.Choose(h, func(version intake.Source) *marks.Grade { return c.score(gr, version) })
		gr.Class.Entry(g.ID).Describe(g)
		require.NoError(c, pages.StudentIn(gr.draft(), g, nil))
		grades = append(grades, g)
	}
	_, err = gr.publish(pages, grades)
	require.NoError(c, err)
	c.Logf("graded %s with\n%s", o.Parts, roster)
	return c.finalPoints()
}

// score passes the tests that the submission names.
func (c *gitClass) score(gr *Grading, h intake.Source) *marks.Grade {
	sub, err := c.course.Read(h, gr.Lab)
	require.NoError(c, err)
	results := make(marks.Results)
	for test := range gr.Lab.Tests() {
		results[test.Name] = []marks.Outcome{{Verdict: marks.Fail}}
		if strings.Contains(string(sub.Files["greet.go"]), test.Name) {
			results[test.Name][0].Verdict = marks.Pass
		}
	}
	g := marks.Score(gr.Lab, sub.Submitted(), marks.Plan{Runs: 1}, nil, results, nil)
	g.ID, g.People, g.Keys, g.Commit = h.ID, h.People, h.Keys, sub.Commit.ID
	g.BeLate(gr.Lab.Late.Lateness(h.AtCommit(*sub.Commit).Timing()))
	return g
}

func (c *gitClass) stored() *Stored {
	stored, err := Open(c.course, c.out())
	require.NoError(c, err)
	return stored
}

func (c *gitClass) finalPoints() (points []int) {
	all, err := Term.Standings(c.course, c.stored())
	require.NoError(c, err)
	for _, s := range c.students {
		standing := all[slices.IndexFunc(all, func(row review.Standing) bool { return row.Person.Login == s.login })]
		if standing.Open != "" {
			c.Logf("%s is held: %s", s.login, standing.Open)
			standing.Points = held
		}
		points = append(points, int(standing.Points))
	}
	return points
}

func (c *gitClass) checkFinalGrades(points []int) {
	for i, s := range c.students {
		if points[i] == held {
			continue
		}
		if own := c.repositories[s.login]; slices.Contains(own.authors, s) {
			require.GreaterOrEqual(c, points[i], own.passes[c.assignment], "the work in %s's own repository", s.login)
		}
		if s.believed == s.worksIn {
			require.Equal(c, c.repositories[s.worksIn].passes[c.assignment], points[i], "the staff knew where %s worked", s.login)
		}
	}
}

// answerQuestions asks each held student where they work, and follows the grader's advice. It ends the assignment.
func (c *gitClass) answerQuestions(points []int) {
	for round := 0; slices.Contains(points, held); round++ {
		require.Less(c, round, len(c.students), "the questions must come to an end")
		isNews := false
		for i, s := range c.students {
			if r := c.repositories[s.worksIn]; points[i] == held && (s.cell != s.worksIn || r.isRemoved) {
				s.report()
				r.isRemoved = false
				isNews = true
			}
		}
		if !isNews {
			c.confirmAll()
		}
		points = c.grade()
		require.True(c, isNews || !slices.Contains(points, held), "a confirmation must last")
	}
	for i, s := range c.students {
		if s.believed == s.worksIn {
			require.Equal(c, c.repositories[s.worksIn].passes[c.assignment], points[i], "after the answers about %s", s.login)
		}
		if !c.keepsCells {
			s.cell = ""
		}
	}
	for _, r := range c.repositories {
		r.authors = nil
	}
}

// confirmAll runs override -replace until no grade is held.
func (c *gitClass) confirmAll() {
	for range 2 * len(c.students) {
		if i := slices.Index(c.finalPoints(), held); i >= 0 {
			_, err := c.stored().Answer(replacing(c.students[i].login))
			require.NoError(c, err)
		}
	}
}
