package labcheck

import (
	"go/ast"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
)

// The recipes in testdata/steps describe the programs that a student has while following a handout. Their format is in
// grader/docs/maintainers/checkpoints.md.

// A stage is an unfinished program. It differs from the reference only in its function bodies, so that all of a lab's
// stages can share a binary.
type stage struct {
	name       string // such as 1C-2-ties
	files      map[string][]byte
	checkpoint []string // the tests that the handout names at this point, if any
	race       bool     // the checkpoint needs the race detector
}

// A stageReader derives a lab's stages from its reference.
type stageReader struct {
	course    *runner.Course
	lab       *marks.Lab
	reference map[string][]byte
	stubs     map[string][]byte // the stubs' bodies, by functionKey
}

func newStageReader(t *testing.T, course *runner.Course, lab *marks.Lab) stageReader {
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	stubs := make(map[string][]byte)
	for _, owner := range course.LabsOf(lab) {
		files, err := course.StubsOf(owner)
		require.NoError(t, err)
		for name, text := range files {
			stubs[lab.Named(owner, name)] = text
		}
	}
	return stageReader{course: course, lab: lab, reference: reference, stubs: bodiesIn(t, stubs)}
}

// stages returns the program with which a student begins a part, followed by one program for each numbered recipe. Each
// recipe removes code from the program after it, so they are applied backwards.
func (r stageReader) stages(t *testing.T, part marks.Part) (stages []stage) {
	files := r.referenceWith(t, part.Name)
	for _, file := range slices.Backward(stepRecipes(t, part, "[0-9]*")) {
		s := r.apply(t, part, file, files)
		stages = append(stages, s)
		files = s.files
	}
	stages = append(stages, stage{name: part.Name + "-untouched", files: r.referenceWith(t, part.On...)})
	slices.Reverse(stages)
	return stages
}

// referenceWith returns the reference with only some parts and their prerequisites. Unlike [ReferenceWith], it leaves
// every function in its file.
func (r stageReader) referenceWith(t *testing.T, parts ...string) map[string][]byte {
	_, reduced, err := ReferenceWith(r.course, r.lab, parts...)
	require.NoError(t, err)
	return withBodies(t, r.reference, bodiesIn(t, reduced))
}

// apply returns the stage that the recipe in a file makes from another program.
func (r stageReader) apply(t *testing.T, part marks.Part, file string, base map[string][]byte) stage {
	step, err := recipe.Read(file, "checkpoint", "stubs", "race")
	require.NoError(t, err, part.Name)
	files, err := step.Apply(base)
	require.NoError(t, err, part.Name)
	unwritten := make(map[string][]byte)
	for _, function := range step.List("stubs") {
		require.NotNil(t, r.stubs[function], "%s: there is no stub named %s", file, function)
		unwritten[function] = r.stubs[function]
	}
	return stage{
		name:       part.Name + "-" + step.Name,
		files:      withBodies(t, files, unwritten),
		checkpoint: step.List("checkpoint"),
		race:       step.Head["race"] != "",
	}
}

// stepRecipes returns the paths of a part's recipes that match a pattern, sorted by name.
func stepRecipes(t *testing.T, part marks.Part, pattern string) []string {
	paths, err := filepath.Glob(filepath.Join("testdata", "steps", part.Name, pattern+".txtar"))
	require.NoError(t, err)
	return paths
}

// functionKey identifies a function in a program: KV.Kill, or lab4-raft/Raft.Kill if it is in another lab's file.
func functionKey(file string, f *ast.FuncDecl) string {
	return path.Join(path.Dir(file), source.FuncName(f))
}

// bodiesIn returns the bodies of a program's functions, by functionKey.
func bodiesIn(t *testing.T, files map[string][]byte) map[string][]byte {
	bodies := make(map[string][]byte)
	for name, text := range files {
		file, err := parseSource(name, text)
		require.NoError(t, err)
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Name.Name != "init" { // a package may have several of these
				bodies[functionKey(name, f)] = text[f.Body.Pos()-file.FileStart : f.Body.End()-file.FileStart]
			}
		}
	}
	return bodies
}

// withBodies returns a copy of a program in which some function bodies are replaced.
func withBodies(t *testing.T, files, bodies map[string][]byte) map[string][]byte {
	files = maps.Clone(files)
	for name, text := range files {
		file, err := parseSource(name, text)
		require.NoError(t, err)
		for _, decl := range slices.Backward(file.Decls) { // so that the remaining positions stay valid
			if f, ok := decl.(*ast.FuncDecl); ok && bodies[functionKey(name, f)] != nil {
				before, after := text[:f.Body.Pos()-file.FileStart], text[f.Body.End()-file.FileStart:]
				text = slices.Concat(before, bodies[functionKey(name, f)], after)
			}
		}
		files[name] = text
	}
	return files
}
