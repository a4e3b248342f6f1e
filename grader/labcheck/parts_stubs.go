package labcheck

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strings"

	"distlabs/grader/runner"
	"distlabs/labrpc/source"
)

// putStubs returns the files of a solution, with stubs in place of the functions that the stubs mark
// only for other parts. The stubs are in additional files with their imports.
func putStubs(files, stubs map[string][]byte, parts []string) (map[string][]byte, error) {
	all := make(map[string][]byte)
	untouched := make(map[string]bool) // the functions
	for name, text := range stubs {
		stub, err := parseSource(name, text)
		if err != nil {
			return nil, err
		}
		before := len(untouched)
		var rest []ast.Decl
		for _, decl := range stub.Decls {
			f, isFunc := decl.(*ast.FuncDecl)
			if isFunc && runner.PartsOf(stub.File, f) != nil && !isFor(runner.PartsOf(stub.File, f), parts) {
				untouched[source.FuncName(f)] = true
			} else if d, ok := decl.(*ast.GenDecl); !ok || d.Tok != token.IMPORT {
				rest = append(rest, decl)
			}
		}
		if len(untouched) > before {
			all["stub_"+name] = stub.without(rest)
		}
	}
	for name, text := range files {
		solution, err := parseSource(name, text)
		if err != nil {
			return nil, err
		}
		var replaced []ast.Decl
		for _, decl := range solution.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && untouched[source.FuncName(f)] {
				replaced = append(replaced, decl)
				delete(untouched, source.FuncName(f))
			}
		}
		all[name] = solution.without(replaced)
	}
	if len(untouched) > 0 {
		names := slices.Sorted(maps.Keys(untouched))
		return nil, fmt.Errorf("the solution does not declare %s", strings.Join(names, ", "))
	}
	return withImports(files, all)
}

// A stubFile is a Go file with the text that it was parsed from.
type stubFile struct {
	*ast.File
	text []byte
}

func parseSource(name string, text []byte) (*stubFile, error) {
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments|parser.SkipObjectResolution)
	return &stubFile{file, text}, err
}

// without returns the text without some declarations and the comments before them.
func (s *stubFile) without(decls []ast.Decl) []byte {
	var text []byte
	from := s.FileStart
	before := s.Name.End()
	for _, decl := range s.Decls {
		if slices.Contains(decls, decl) {
			text = append(text, s.text[from-s.FileStart:before-s.FileStart]...)
			from = decl.End()
		}
		before = decl.End()
	}
	return append(text, s.text[from-s.FileStart:]...)
}
