package main

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/types/typeutil"
)

// lostMarks finds code in the labs that would drop what a violation's picture is meant to mark.
var lostMarks = &analysis.Analyzer{
	Name: "lostmarks",
	Doc:  "report assignments to RuleError.Text, and arguments from package about that are passed to package fmt",
	Run: func(pass *analysis.Pass) (any, error) {
		if path := pass.Pkg.Path(); !strings.HasPrefix(path, "distlabs/lab") || strings.HasPrefix(path,
			"distlabs/labrpc") {
			return nil, nil
		}
		for _, file := range pass.Files {
			for node := range ast.Preorder(file) {
				switch node := node.(type) {
				case *ast.AssignStmt:
					if slices.ContainsFunc(node.Lhs, func(e ast.Expr) bool { return isSentence(pass.TypesInfo, e) }) {
						pass.Reportf(node.Pos(), "use RuleError.Add or Reword, which keep the marks of their arguments")
					}
				case *ast.CallExpr:
					if printsMarks(pass.TypesInfo, node) {
						pass.Reportf(node.Pos(), "package fmt drops the marks of its arguments; use about.Say")
					}
				}
			}
		}
		return nil, nil
	},
}

func isSentence(info *types.Info, e ast.Expr) bool {
	field, ok := e.(*ast.SelectorExpr)
	return ok && field.Sel.Name == "Text" && isType(info, field.X, "distlabs/labrpc/trace.RuleError")
}

func printsMarks(info *types.Info, call *ast.CallExpr) bool {
	callee := typeutil.StaticCallee(info, call)
	if callee == nil || callee.Pkg() == nil || callee.Pkg().Path() != "fmt" {
		return false
	}
	return slices.ContainsFunc(call.Args, func(e ast.Expr) bool {
		return isType(info, e, "distlabs/labrpc/about.Arg") || isType(info, e, "distlabs/labrpc/about.Phrase")
	})
}

// isType reports whether an expression has a named type, or points to it.
func isType(info *types.Info, e ast.Expr, name string) bool {
	t := info.TypeOf(e)
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	return t != nil && types.Unalias(t).String() == name
}
