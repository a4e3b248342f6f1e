package fmt

import (
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// exported returns the exported names of a package.
func exported(t *testing.T, p *build.Package) (names []string) {
	for _, file := range p.GoFiles {
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, file), nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for _, d := range f.Decls {
			switch d := d.(type) {
			case *ast.FuncDecl:
				if d.Recv == nil {
					names = append(names, d.Name.Name)
				}
			case *ast.GenDecl:
				for _, s := range d.Specs {
					switch s := s.(type) {
					case *ast.TypeSpec:
						names = append(names, s.Name.Name)
					case *ast.ValueSpec:
						for _, n := range s.Names {
							names = append(names, n.Name)
						}
					}
				}
			}
		}
	}
	names = slices.DeleteFunc(names, func(n string) bool { return !ast.IsExported(n) })
	slices.Sort(names)
	return names
}

func TestNothingIsMissing(t *testing.T) {
	standard, err := build.Import("fmt", "", 0)
	require.NoError(t, err)
	ours, err := build.ImportDir(".", 0)
	require.NoError(t, err)
	require.Equal(t, exported(t, standard), exported(t, ours))
}

type named struct{ id int }

func (n named) String() string { return fmt.Sprint("n", n.id) }

// Outside a run, the output is that of the standard library.
func TestSameOutput(t *testing.T) {
	file, err := os.Create(t.TempDir() + "/out")
	require.NoError(t, err)
	defer file.Close()
	stdout := os.Stdout
	os.Stdout = file
	defer func() { os.Stdout = stdout }()
	want := ""
	for _, a := range [][]any{
		{}, {1, 2}, {"a", 2}, {1, "b"}, {"a", "b"}, {nil, nil},
		{"100%", named{3}, []string{"x"}}, {errors.New("no"), 1.5, true, named{4}},
	} {
		Print(a...)
		Println(a...)
		Printf("%v\n", a)
		want += fmt.Sprint(a...) + fmt.Sprintln(a...) + fmt.Sprintf("%v\n", a)
	}
	wrong := "%d %s"
	n, err := Printf(wrong, 1)
	require.NoError(t, err)
	want += "1 %!s(MISSING)"
	require.Equal(t, len("1 %!s(MISSING)"), n)
	got, err := os.ReadFile(file.Name())
	require.NoError(t, err)
	require.Equal(t, want, string(got))
}
