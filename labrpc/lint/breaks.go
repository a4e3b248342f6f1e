package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// checkBreaks warns of breaks without a label that end a select's case in a loop. Such a break has no effect, so it was
// probably meant for the loop, unless the code around it shows otherwise.
func (k *checker) checkBreaks() {
	for _, f := range k.Syntax {
		k.checkBreaksIn(f, nil)
	}
}

// stopSignals is the set of flags and channels that a loop checks in each round. It is nil outside a loop.
type stopSignals map[types.Object]bool

func (k *checker) checkBreaksIn(code ast.Node, signals stopSignals) {
	k.inspect(code, func(n ast.Node) bool {
		if n == code {
			return true
		}
		switch n := n.(type) {
		case *ast.ForStmt:
			k.checkBreaksIn(n, k.stopSignalsOf(n.Cond, n.Body))
			return false
		case *ast.RangeStmt:
			k.checkBreaksIn(n, k.stopSignalsOf(nil, n.Body))
			return false
		case *ast.FuncLit:
			k.checkBreaksIn(n, nil)
			return false
		case *ast.SelectStmt:
			if signals != nil {
				k.checkCases(n.Body.List, signals)
			}
		}
		return true
	})
}

func (k *checker) checkCases(cases []ast.Stmt, signals stopSignals) {
	if isOptionalSend(cases) {
		return
	}
	for _, c := range cases {
		if c := c.(*ast.CommClause); !signals[k.signalIn(c.Comm)] {
			k.checkFinalBreak(signals, c.Body...)
		}
	}
}

// caseContinues reports whether a select's case ends with neither a break nor a return.
func caseContinues(c ast.Stmt) bool {
	body := c.(*ast.CommClause).Body
	if len(body) == 0 {
		return true
	}
	switch last := body[len(body)-1].(type) {
	case *ast.ReturnStmt:
		return false
	case *ast.BranchStmt:
		return last.Tok != token.BREAK
	}
	return true
}

// isOptionalSend reports whether a select consists of a send and a default, in which break means "skip it".
func isOptionalSend(cases []ast.Stmt) bool {
	if len(cases) != 2 {
		return false
	}
	_, sends := cases[0].(*ast.CommClause).Comm.(*ast.SendStmt)
	return sends && cases[1].(*ast.CommClause).Comm == nil && caseContinues(cases[0])
}

// checkFinalBreak checks the last of a case's statements. An earlier break is useful, because it skips the rest.
func (k *checker) checkFinalBreak(signals stopSignals, statements ...ast.Stmt) {
	if len(statements) == 0 {
		return
	}
	switch last := statements[len(statements)-1].(type) {
	case *ast.BranchStmt:
		setsFlag := slices.ContainsFunc(statements, func(s ast.Stmt) bool { return signals[k.signalIn(s)] })
		if last.Tok == token.BREAK && last.Label == nil && !setsFlag {
			k.add(ruleBreak, last.Pos(), "This break leaves only the select, not the loop around it")
		}
	case *ast.BlockStmt:
		k.checkFinalBreak(signals, last.List...)
	case *ast.IfStmt:
		k.checkFinalBreak(signals, last.Body)
		k.checkFinalBreak(signals, last.Else)
	}
}

// stopSignalsOf returns what a loop checks in its condition, which may be nil, and in its outermost if statements.
func (k *checker) stopSignalsOf(condition ast.Expr, body *ast.BlockStmt) stopSignals {
	signals := make(stopSignals)
	k.addStopSignals(signals, condition)
	for _, s := range body.List {
		if s, ok := s.(*ast.IfStmt); ok {
			k.addStopSignals(signals, s.Cond)
		}
	}
	return signals
}

func (k *checker) addStopSignals(signals stopSignals, condition ast.Expr) {
	if both, ok := ast.Unparen(condition).(*ast.BinaryExpr); ok {
		k.addStopSignals(signals, both.X)
		k.addStopSignals(signals, both.Y)
	} else if signal := k.signalIn(condition); signal != nil {
		signals[signal] = true
	} else if signal := k.polledBy(condition); signal != nil {
		signals[signal] = true
	}
}

// polledBy returns the channel that a condition such as !n.killed() polls, or nil.
func (k *checker) polledBy(condition ast.Expr) types.Object {
	switch e := condition.(type) {
	case *ast.UnaryExpr:
		return k.polledBy(e.X)
	case *ast.CallExpr:
		if fn := k.Callee(e); fn != nil && fn.Body != nil && len(fn.Body.List) > 0 {
			if poll, ok := fn.Body.List[0].(*ast.SelectStmt); ok && len(poll.Body.List) > 0 {
				return k.signalIn(poll.Body.List[0].(*ast.CommClause).Comm)
			}
		}
	}
	return nil
}

// signalIn returns the variable or field in code such as !done, done = true or <-n.done, or nil.
func (k *checker) signalIn(code ast.Node) types.Object {
	switch n := code.(type) {
	case *ast.ExprStmt:
		return k.signalIn(n.X)
	case *ast.AssignStmt:
		return k.signalIn(n.Lhs[0])
	case *ast.UnaryExpr:
		return k.signalIn(n.X)
	case *ast.SelectorExpr:
		return k.Info.Uses[n.Sel]
	case *ast.Ident:
		return k.Info.Uses[n]
	}
	return nil
}
