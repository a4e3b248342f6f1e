package lint

import (
	"go/ast"
	"go/token"
)

// checkBreaks warns of each break without a label that ends a select's case in a loop. Such a break has no effect, so
// it was probably meant for the loop.
func (k *checker) checkBreaks() {
	for _, f := range k.Syntax {
		k.checkBreaksIn(f, false)
	}
}

func (k *checker) checkBreaksIn(code ast.Node, isInLoop bool) {
	k.inspect(code, func(n ast.Node) bool {
		if n == code {
			return true
		}
		switch n := n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			k.checkBreaksIn(n, true)
			return false
		case *ast.FuncLit:
			k.checkBreaksIn(n, false)
			return false
		case *ast.CommClause:
			if isInLoop {
				k.checkFinalBreak(n.Body...)
			}
		}
		return true
	})
}

// checkFinalBreak checks the last of a case's statements. An earlier break is useful, because it skips the rest.
func (k *checker) checkFinalBreak(statements ...ast.Stmt) {
	if len(statements) == 0 {
		return
	}
	switch last := statements[len(statements)-1].(type) {
	case *ast.BranchStmt:
		if last.Tok == token.BREAK && last.Label == nil {
			k.add(ruleBreak, last.Pos(), "This break leaves only the select, not the loop around it")
		}
	case *ast.BlockStmt:
		k.checkFinalBreak(last.List...)
	case *ast.IfStmt:
		k.checkFinalBreak(last.Body)
		k.checkFinalBreak(last.Else)
	}
}
