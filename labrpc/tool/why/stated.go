package why

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
)

// Some lines need no experiment, or one would mislead.

// Stated returns the purpose of a statement that is known without an experiment, or "".
func (p *Program) Stated(st leaveout.Statement) string {
	n, around := p.statement(st)
	switch {
	case n == nil || st.Part:
		return ""
	case p.displays(n):
		return "This line only affects what appears in the output and the diagram."
	}
	if h := p.held(st); h != nil && h.until == 0 {
		if h.waits != 0 {
			return fmt.Sprintf("Without this line, %s would stay locked while line %d waits, and the next Lock would "+
				"block forever.", h.mutex, h.waits)
		}
		return fmt.Sprintf("Without this line, %s would stay locked. The code after it would run with the lock held, "+
			"and the next Lock would block forever.", h.mutex)
	}
	if loop := p.pauses(n, around); loop != nil {
		return fmt.Sprintf("%s, the loop in lines %d to %d would never pause, so virtual time would stop.",
			p.opening(st, []int{st.Number}), p.lineOf(loop.Pos()), p.lineOf(loop.End()))
	}
	return ""
}

// displays reports whether a statement only prints, or describes a node for the diagram.
func (s *syntax) displays(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.IfStmt:
		return n.Else == nil && n.Init == nil && !slices.ContainsFunc(calls(n.Cond), s.acts) && len(n.Body.List) > 0 &&
			!slices.ContainsFunc(n.Body.List, func(st ast.Stmt) bool { return !s.displays(st) })
	case *ast.ExprStmt:
		call, ok := n.X.(*ast.CallExpr)
		if !ok || !s.prints(call) {
			return false
		}
		for _, arg := range call.Args {
			if slices.ContainsFunc(calls(arg), s.acts) {
				return false
			}
		}
		return true
	}
	return false
}

// prints reports whether a call only prints.
func (s *syntax) prints(call *ast.CallExpr) bool {
	f, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || s.Callee(call) != nil {
		return false
	}
	if path, _ := s.Qualified(f); path != "" {
		return (path == "fmt" || path == "log") && strings.HasPrefix(f.Sel.Name, "Print")
	}
	return f.Sel.Name == "Logf" || f.Sel.Name == "State"
}

// acts reports whether a call may do more than return a value. Conversions and functions that format do not.
func (s *syntax) acts(call *ast.CallExpr) bool {
	name := source.Called(call)
	if name == nil {
		return true
	}
	switch s.Info.Uses[name].(type) {
	case *types.TypeName, *types.Builtin:
		return false
	}
	if path, _ := s.Qualified(call.Fun); path == "strconv" {
		return false
	}
	return !strings.HasPrefix(name.Name, "Sprint") &&
		name.Name != "String" && name.Name != "Since" && name.Name != "Now"
}

// pauses returns the loop in which a statement is the only one that waits, or nil. A loop that counts ends without
// it, too.
func (s *syntax) pauses(n ast.Node, around []ast.Node) *ast.ForStmt {
	if len(around) < 2 {
		return nil
	}
	loop, ok := around[len(around)-2].(*ast.ForStmt)
	_, decides := n.(*ast.IfStmt) // its body may end the loop, or the loop may end without it
	if !ok || decides || loop.Init != nil || loop.Post != nil {
		return nil
	}
	if !s.MayWait(n) || loop.Cond != nil && s.MayWait(loop.Cond) {
		return nil
	}
	if slices.ContainsFunc(loop.Body.List, func(other ast.Stmt) bool { return other != n && s.MayWait(other) }) {
		return nil
	}
	return loop
}

// waitingCall returns the name of the first function called in a condition in which a goroutine may wait, or
// "". Without the condition, it is not called either.
func (s *syntax) waitingCall(condition ast.Expr) string {
	for _, call := range calls(condition) {
		if name := source.Called(call); name != nil && s.MayWait(call) {
			return name.Name
		}
	}
	return ""
}

// Declared returns why no experiment leaves out a line: it is a declaration, a last return, or a comment. For
// other lines, it is "".
func (p *Program) Declared(file string, line, column int) string {
	st, ok := p.At(file, line, column)
	switch {
	case column == 0 && strings.HasPrefix(p.Line(file, line), "func "): // its body may be on the same line
	case ok && (st.Line == line && (!st.Part || column > 0) || st.Line < line && !p.defines(file, line)):
		return ""
	case strings.HasPrefix(p.Line(file, line), "//"):
		return "This line contains no code."
	}
	return "This line cannot be left out, because the program might not compile without it."
}

// defines reports whether a declaration or a definition begins on a line.
func (s *syntax) defines(file string, line int) (found bool) {
	ast.Inspect(s.File(file), func(n ast.Node) bool {
		assign, ok := n.(*ast.AssignStmt)
		defines := ok && assign.Tok == token.DEFINE
		switch n.(type) {
		case ast.Decl, ast.Spec, *ast.Field:
			defines = true
		}
		found = found || defines && s.lineOf(n.Pos()) == line
		return !found
	})
	return found
}
