// Package stubs tells untouched stubs from files that someone has filled in, and finds the git commands that restore
// the stubs.
package stubs

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
)

// IsStub reports whether source is a Go file whose functions do nothing but return.
func IsStub(source []byte) bool {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	return err == nil && !slices.ContainsFunc(file.Decls, hasCode)
}

// hasCode reports whether a declaration is a function that does more than return.
func hasCode(decl ast.Decl) bool {
	f, ok := decl.(*ast.FuncDecl)
	return ok && f.Body != nil && slices.ContainsFunc(f.Body.List, func(s ast.Stmt) bool {
		_, returns := s.(*ast.ReturnStmt)
		return !returns
	})
}
