package trial

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"slices"

	"distlabs/grader/marks"
)

// Solved returns the files of a lab, and of the labs that it builds on, that should be stubs but contain code. The
// paths are relative to the course. A student who does not submit such a file is graded with that code.
//
// The functions of a stub have at most one statement, which returns.
func (c *Course) Solved(lab *marks.Lab) (files []string, err error) {
	for _, owner := range c.LabsOf(lab) {
		stubs, err := c.StubsOf(owner)
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(stubs)) {
			file, err := parser.ParseFile(token.NewFileSet(), name, stubs[name], parser.SkipObjectResolution)
			if err != nil || slices.ContainsFunc(file.Decls, hasCode) {
				files = append(files, path.Join(owner.Dir, name))
			}
		}
	}
	return files, nil
}

// hasCode reports whether a declaration is a function that does more than return.
func hasCode(decl ast.Decl) bool {
	f, ok := decl.(*ast.FuncDecl)
	return ok && f.Body != nil && slices.ContainsFunc(f.Body.List, func(s ast.Stmt) bool {
		_, returns := s.(*ast.ReturnStmt)
		return !returns
	})
}
