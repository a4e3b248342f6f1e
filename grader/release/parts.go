package release

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"

	"golang.org/x/tools/imports"

	"distlabs/labrpc/course"
)

// chooseParts removes the public tests of parts that are not released. The student's files with
// all parts are released at once, because a later release does not change them.
func (r *Release) chooseParts() error {
	if len(r.options.Parts) == 0 {
		return nil
	}
	for _, lab := range r.labs {
		for _, name := range r.Files.directly(lab.Dir) {
			if owned(lab, name) {
				continue
			}
			text, err := onlyParts(lab.Dir, r.Files[name], r.options.Parts)
			if err != nil {
				return fmt.Errorf("the public tests in %s: %w", name, err)
			}
			if r.Files[name] = text; text == nil {
				delete(r.Files, name)
			}
		}
	}
	return nil
}

// onlyParts removes the tests of other parts from a test file of a lab, with their comments and with
// the imports that only they use. It returns nil if nothing else is declared in the file.
func onlyParts(lab string, text []byte, parts []string) ([]byte, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", text, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	kept, left := false, text
	for _, decl := range slices.Backward(file.Decls) { // from the end, so that offsets remain valid
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.IMPORT {
			continue
		}
		f, ok := decl.(*ast.FuncDecl)
		if ok && f.Recv == nil {
			part := course.PartOf(lab, f.Name.Name)
			if strings.HasPrefix(f.Name.Name, "Test") && part != "" && !slices.Contains(parts, part) {
				begin := f.Pos()
				if f.Doc != nil {
					begin = f.Doc.Pos()
				}
				left = slices.Concat(left[:fset.Position(begin).Offset], left[fset.Position(f.End()).Offset:])
				continue
			}
		}
		kept = true
	}
	if !kept {
		return nil, nil
	}
	return imports.Process("", left, nil)
}

// hasTest reports whether the release contains a public test.
func (r *Release) hasTest(lab, test string) bool {
	return slices.ContainsFunc(r.Files.directly(lab), func(name string) bool {
		return strings.Contains(string(r.Files[name]), "func "+test+"(")
	})
}
