package release

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/imports"

	"distlabs/labrpc/course"
)

// chooseTests removes the public tests of parts that are not released, and those that the course has dropped. The
// student's files with all parts are released at once, because a later release does not change them.
func (r *Release) chooseTests() error {
	for _, lab := range r.labs {
		parts := r.options.Parts
		if len(parts) == 0 {
			parts = partNames(lab)
		}
		dropped := slices.DeleteFunc(r.course.Settings.Lab(lab.Dir).Dropped(), r.refersTo)
		remove := func(test string) bool {
			part := course.PartOf(lab.Dir, test)
			return part != "" && !slices.Contains(parts, part) || slices.Contains(dropped, test)
		}
		for _, name := range r.Files.directly(lab.Dir) {
			declares := func(m [][]byte) bool { return remove(string(m[1])) }
			if owned(lab, name) || !slices.ContainsFunc(testFunction.FindAllSubmatch(r.Files[name], -1), declares) {
				continue
			}
			text, err := withoutTests(r.Files[name], remove)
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

// refersTo reports whether a page or other code of the release needs a public test.
func (r *Release) refersTo(test string) bool {
	inPage := regexp.MustCompile(`\b` + regexp.QuoteMeta(test) + `\b`)
	inCode := regexp.MustCompile(`\b` + regexp.QuoteMeta(test) + `(?:[,)]|\(t\))`)
	for name, text := range r.Files {
		if path.Ext(name) == ".md" && inPage.Match(text) {
			return true
		}
		if strings.HasSuffix(name, "_test.go") && inCode.Match(text) {
			return true
		}
	}
	return false
}

// withoutTests removes tests from a file, with their comments and with the imports that only they use. It returns nil
// if nothing else is declared in the file.
func withoutTests(text []byte, remove func(test string) bool) ([]byte, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", text, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	kept := false
	left := text
	for _, decl := range slices.Backward(file.Decls) { // from the end, so that offsets remain valid
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.IMPORT {
			continue
		}
		f, ok := decl.(*ast.FuncDecl)
		if ok && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") && remove(f.Name.Name) {
			begin := f.Pos()
			if f.Doc != nil {
				begin = f.Doc.Pos()
			}
			left = slices.Concat(left[:fset.Position(begin).Offset], left[fset.Position(f.End()).Offset:])
			continue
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
