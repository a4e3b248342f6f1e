package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/go/analysis"
)

// timeEquality finds code in the grader that works only in UTC, because == also compares the zones of two times.
var timeEquality = &analysis.Analyzer{
	Name: "timeequality",
	Doc:  "report times that are compared with ==, as map keys, or by generic functions such as cmp.Or",
	Run: func(pass *analysis.Pass) (any, error) {
		for _, file := range pass.Files {
			isTest := strings.HasSuffix(pass.Fset.File(file.Pos()).Name(), "_test.go")
			if isTest || !strings.HasPrefix(pass.Pkg.Path(), "distlabs/grader") {
				continue
			}
			for node := range ast.Preorder(file) {
				if comparesTimes(pass.TypesInfo, node) {
					pass.Reportf(node.Pos(), "this also compares time zones; use Equal, IsZero or calendar.Or")
				}
			}
		}
		return nil, nil
	},
}

func comparesTimes(info *types.Info, node ast.Node) bool {
	switch node := node.(type) {
	case *ast.BinaryExpr:
		return (node.Op == token.EQL || node.Op == token.NEQ) && containsTime(info.TypeOf(node.X))
	case *ast.MapType:
		return containsTime(info.TypeOf(node.Key))
	case *ast.Ident:
		function, isFunction := info.Uses[node].(*types.Func)
		arguments := info.Instances[node].TypeArgs
		for i := 0; isFunction && i < arguments.Len(); i++ {
			if types.Comparable(function.Signature().TypeParams().At(i)) && containsTime(arguments.At(i)) {
				return true
			}
		}
	}
	return false
}

func containsTime(t types.Type) bool {
	if types.Unalias(t).String() == "time.Time" {
		return true
	}
	switch t := t.Underlying().(type) {
	case *types.Array:
		return containsTime(t.Elem())
	case *types.Struct:
		for field := range t.Fields() {
			if containsTime(field.Type()) {
				return true
			}
		}
	}
	return false
}
