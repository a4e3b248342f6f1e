package labcheck

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
)

var (
	lockedLab      = flag.String("locks", "", "measure how many runs find a missing lock in this `lab`")
	lockedSolution = flag.String("solution", "", "with -locks: the `folder` of a solution (default: the reference)")
)

// raceRounds is how often the tests are run on a program without a lock.
const raceRounds = 3

// TestMissingLocks measures how reliably one run of each test under the race detector finds a data race. It leaves out
// the locks of one function at a time. Start it with make missing-locks.
func TestMissingLocks(t *testing.T) {
	if *lockedLab == "" {
		t.Skip("make missing-locks runs it")
	}
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, *lockedLab)
	require.NoError(t, err)
	sub, err := course.Submission(*lockedSolution, lab)
	require.NoError(t, err)
	_, err = course.VetParts(t.Context(), sub, lab) // there is no sandbox here
	require.NoError(t, err)
	sub, err = course.OnReference(sub, lab)
	require.NoError(t, err)

	functions := lockingFunctions(t, sub.Files)
	programs := make(map[string]map[string][]byte)
	for _, f := range functions {
		programs[f.name] = with(sub.Files, f.file, f.unlocked)
		programs[f.name+" panics"] = with(sub.Files, f.file, f.panicking)
	}
	suite, shared, err := course.BuildShared(lab, sub.Files, programs, lab.Hidden(), t.TempDir())
	require.NoError(t, err)

	e := experiment{t: t, course: course, suite: suite}
	byRounds := make([]int, raceRounds+1) // the number of programs, by the rounds that have reported a race
	for _, f := range functions {
		if !slices.Contains(shared, f.name) {
			fmt.Printf("%s: left out, because it cannot share a binary\n", f.name)
			continue
		}
		rounds := e.racyRounds(f.name, e.partsThatFail(f.name+" panics"))
		fmt.Printf("%s: a race in %d of %d rounds\n", f.name, rounds, raceRounds)
		byRounds[rounds]++
	}
	for rounds, programs := range byRounds {
		fmt.Printf("%s: %d programs have a race in %d of %d rounds\n", lab.Dir, programs, rounds, raceRounds)
	}
}

// A lockingFunction is a function that locks and unlocks a mutex.
type lockingFunction struct {
	name      string
	file      string
	unlocked  []byte // the file, without these statements
	panicking []byte // the file, with a panic in place of the first of them
}

// lockingFunctions returns those of the lab's own files.
func lockingFunctions(t *testing.T, files map[string][]byte) (all []lockingFunction) {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if path.Base(name) != name || path.Ext(name) != ".go" {
			continue
		}
		text := files[name]
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		require.NoError(t, err)
		replace := func(text []byte, n ast.Node, by string) []byte {
			return slices.Concat(text[:n.Pos()-file.FileStart], []byte(by), text[n.End()-file.FileStart:])
		}
		for _, decl := range file.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			statements := lockStatements(fn)
			if statements == nil {
				continue
			}
			f := lockingFunction{name: name + " " + source.FuncName(fn), file: name, unlocked: text}
			for _, s := range slices.Backward(statements) {
				f.unlocked = replace(f.unlocked, s, "")
			}
			f.panicking = replace(text, statements[0], `panic("reached")`)
			all = append(all, f)
		}
	}
	return all
}

// lockStatements returns the statements of a function that lock or unlock a mutex, or nil unless it has both kinds.
func lockStatements(fn *ast.FuncDecl) (statements []ast.Node) {
	locks, unlocks := false, false
	ast.Inspect(fn, func(n ast.Node) bool {
		switch calledMethod(n) {
		case "Lock", "RLock":
			locks = true
			statements = append(statements, n)
		case "Unlock", "RUnlock", "unlock":
			unlocks = true
			statements = append(statements, n)
		}
		return true
	})
	if !locks || !unlocks {
		return nil
	}
	return statements
}

// calledMethod returns the name of the method that a statement calls or defers, or "".
func calledMethod(n ast.Node) string {
	var call *ast.CallExpr
	switch n := n.(type) {
	case *ast.ExprStmt:
		call, _ = n.X.(*ast.CallExpr)
	case *ast.DeferStmt:
		call = n.Call
	}
	if call == nil {
		return ""
	}
	if method, ok := call.Fun.(*ast.SelectorExpr); ok {
		return method.Sel.Name
	}
	return ""
}

// with returns a solution with another text for one file.
func with(files map[string][]byte, name string, text []byte) map[string][]byte {
	files = maps.Clone(files)
	files[name] = text
	return files
}

// An experiment runs tests on programs that share a binary.
type experiment struct {
	t      *testing.T
	course *runner.Course
	suite  *runner.Suite
}

// first makes runs of a program in their order, and returns the first one whose outcome matches, or nil.
func (e experiment) first(program string, runs []marks.Run, matches func(*marks.Outcome) bool) (found *marks.Run) {
	dir := e.t.TempDir()
	defer os.RemoveAll(dir)
	runs = slices.Clone(runs)
	err := e.course.RunAll(e.t.Context(), runner.Schedule{
		Slots:  runner.NewSlots(1),
		Binary: e.suite.Solution(program, dir).Binary,
		Next: func() ([]marks.Run, error) {
			if found != nil {
				return nil, nil
			}
			return slices.Clone(runs), nil
		},
		Record: func(run marks.Run, o, _ *marks.Outcome) error {
			runs = slices.DeleteFunc(runs, func(r marks.Run) bool { return r.Seed == run.Seed })
			if found == nil && matches(o) {
				found = &run
			}
			return nil
		},
	})
	require.NoError(e.t, err)
	return found
}

// runOf returns a run of a test in virtual time.
func runOf(lab *marks.Lab, test marks.Test, number int) marks.Run {
	test.RealTime = false
	plan := marks.Plan{Runs: 20, Salt: "experiment"}
	return marks.Run{Test: test, Number: number, RunConfig: plan.Config(lab, test, number)}
}

func hasFailed(o *marks.Outcome) bool { return o.Verdict == marks.Fail }

// hasRaced reports whether the race detector has found something.
func hasRaced(o *marks.Outcome) bool {
	return slices.ContainsFunc(o.Failures, func(f marks.Failure) bool { return f.Cause == marks.CauseRace })
}

// partsThatFail returns the tests of the first two parts that a program fails. Further parts would take long, and can
// only find more.
func (e experiment) partsThatFail(program string) (tests []marks.Test) {
	lab, parts := e.suite.Lab.Plain(), 0
	for _, part := range lab.Parts {
		var runs []marks.Run
		for _, test := range part.Tests {
			runs = append(runs, runOf(lab, test, 1))
		}
		if parts < 2 && e.first(program, runs, hasFailed) != nil {
			tests = append(tests, part.Tests...)
			parts++
		}
	}
	return tests
}

// racyRounds runs tests in rounds under the race detector, and returns in how many of them any test reports a race.
func (e experiment) racyRounds(program string, tests []marks.Test) (racy int) {
	for round := range raceRounds {
		var runs []marks.Run
		for _, test := range tests {
			runs = append(runs, runOf(e.suite.Lab.UnderRace(), test, 1+round))
		}
		found := e.first(program, runs, hasRaced)
		if found == nil {
			continue
		}
		racy++
		// This test probably ends the next round, too.
		i := slices.IndexFunc(tests, func(test marks.Test) bool { return test.Name == found.Test.Name })
		tests[0], tests[i] = tests[i], tests[0]
	}
	return racy
}
