package labcheck

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/tool/testprocess"
)

// suites holds what [suiteOnce] has prepared, by its folder. Go's cache doesn't keep linked test binaries, and several
// tests need the same ones.
var suites sync.Map

// A sharedSuite is a suite, and the programs that it contains besides the base.
type sharedSuite struct {
	*runner.Suite
	names []string
}

// suiteOnce returns the tests in package pkg with a base program, and with those of the others that can share its
// binary. Equal arguments give the same suite, so callers must not change it.
func suiteOnce(t *testing.T, course *runner.Course, lab *marks.Lab, pkg string, base map[string][]byte,
	others map[string]map[string][]byte) sharedSuite {
	arguments, err := json.Marshal([]any{pkg, base, others})
	require.NoError(t, err)
	dir := filepath.Join(programs, fmt.Sprintf("%x", sha256.Sum256(arguments))[:16])
	prepare, _ := suites.LoadOrStore(dir, sync.OnceValues(func() (s sharedSuite, err error) {
		if len(others) == 0 {
			s.Suite, err = course.Build(lab, intake.Of("solution", base), pkg, dir)
		} else {
			s.Suite, s.names, err = course.BuildShared(lab, base, others, pkg, dir)
		}
		return s, err
	}))
	s, err := prepare.(func() (sharedSuite, error))()
	require.NoError(t, err)
	return s
}

// buildPrograms returns a function that returns the tests in package pkg with one of some programs, optionally for the
// race detector. Programs that differ little from the reference share a binary, in which its Env selects one of them.
func buildPrograms(t *testing.T, course *runner.Course, lab *marks.Lab, pkg string, reference map[string][]byte,
	programs map[string]map[string][]byte) func(t *testing.T, name string, race bool) *runner.Binary {
	shared := suiteOnce(t, course, lab, pkg, reference, programs)
	return func(t *testing.T, name string, race bool) *runner.Binary {
		suite := shared.Suite
		if !slices.Contains(shared.names, name) {
			suite = suiteOnce(t, course, lab, pkg, programs[name], nil).Suite
		}
		bin, err := suite.Solution(name, t.TempDir()).Binary(t.Context(), race)
		require.NoError(t, err)
		return bin
	}
}

// buildForStudents is [buildPrograms] for the tests in a lab's folder.
func buildForStudents(t *testing.T, course *runner.Course, lab *marks.Lab, reference map[string][]byte,
	programs map[string]map[string][]byte) func(t *testing.T, name string, race bool) testprocess.Binary {
	binaryOf := buildPrograms(t, course, lab, lab.Dir, reference, programs)
	return func(t *testing.T, name string, race bool) testprocess.Binary {
		bin := binaryOf(t, name, race)
		return testprocess.Binary{Path: bin.Path, Dir: bin.Dir, Env: bin.Env}
	}
}

// buildMutants is [buildPrograms] for the hidden tests and some mutants.
func buildMutants(t *testing.T, course *runner.Course, lab *marks.Lab,
	mutants []recipe.Mutant) func(recipe.Mutant) *runner.Binary {
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	files := make(map[string]map[string][]byte)
	for _, m := range mutants {
		files[m.Name], err = m.Apply(reference)
		require.NoError(t, err)
	}
	binaryOf := buildPrograms(t, course, lab, lab.Hidden(), reference, files)
	return func(m recipe.Mutant) *runner.Binary { return binaryOf(t, m.Name, false) }
}

// binaryWith returns the hidden tests of a lab, which include the public ones, with a solution.
func binaryWith(t *testing.T, course *runner.Course, lab *marks.Lab, files map[string][]byte) *runner.Binary {
	t.Helper()
	bin, err := suiteOnce(t, course, lab, lab.Hidden(), files, nil).Binary(t.Context(), false)
	require.NoError(t, err)
	return bin
}
