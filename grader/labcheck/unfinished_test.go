package labcheck

import (
	"context"
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"os"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// unfinished holds the reference of a lab in its unfinished forms. Three tests run them, and they share one binary with
// the hidden tests. The program with only a part's prerequisites has that part's name.
type unfinished struct {
	suite    *runner.Suite
	work     partialWork
	partials map[string]map[string][]byte // the original files of each [partial] that the binary contains, by its name
}

var (
	unfinishedMu    sync.Mutex
	unfinishedByLab = make(map[string]unfinished)
)

// unfinishedPrograms prepares each lab once, so callers must not change the result.
func unfinishedPrograms(t *testing.T, course *runner.Course, lab *marks.Lab) unfinished {
	unfinishedMu.Lock()
	defer unfinishedMu.Unlock()
	if u, ok := unfinishedByLab[lab.Dir]; ok {
		return u
	}
	reader := newStageReader(t, course, lab)
	u := unfinished{work: readPartialWork(t, reader), partials: make(map[string]map[string][]byte)}
	programs := maps.Clone(u.work.programs)
	for _, part := range lab.Parts {
		programs[part.Name] = withBodies(t, reader.reference, bodiesIn(t, prerequisitesOf(t, course, lab, part)))
	}
	partials, err := partialsOf(course, lab)
	require.NoError(t, err)
	for _, p := range partials {
		files, err := withParts(course, lab, p.parts)
		require.NoError(t, err)
		if slices.Equal(outlineOf(t, files), outlineOf(t, reader.reference)) {
			u.partials[p.name()] = files
			programs[p.name()] = withBodies(t, reader.reference, bodiesIn(t, files))
		}
	}
	shared := suiteOnce(t, course, lab.Plain(), lab.Hidden(), reader.reference, programs)
	require.ElementsMatch(t, slices.Collect(maps.Keys(programs)), shared.names, "recipes may only edit function bodies")
	u.suite = shared.Suite
	u.suite.Recording.NoDiagram = true
	unfinishedByLab[lab.Dir] = u
	return u
}

// outlineOf lists the names of a program's functions, and the texts of its other declarations apart from imports.
func outlineOf(t *testing.T, files map[string][]byte) (outline []string) {
	for name, text := range files {
		file, err := parseSource(name, text)
		require.NoError(t, err)
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Name.Name != "init" {
				outline = append(outline, functionKey(name, f))
			} else if d, ok := decl.(*ast.GenDecl); !ok || d.Tok != token.IMPORT {
				outline = append(outline, string(text[decl.Pos()-file.FileStart:decl.End()-file.FileStart]))
			}
		}
	}
	slices.Sort(outline)
	return outline
}

// runPartial is [Check.runPartial] with the shared binary. Of the original files, it only checks that they compile.
func (u unfinished) runPartial(k *Check, ctx context.Context, p partial, plan marks.Plan) (marks.Results, error) {
	files := u.partials[p.name()]
	if files == nil {
		return k.runPartial(ctx, p, plan)
	}
	dir, err := os.MkdirTemp(k.Scratch, p.name())
	if err != nil {
		return nil, err
	}
	if err := compiles(ctx, k, files, dir); err != nil {
		return nil, fmt.Errorf("%s: %w", p.name(), err)
	}
	return k.runTests(ctx, u.suite.Solution(p.name(), dir), p.tests, plan, groupSize)
}

// compiles compiles a solution without any tests. It keeps its files in dir.
func compiles(ctx context.Context, k *Check, files map[string][]byte, dir string) error {
	sub, err := k.Course.Complete("solution", files, k.Lab)
	if err != nil {
		return err
	}
	overlay, err := k.Course.Overlay(k.Lab, sub.Files, sub.Deleted, sub.Paths, dir)
	if err != nil {
		return err
	}
	args := []string{"build", runner.Tag, "-gcflags=-N -l -dwarf=false", "-overlay=" + overlay.File}
	for _, lab := range k.Lab.Dirs() {
		args = append(args, "./"+lab)
	}
	if out, err := k.Course.Go(ctx, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
}
