package lint

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

// A package-level variable may have the value of any constant of the standard packages that a lab may import.
func TestConstantsAreNoState(t *testing.T) {
	checked := 0
	for _, path := range common {
		if strings.HasPrefix(path, "distlabs/") {
			continue
		}
		p, err := build.Import(path, "", 0)
		if err != nil {
			t.Skip("the source of the standard library is needed: ", err)
		}
		code := fmt.Sprintf("package raft\n\nimport %q\n", path)
		for _, name := range constantsOf(t, p) {
			code += fmt.Sprintf("var copyOf%s = %s.%[1]s\n", name, p.Name)
			checked++
		}
		for _, f := range Check(course.Find("lab4-raft"), map[string][]byte{"x.go": []byte(code)}) {
			require.True(t, f.Warning, f)
		}
	}
	require.Greater(t, checked, 100)
}

// constantsOf returns the names of the exported constants of a package.
func constantsOf(t *testing.T, p *build.Package) (names []string) {
	for _, file := range p.GoFiles {
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, file), nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for _, d := range f.Decls {
			constants, ok := d.(*ast.GenDecl)
			if !ok || constants.Tok != token.CONST {
				continue
			}
			for _, s := range constants.Specs {
				for _, name := range s.(*ast.ValueSpec).Names {
					if name.IsExported() {
						names = append(names, name.Name)
					}
				}
			}
		}
	}
	return names
}
