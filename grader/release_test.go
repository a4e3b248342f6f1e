package main

import (
	"bytes"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/release"
	"distlabs/grader/trial/trialtest"
)

// A release of all labs can be published, and a second one has the same bytes. Without -all,
// the test does not compile it; the command release always does.
func TestCostlyTheReleaseIsFit(t *testing.T) {
	trialtest.Slow(t)
	course := theCourse(t)
	source, err := courseNow(course)
	require.NoError(t, err)
	var archives [2]bytes.Buffer
	var made *release.Release
	for i := range archives {
		made, err = source.Release(release.Options{})
		require.NoError(t, err)
		require.NoError(t, made.AddSite())
		require.NoError(t, made.Tidy(t.Context()))
		require.NoError(t, made.Files.WriteArchive(&archives[i], "distlabs"))
	}
	require.True(t, bytes.Equal(archives[0].Bytes(), archives[1].Bytes()))
	for _, needless := range []string{"kong", "river", "golang.org/x/tools"} {
		require.NotContains(t, string(made.Files["go.mod"]), needless)
	}
	require.NotContains(t, string(made.Files["go.mod"]), "godebug", "newer versions of Go refuse removed settings")
	for name := range made.Files {
		require.False(t, strings.HasPrefix(name, "grader/"), name)
	}

	dir := filepath.Join(t.TempDir(), "release")
	require.NoError(t, made.Files.WriteFolder(dir))
	var out strings.Builder
	require.NoError(t, made.Check())
	if *trialtest.All {
		require.NoError(t, made.Verify(t.Context(), dir, &out))
	}
	back, err := release.ReadFolder(dir)
	require.NoError(t, err)
	require.Len(t, back, len(made.Files), "no other files remain")
	t.Log(out.String())
}

// Each lab can be released alone: all links lead to released files. With -all, it is also released with its solution.
func TestCostlyEachLabCanBeReleasedAlone(t *testing.T) {
	trialtest.Slow(t)
	source, err := courseNow(theCourse(t))
	require.NoError(t, err)
	for _, lab := range source.Labs {
		choices := [][]string{nil, {lab.Dir}}
		for _, solutions := range choices[:trialtest.Few(1, 2)] {
			made, err := source.Release(release.Options{Labs: []string{lab.Dir}, Reference: solutions})
			require.NoError(t, err)
			require.NoError(t, made.Check())
		}
	}
}

// Each part can be released alone: the remaining public tests use nothing that was removed. Without -all, the test
// releases the first part of each lab.
func TestCostlyEachPartCanBeReleasedAlone(t *testing.T) {
	trialtest.Slow(t)
	source, err := courseNow(theCourse(t))
	require.NoError(t, err)
	for _, lab := range source.Labs {
		for _, part := range lab.Parts[:trialtest.Few(1, len(lab.Parts))] {
			made, err := source.Release(release.Options{Labs: []string{lab.Dir}, Parts: []string{part.Name}})
			require.NoError(t, err)
			tests, undeclared := publicTestsIn(t, made.Files, lab.Dir)
			require.Empty(t, undeclared, "names that part %s uses", part.Name)
			require.Positive(t, tests, "%s has public tests of part %s", lab.Dir, part.Name)
		}
	}
}

// publicTestsIn returns the number of a lab's tests in a release, and the names that they use but do not declare.
func publicTestsIn(t *testing.T, files release.Tree, dir string) (tests int, undeclared []string) {
	declared := make(map[string]bool)
	var used []string
	for name, text := range files {
		if !strings.HasPrefix(name, dir+"/") || !strings.HasSuffix(name, "_test.go") {
			continue
		}
		tests += strings.Count(string(text), "\nfunc Test")
		file, err := parser.ParseFile(token.NewFileSet(), name, text, 0)
		require.NoError(t, err)
		for name := range file.Scope.Objects {
			declared[name] = true
		}
		for _, spec := range file.Imports {
			imported, err := strconv.Unquote(spec.Path.Value)
			require.NoError(t, err)
			declared[path.Base(imported)] = true
			if spec.Name != nil {
				declared[spec.Name.Name] = true
			}
		}
		for _, name := range file.Unresolved {
			used = append(used, name.Name)
		}
	}
	isDeclared := func(name string) bool { return declared[name] || types.Universe.Lookup(name) != nil }
	return tests, slices.DeleteFunc(used, isDeclared)
}
