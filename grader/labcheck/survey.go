package labcheck

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/mutate"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

// A Survey makes one small mistake at a time in a correct solution, and runs the hidden suite until a test fails.
// If none does, a test is missing, or the program is still correct.
type Survey struct {
	Course   *runner.Course
	Lab      *marks.Lab
	Files    map[string][]byte // the solution
	Plan     marks.Plan        // the number of runs and their seeds
	Jobs     int               // how many programs are tested concurrently
	Only     *regexp.Regexp    // selects the statements or changes by place, text or function
	Changes  int               // how many changes of package mutate to sample; if 0, each statement is left out instead
	Seed     uint64            // seeds the sample
	Mistakes string            // if not "", a folder of programs with one mistake each, which are tested instead
	Foreign  bool              // the solution may fail some tests, which are then left out
	Reasons  []Reason          // explain mistakes that no test needs to find
	Verbose  bool              // also print the mistakes that a test finds
	Scratch  string            // the absolute path of a temporary folder, which the caller removes
	Out      io.Writer
	Progress format.Progress

	slots runner.Slots // enforces Jobs

	mu     sync.Mutex     // protects the fields below, and the counts and the output of Run
	kills  map[string]int // by test name: for how many programs it was the first test to fail
	faulty []string       // the tests that the solution itself fails
}

// A mistake is one program of a survey.
type mistake struct {
	text      string
	function  string
	explained func(Reason) bool
	suite     func(dir string) *runner.Suite // its runs leave their files in dir
}

// Run prints the mistakes that no test finds, and returns how many of them have no reason.
func (s *Survey) Run(ctx context.Context) (unexplained int, err error) {
	begin := time.Now()
	s.slots = runner.NewSlots(s.Jobs)
	s.kills = make(map[string]int)
	kind := "statements and conditions"
	mistakes := s.withoutStatements
	if s.Changes > 0 {
		kind = "changes"
		mistakes = s.changed
	}
	if s.Mistakes != "" {
		kind = "programs"
		mistakes = s.written
	}
	correct, all, err := mistakes(ctx)
	if err != nil {
		return 0, err
	}
	for {
		failure, err := s.fails(ctx, correct)
		if err != nil {
			return 0, err
		}
		if failure == nil {
			break
		}
		if !s.Foreign {
			return 0, fmt.Errorf("%s fails even without an injected bug: %s", s.Lab.Dir, failure.Line())
		}
		fmt.Fprintf(s.Out, "skipped because it fails even without an injected bug: %s\n", failure.Line())
		s.faulty = append(s.faulty, failure.Test)
	}
	clear(s.kills)
	total := len(all)
	found, explained := 0, 0
	hasReason := func(m mistake) bool { return slices.ContainsFunc(s.Reasons, m.explained) }
	if s.Changes > 0 { // a reason holds for all changes of a statement, even if a test finds them
		all = slices.DeleteFunc(all, hasReason)
		explained = total - len(all)
	}
	s.Progress.Start(len(all))
	workers, inner := errgroup.WithContext(ctx)
	workers.SetLimit(s.Jobs)
	for i, m := range all {
		workers.Go(func() error {
			dir := filepath.Join(s.Scratch, fmt.Sprint(i+1))
			defer os.RemoveAll(dir)
			failure, err := s.fails(inner, m.suite(dir))
			if err != nil {
				return err
			}
			s.Progress.Done(1)
			s.mu.Lock()
			defer s.mu.Unlock()
			switch {
			case failure != nil:
				found++
				if hasReason(m) {
					fmt.Fprintf(s.Out, "%s\n    is listed with a reason, but %s\n", m.text, failure.Line())
				} else if s.Verbose {
					fmt.Fprintf(s.Out, "%s\n    %s\n", m.text, failure.Line())
				}
			case hasReason(m):
				explained++
			default:
				unexplained++
				fmt.Fprintf(s.Out, "%s\n    no test fails (in %s)\n", m.text, m.function)
			}
			return nil
		})
	}
	err = workers.Wait()
	s.Progress.End()
	if err != nil {
		return 0, err
	}
	fmt.Fprintf(s.Out, "%s: %d %s; tests fail for %d, %d others have a reason, %d have none (%s)\n",
		s.Lab.Dir, total, kind, found, explained, unexplained, format.Round(time.Since(begin)))
	return unexplained, nil
}

// withoutStatements returns the program with all statements, and one without each of them.
func (s *Survey) withoutStatements(ctx context.Context) (*runner.Suite, []mistake, error) {
	program, files, err := withSwitches(s.Files)
	if err != nil {
		return nil, nil, err
	}
	suite, err := buildSwitched(ctx, s.Course, s.Lab, files, filepath.Join(s.Scratch, "build"))
	if err != nil {
		return nil, nil, err
	}
	var all []mistake
	for _, st := range matching(program, s.Only) {
		all = append(all, mistake{
			text:      st.String(),
			function:  st.Function,
			explained: func(r Reason) bool { return r.explains(st) },
			suite: func(dir string) *runner.Suite {
				return suite.With(leaveout.Variable, fmt.Sprint(st.Number), dir)
			},
		})
	}
	return suite.With(leaveout.Variable, "0", filepath.Join(s.Scratch, "0")), all, nil
}

// changed returns the solution, and one with each change that was drawn.
func (s *Survey) changed(ctx context.Context) (*runner.Suite, []mistake, error) {
	program, changes, err := changesOf(ctx, s.Course, s.Lab, s.Files)
	if err != nil {
		return nil, nil, err
	}
	changes = slices.DeleteFunc(changes, func(c mutate.Change) bool {
		return !s.Only.MatchString(c.String() + " " + c.Function)
	})
	changes = program.Draw(changes, s.Changes, s.Seed)
	solutions := make(map[string]map[string][]byte)
	for i, c := range changes {
		files := maps.Clone(s.Files)
		changed, _ := program.Apply(c)
		maps.Copy(files, changed)
		solutions[fmt.Sprint(i)] = files
	}
	shared, names, err := s.share(ctx, solutions)
	if err != nil {
		return nil, nil, err
	}
	var all []mistake
	for i, c := range changes {
		name := fmt.Sprint(i)
		if !slices.Contains(names, name) { // its function has a label
			continue
		}
		all = append(all, mistake{
			text:      c.String(),
			function:  c.Function,
			explained: func(r Reason) bool { return r.explainsChange(c) },
			suite: func(dir string) *runner.Suite {
				return shared.Solution(name, dir)
			},
		})
	}
	return shared.Solution("none", filepath.Join(s.Scratch, "none")), all, nil
}

// written returns the solution, and each program in the folder s.Mistakes.
func (s *Survey) written(ctx context.Context) (*runner.Suite, []mistake, error) {
	folders, err := os.ReadDir(s.Mistakes)
	if err != nil {
		return nil, nil, err
	}
	folders = slices.DeleteFunc(folders, func(f os.DirEntry) bool { return !f.IsDir() })
	programs := make(map[string]map[string][]byte)
	for _, f := range folders {
		sub, err := s.Course.Submission(filepath.Join(s.Mistakes, f.Name()), s.Lab)
		if err == nil {
			_, err = s.Course.VetParts(ctx, sub, s.Lab) // these programs run without a sandbox
		}
		if err != nil {
			return nil, nil, err
		}
		programs[f.Name()] = sub.Files
	}
	shared, names, err := s.share(ctx, programs)
	if rejection := new(marks.Rejection); errors.As(err, &rejection) {
		// For example, one program adds a field to a struct for which the solution has a literal without keys.
		shared, names, err = s.share(ctx, nil)
	}
	if err != nil {
		return nil, nil, err
	}
	var all []mistake
	for _, f := range folders {
		name := f.Name()
		with := func(dir string) *runner.Suite { return shared.Solution(name, dir) }
		if !slices.Contains(names, name) {
			sub, err := s.Course.Complete(name, programs[name], s.Lab)
			if err != nil {
				return nil, nil, err
			}
			alone, err := s.Course.Build(s.Lab, sub, s.Lab.Hidden(), filepath.Join(s.Scratch, "build-"+name))
			if err != nil {
				return nil, nil, err
			}
			with = func(string) *runner.Suite { return alone }
		}
		all = append(all, mistake{
			text:      name,
			function:  "this program",
			explained: func(Reason) bool { return false },
			suite:     with,
		})
	}
	return shared.Solution("none", filepath.Join(s.Scratch, "none")), all, nil
}

// share builds the solution together with all programs that can share its binary, and returns their names.
func (s *Survey) share(ctx context.Context, programs map[string]map[string][]byte) (*runner.Suite, []string, error) {
	dir := filepath.Join(s.Scratch, "build")
	shared, names, err := s.Course.BuildShared(s.Lab, s.Files, programs, s.Lab.Hidden(), dir)
	if err == nil {
		_, err = shared.Binary(ctx, false)
	}
	return shared, names, err
}

// matching returns the statements whose place, text or function match.
func matching(program *why.Program, only *regexp.Regexp) []leaveout.Statement {
	return slices.DeleteFunc(slices.Clone(program.Statements), func(st leaveout.Statement) bool {
		return !only.MatchString(st.String() + " " + st.Function)
	})
}

// withSwitches adds a switch to each statement of the lab's own files in a solution.
func withSwitches(solution map[string][]byte) (*why.Program, map[string][]byte, error) {
	files, own := make(map[string][]byte), make(map[string][]byte)
	for name, text := range solution {
		if path.Base(name) == name {
			own[name] = text
		} else {
			files[name] = text // of a lab that this one builds on
		}
	}
	program, err := why.NewProgram(source.New(own))
	if err != nil {
		return nil, nil, err
	}
	maps.Copy(files, program.Switched)
	return program, files, nil
}

// buildSwitched builds the hidden suite, which includes the public tests, with the files of withSwitches.
func buildSwitched(ctx context.Context, course *runner.Course, lab *marks.Lab,
	files map[string][]byte, dir string) (*runner.Suite, error) {
	sub, err := course.Complete("a solution with switches", files, lab)
	if err != nil {
		return nil, err
	}
	suite, err := course.Build(lab, sub, lab.Hidden(), dir)
	if err == nil {
		_, err = suite.Binary(ctx, false)
	}
	return suite, explained("the solution with switches", err)
}

// fails runs the suite on a program until a test fails, and returns the failure, or nil.
func (s *Survey) fails(ctx context.Context, suite *runner.Suite) (failure *marks.Outcome, err error) {
	tests := s.ordered()
	made := make(marks.Made)
	for _, test := range tests {
		made[test.Name] = make(map[int]marks.Outcome)
	}
	err = s.Course.RunAll(ctx, runner.Schedule{
		Slots:  s.slots,
		Binary: suite.Binary,
		Next: func() ([]marks.Run, error) {
			if failure != nil {
				return nil, nil
			}
			return s.Plan.Row(suite.Lab, tests, 0, s.Plan.Runs, made), nil
		},
		Record: func(run marks.Run, o, _ *marks.Outcome) error {
			made[run.Test.Name][run.Number] = *o
			if o.Verdict == marks.Fail && failure == nil { // a broken run proves nothing
				failure = o
			}
			return nil
		},
	})
	if failure != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.kills[failure.Test]++
	}
	return failure, err
}

// ordered returns the tests, sorted by how many mistakes they have found. The first ones are the most
// likely to find the next mistake, too.
func (s *Survey) ordered() []marks.Test {
	s.mu.Lock()
	defer s.mu.Unlock()
	tests := slices.DeleteFunc(slices.Collect(s.Lab.Tests()), func(t marks.Test) bool {
		return slices.Contains(s.faulty, t.Name)
	})
	slices.SortStableFunc(tests, func(a, b marks.Test) int { return cmp.Compare(s.kills[b.Name], s.kills[a.Name]) })
	return tests
}
