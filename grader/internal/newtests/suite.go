package main

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strings"
)

// A suite holds the declarations of some files, by name. A method is listed under its name without the type, so a test
// may seem to use more than it does.
type suite map[string][]*declaration

// A declaration is a function or method, or a group of types, variables or constants.
type declaration struct {
	hash string   // of its text, without comments and layout
	uses []string // the names in it
}

func readSuite(files []string) (suite, error) {
	s := make(suite)
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, decl := range file.Decls {
			d, err := newDeclaration(decl)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			for _, declared := range namesOf(decl) {
				s[declared.Name] = append(s[declared.Name], d)
			}
		}
	}
	return s, nil
}

func newDeclaration(decl ast.Decl) (*declaration, error) {
	hash := sha256.New()
	if err := format.Node(hash, token.NewFileSet(), decl); err != nil { // an empty set has no line breaks
		return nil, err
	}
	d := &declaration{hash: fmt.Sprintf("%x", hash.Sum(nil))}
	for node := range ast.Preorder(decl) {
		if name, ok := node.(*ast.Ident); ok {
			d.uses = append(d.uses, name.Name)
		}
	}
	return d, nil
}

// namesOf returns the names that a declaration declares.
func namesOf(decl ast.Decl) (names []*ast.Ident) {
	switch decl := decl.(type) {
	case *ast.FuncDecl:
		names = append(names, decl.Name)
	case *ast.GenDecl:
		for _, spec := range decl.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				names = append(names, spec.Name)
			case *ast.ValueSpec:
				names = append(names, spec.Names...)
			}
		}
	}
	return names
}

// tests returns the names of the tests, sorted.
func (s suite) tests() []string {
	isOther := func(name string) bool { return !strings.HasPrefix(name, "Test") }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s)), isOther)
}

// usedBy returns the declaration of a test, and all that it uses directly or indirectly.
func (s suite) usedBy(test string) (used []*declaration) {
	for open := []string{test}; len(open) > 0; open = open[1:] {
		for _, d := range s[open[0]] {
			if !slices.Contains(used, d) {
				used = append(used, d)
				open = append(open, d.uses...)
			}
		}
	}
	return used
}
