package main

import (
	"bytes"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/release"
	"distlabs/grader/report"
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
	require.NotContains(t, string(made.Files["go.mod"]), "godebug", "a newer version of Go refuses settings that it no longer has")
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

// Each lab and each part can be released alone: the remaining public tests use nothing that
// was removed, and all links lead to released files.
func TestEachLabCanBeReleasedAlone(t *testing.T) {
	trialtest.Slow(t)
	course := theCourse(t)
	source, err := courseNow(course)
	require.NoError(t, err)
	source.Settings = nil // with them, a part may have no public test left
	for _, lab := range source.Labs {
		for _, part := range lab.Parts {
			made, err := source.Release(release.Options{Labs: []string{lab.Dir}, Parts: []string{part.Name}})
			require.NoError(t, err)
			tests, declared, used := 0, make(map[string]bool), make(map[string]bool)
			for name, text := range made.Files {
				if !strings.HasPrefix(name, lab.Dir+"/") || !strings.HasSuffix(name, "_test.go") {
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
					used[name.Name] = true
				}
			}
			for name := range used {
				require.True(t, declared[name] || types.Universe.Lookup(name) != nil, "part %s uses %s", part.Name, name)
			}
			require.Positive(t, tests, "%s has public tests of part %s", lab.Dir, part.Name)
		}
		for _, solutions := range [][]string{nil, {lab.Dir}} {
			made, err := source.Release(release.Options{Labs: []string{lab.Dir}, Reference: solutions})
			require.NoError(t, err)
			require.NoError(t, made.Check())
		}
	}
}

// A report and the run.json of a release have the same version of the framework.
func TestReportsNameTheHarness(t *testing.T) {
	course := theCourse(t)
	source, err := courseNow(course)
	require.NoError(t, err)
	require.Equal(t, source.Version(), course.Harness)

	toys := trialtest.Toy(t)
	toys.Harness = course.Harness
	cards, err := gradingOf(t, toys, 1).Grade(t.Context(), []handin.HandIn{handInOf(t, toys, "testdata/verdicts/reference.txtar")}, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, report.WriteText(&text, cards[0]))
	require.Contains(t, text.String(), "; harness "+course.Harness+", go1.")
	pages := &report.Report{Out: t.TempDir(), Lab: &toys.Labs[0]}
	require.NoError(t, pages.Student(cards[0]))
	page, err := os.ReadFile(filepath.Join(pages.Out, "students", "reference", "index.html"))
	require.NoError(t, err)
	require.Contains(t, string(page), "Harness "+course.Harness+", go1.")
}
