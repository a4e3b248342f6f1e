package labcheck

import (
	"context"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

// Answers measures how many statements of correct solutions "lab why" can explain. If it finds no failure for a
// statement, all tests are run without the statement to verify that answer. The answers are stored in Dir, so that
// an interrupted measurement can be resumed.
type Answers struct {
	Course    *runner.Course
	Solutions []Solution
	Only      *regexp.Regexp // selects the statements
	Count     int            // the sample size, divided evenly among the solutions; 0 means all statements
	Seed      uint64         // seeds the sample; a larger Count extends the same sample
	Public    bool           // use only the public tests, as students do
	Time      time.Duration  // the real time allowed for an answer, like "lab why -time"; 0 means the default
	Verbose   bool           // print all answers
	Dir       string         // the absolute path of the folder that stores the answers
	Out       io.Writer
	Progress  format.Progress
}

// A Solution is a correct program for a lab.
type Solution struct {
	Name  string // the name of the variant; "" for the reference or a submission
	Lab   *marks.Lab
	Files map[string][]byte
}

// VariantsOf returns the named variants of a lab. It skips variants that are not whole programs.
func VariantsOf(c *runner.Course, lab *marks.Lab, names []string) (all []Solution, err error) {
	variety, err := readVariants(c, lab)
	if err != nil {
		return nil, err
	}
	for _, v := range variety.all {
		if slices.Contains(names, v.Name) && len(v.Parts) > 0 {
			all = append(all, Solution{Name: v.Name, Lab: lab, Files: v.Files})
		}
	}
	return all, nil
}

// patience multiplies the time that a student's search may take, so that the results hardly depend on the load
// of the machine.
const patience = 20

// A subject is a solution with the statements that are measured.
type subject struct {
	Solution
	program *why.Program
	files   map[string][]byte // with switches
	drawn   []leaveout.Statement
}

func (s *subject) String() string {
	if s.Name == "" {
		return s.Lab.Dir
	}
	return s.Lab.Dir + ", " + s.Name
}

// A tally counts answers.
type tally struct {
	kinds map[string]int  // answers by kind; the key also names the file of package why that produces them
	times []time.Duration // the processor time of each answer

	all        int // all answers
	answered   int // answers that explain the statement
	unfinished int // searches that ran out of time
	nothing    int // finished searches that found no failure
	wrong      int // answers counted in nothing although a test fails without the statement
}

// Run computes the answers that are not stored yet, and prints the totals.
func (m *Answers) Run(ctx context.Context) error {
	subjects, all, err := m.draw()
	if err != nil {
		return err
	}
	t := &tally{kinds: make(map[string]int)}
	m.Progress.Start(all)
	for i := 0; i < len(subjects) && err == nil; i++ {
		if err = m.measure(ctx, subjects[i], t); err != nil {
			err = fmt.Errorf("%s: %w", subjects[i], err)
		}
	}
	m.Progress.End()
	t.print(m.Out)
	if t.all < all {
		fmt.Fprintf(m.Out, "%d of %d statements remain; rerun the same command to continue\n", all-t.all, all)
	}
	return err
}

// print prints the numbers.
func (t *tally) print(out io.Writer) {
	if t.all == 0 {
		return
	}
	slices.Sort(t.times)
	fmt.Fprintf(out, "%d of %d statements and conditions have an answer (%d%%)\n",
		t.answered, t.all, 100*t.answered/t.all)
	for _, kind := range slices.Sorted(maps.Keys(t.kinds)) {
		fmt.Fprintf(out, "%6d  %s\n", t.kinds[kind], kind)
	}
	fmt.Fprintf(out, "no failure was found for %d statements; removing %d of them does fail a test\n", t.nothing, t.wrong)
	fmt.Fprintf(out, "not finished: %d\n", t.unfinished)
	fmt.Fprintf(out, "CPU time per answer: median %.1fs, longest %.1fs\n",
		t.times[len(t.times)/2].Seconds(), t.times[len(t.times)-1].Seconds())
}

// draw returns the solutions with their sampled statements, and the total number of these statements.
func (m *Answers) draw() (subjects []*subject, all int, err error) {
	for _, s := range m.Solutions {
		program, files, err := withSwitches(s.Files)
		if err != nil {
			return nil, 0, fmt.Errorf("%s: %w", s.Lab.Dir, err)
		}
		sub := &subject{Solution: s, program: program, files: files, drawn: matching(program, m.Only)}
		if m.Count > 0 {
			random := rand.New(rand.NewPCG(m.Seed, uint64(len(subjects))))
			random.Shuffle(len(sub.drawn), func(i, j int) { sub.drawn[i], sub.drawn[j] = sub.drawn[j], sub.drawn[i] })
		}
		subjects = append(subjects, sub)
		all += len(sub.drawn)
	}
	if m.Count == 0 || m.Count >= all {
		return subjects, all, nil
	}
	taken := make([]int, len(subjects))
	for n := 0; n < m.Count; { // in turn
		for i := 0; i < len(subjects) && n < m.Count; i++ {
			if taken[i] < len(subjects[i].drawn) {
				taken[i]++
				n++
			}
		}
	}
	for i, s := range subjects {
		s.drawn = s.drawn[:taken[i]]
	}
	return subjects, m.Count, nil
}

// measure adds the answers for the statements of a solution to a tally.
func (m *Answers) measure(ctx context.Context, s *subject, t *tally) error {
	if len(s.drawn) == 0 {
		return nil
	}
	dir := filepath.Join(m.Dir, format.Slug(s.String()))
	if m.Time > 0 {
		dir += "-" + m.Time.String()
	}
	build := filepath.Join(dir, "build") // the same one each time, so that the same code gives the same binary
	if err := os.RemoveAll(build); err != nil {
		return err
	}
	defer os.RemoveAll(build)
	suite, err := buildSwitched(ctx, m.Course, s.Lab, s.files, build)
	if err != nil {
		return err
	}
	e, err := m.engine(ctx, s, suite)
	if err != nil {
		return err
	}
	binary, err := suite.Binary(ctx, false)
	if err != nil {
		return err
	}
	if e.Results, err = why.ResultsOf(dir, binary.Path); err != nil {
		return err
	}
	whole, err := e.Check(ctx)
	if err != nil {
		return err
	}
	var tests []string
	for _, p := range whole.Parts {
		if p.Failure == nil {
			tests = append(tests, p.Tests...)
		} else if m.Verbose {
			fmt.Fprintf(m.Out, "%s: part %s is skipped because the program fails %s: %s\n",
				s, p.Name, p.Failed, p.Failure.Text)
		}
	}
	for _, st := range s.drawn {
		a, err := m.answer(ctx, e, st)
		if err != nil {
			return fmt.Errorf("%s: %w", st, err)
		}
		wrong := ""
		if a.Kind == why.Nothing && !a.Unfinished() {
			test, f, err := e.Fails(ctx, tests, a.Without...)
			if err != nil {
				return fmt.Errorf("%s: %w", st, err)
			}
			if f != nil {
				wrong = fmt.Sprintf("\n    wrong: %s fails: %s", test, f.Text)
			}
		}
		t.add(&a, wrong != "")
		if m.Verbose || wrong != "" {
			answer := strings.Join(append([]string{a.Heading()}, a.Lines()...), "\n    ")
			fmt.Fprintf(m.Out, "%s: %s\n    %.1fs  %s%s\n", s, st, a.Tried.Used.Seconds(), answer, wrong)
		}
		m.Progress.Done(1)
	}
	return nil
}

// fileOf returns the file of package why from which the answers of a kind come.
func fileOf(kind why.Kind) string {
	switch kind {
	case why.Race:
		return "locks.go"
	case why.Stated:
		return "stated.go"
	}
	return "question.go"
}

// add counts an answer.
func (t *tally) add(a *why.Answer, wrong bool) {
	t.all++
	t.kinds[fmt.Sprintf("%s (%s)", a.Kind, fileOf(a.Kind))]++
	t.times = append(t.times, a.Tried.Used)
	switch {
	case a.Explains():
		t.answered++
	case a.Unfinished():
		t.unfinished++
	case a.Kind == why.Nothing:
		t.nothing++
	}
	if wrong {
		t.wrong++
	}
}

// engine returns an engine that answers as "lab why" does.
func (m *Answers) engine(ctx context.Context, s *subject, suite *runner.Suite) (*why.Engine, error) {
	binary, err := suite.Binary(ctx, false)
	if err != nil {
		return nil, err
	}
	runner := why.Local{Binary: binary.Path, Dir: binary.Dir, Slow: patience}
	if slices.ContainsFunc(s.drawn, s.program.Locks) {
		if racy, err := suite.Binary(ctx, true); err == nil {
			runner.Racy = racy.Path
		}
	}
	e := &why.Engine{Program: s.program, Runner: runner, Racy: runner.Racy != "", Slow: patience}
	if e.Parts, err = runner.Parts(ctx); err != nil {
		return nil, err
	}
	if e.Schedules, err = (why.Local{Dir: m.Course.Path(s.Lab.Dir)}).Schedules(); err != nil {
		return nil, err
	}
	if m.Public {
		given, err := m.Course.PublicNames(s.Lab)
		if err != nil {
			return nil, err
		}
		for i := range e.Parts {
			e.Parts[i].Tests = slices.DeleteFunc(e.Parts[i].Tests, func(test string) bool { return !given[test] })
		}
	}
	e.Parts = slices.DeleteFunc(e.Parts, func(p why.Part) bool { return len(p.Tests) == 0 })
	return e, nil
}

// answer returns the answer for a statement, and stores it.
func (m *Answers) answer(ctx context.Context, e *why.Engine, st leaveout.Statement) (why.Answer, error) {
	if known := e.Results.Experiment(st.Number).Answer; known != nil {
		return *known, nil
	}
	line := st
	if st.Of != 0 {
		line = e.Program.Statement(st.Of)
	}
	parts := 1 + len(e.Program.Further(line))
	one := *e
	if one.Time = why.LineTime / time.Duration(parts); m.Time > 0 {
		one.Time = m.Time / time.Duration(min(2, parts))
		one.Slow = 1
	}
	a, err := one.Why(ctx, st.Number)
	if err != nil {
		return a, err
	}
	e.Results.AddAnswer(a)
	return a, e.Results.Save()
}
