package main

import (
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/imports"

	"distlabs/grader/disk"
	"distlabs/grader/internal/settings"
	"distlabs/grader/release"
	"distlabs/grader/trial/trialtest"
	"distlabs/labrpc/source"
)

// The public tests of a release compile if the course leaves out every second part and drops every second test.
func TestCostlyReleasesWithFewerTestsCompile(t *testing.T) {
	trialtest.Costly(t)
	for first := range 2 {
		t.Run(fmt.Sprint(first), func(t *testing.T) {
			course := courseOnDisk(t)
			yaml := "labs:\n"
			for _, lab := range labs {
				var parts, tests []string
				for i := first; i < len(lab.Parts); i += 2 {
					part := lab.Parts[i]
					parts = append(parts, part.Name)
					for j := first; j < len(part.Tests)-1; j += 2 {
						tests = append(tests, part.Tests[j].Name+": dropped")
					}
				}
				if parts != nil {
					yaml += fmt.Sprintf("  %s: {parts: [%s], tests: {%s}}\n",
						lab.Dir, strings.Join(parts, ", "), strings.Join(tests, ", "))
				}
			}
			var err error
			course.Settings, err = settings.Parse([]byte(yaml), labs, nil)
			require.NoError(t, err)
			made, err := course.Release(release.Options{})
			require.NoError(t, err)
			for _, lab := range made.Labs() {
				files := make(release.Tree)
				for _, name := range testFilesIn(course.Tree, lab.Dir) {
					files[name] = made.Files[name]
				}
				testsCompile(t, lab.Dir, files)
			}
		})
	}
}

// withHiddenSteps is the last released commit in which most scripted tests were hidden.
const withHiddenSteps = "9eb6cdb6"

// An instructor's own hidden test is often a copy of one of ours. It must compile with today's helper functions, even if
// the original has become public.
func TestCostlyCopiesOfHiddenTestsCompile(t *testing.T) {
	trialtest.Costly(t)
	course := theCourse(t)
	history := &release.Repository{Dir: course.Root}
	commit, err := history.Commit(t.Context(), withHiddenSteps)
	if err != nil {
		t.Skipf("this clone lacks commit %s", withHiddenSteps)
	}
	old, err := history.Files(t.Context(), commit)
	require.NoError(t, err)
	for _, lab := range labs {
		t.Run(lab.Dir, func(t *testing.T) {
			files := release.Tree{lab.Hidden() + "/stubs_test.go": nil}
			public, err := course.PublicTests(&lab)
			require.NoError(t, err)
			for _, file := range public {
				files[lab.Hidden()+"/"+filepath.Base(file)] = []byte(trialtest.ReadText(t, file))
			}
			for _, name := range testFilesIn(old, lab.Hidden()) {
				files[lab.Hidden()+"/copy_of_"+path.Base(name)] = copyOfTests(t, old[name])
			}
			testsCompile(t, lab.Hidden(), files)
		})
	}
}

// copyOfTests returns a file's tests under new names, without its helper functions.
func copyOfTests(t *testing.T, text []byte) []byte {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, parser.SkipObjectResolution)
	require.NoError(t, err)
	var kept []ast.Decl
	for _, decl := range file.Decls {
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.IMPORT {
			kept = append(kept, d)
		}
		if f, ok := decl.(*ast.FuncDecl); ok && strings.HasPrefix(f.Name.Name, "Test") {
			f.Name.Name = "copyOf" + f.Name.Name
			kept = append(kept, f)
		}
	}
	file.Decls = kept
	var copied strings.Builder
	require.NoError(t, format.Node(&copied, set, file))
	text, err = imports.Process("", []byte(copied.String()), nil)
	require.NoError(t, err)
	return text
}

func testFilesIn(tree release.Tree, dir string) []string {
	return slices.DeleteFunc(tree.Below(dir), func(name string) bool {
		return path.Dir(name) != dir || !strings.HasSuffix(name, "_test.go")
	})
}

// unoptimized speeds up compiling the packages on the command line. Their imports still come from Go's cache.
const unoptimized = "-gcflags=-N -l -dwarf=false"

// testsCompile compiles the tests in a folder of the course, with some files added or replaced. A nil file is removed.
func testsCompile(t *testing.T, dir string, files release.Tree) {
	course, scratch := theCourse(t), t.TempDir()
	require.NoError(t, disk.WriteAll(scratch, files))
	replace := make(map[string]string)
	for name, text := range files {
		replace[course.Path(name)] = ""
		if text != nil {
			replace[course.Path(name)] = filepath.Join(scratch, name)
		}
	}
	overlay := filepath.Join(scratch, "overlay.json")
	require.NoError(t, source.WriteOverlay(replace, overlay))
	// Unlike go test -c, this doesn't link a binary.
	out, err := course.Go(t.Context(), "list", "-test", "-export", unoptimized, "-overlay", overlay, "./"+dir).CombinedOutput()
	require.NoError(t, err, "%s", out)
}
