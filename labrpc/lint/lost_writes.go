package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"distlabs/labrpc/source"
)

// checkLostWrites warns of assignments that look as if a method's caller could see them, but that change only a copy.
func (k *checker) checkLostWrites() {
	isShared := make(map[types.Object]bool)
	for _, name := range k.Types.Scope().Names() {
		if t, ok := k.Types.Scope().Lookup(name).(*types.TypeName); ok {
			isShared[t] = slices.ContainsFunc(k.Uses(t), k.makesPointer)
		}
	}
	for _, fn := range k.Functions() {
		method, ok := k.Info.Defs[fn.Name].(*types.Func)
		if !ok || method.Signature().Recv() == nil {
			continue
		}
		k.checkReply(fn, method.Signature())
		receiver := method.Signature().Recv()
		if t, ok := types.Unalias(receiver.Type()).(*types.Named); ok && !k.containsMutex(t) { // see checkCopies
			k.checkReceiver(fn, receiver, isShared[t.Obj()])
		}
	}
}

// makesPointer reports whether a type's name is the T in *T, &T{…} or new(T).
func (k *checker) makesPointer(name *ast.Ident) bool {
	switch around := k.up(name).(type) {
	case *ast.StarExpr:
		return true
	case *ast.CompositeLit:
		return isAddress(k.up(around))
	case *ast.CallExpr:
		return k.IsBuiltin(around, "new")
	}
	return false
}

func isAddress(n ast.Node) bool {
	e, ok := n.(*ast.UnaryExpr)
	return ok && e.Op == token.AND
}

// checkReply warns if a handler points its reply parameter at another value. The student may not have written the Call
// yet, so any method with a handler's signature counts, unless it passes the new value on.
func (k *checker) checkReply(fn *ast.FuncDecl, signature *types.Signature) {
	if !fn.Name.IsExported() || signature.Params().Len() != 2 || signature.Results().Len() > 0 {
		return
	}
	parameters := fn.Type.Params.List
	if _, isPointer := parameters[len(parameters)-1].Type.(*ast.StarExpr); !isPointer {
		return
	}
	reply := signature.Params().At(1)
	isCalled := k.IsHandler(fn)
	var assigned []*ast.Ident
	for _, use := range k.Uses(reply) {
		switch k.up(use).(type) {
		case *ast.SelectorExpr, *ast.StarExpr:
		case *ast.CallExpr:
			if !isCalled {
				return
			}
		default:
			if k.writeTo(use) == nil {
				return // the method keeps the original pointer, or checks for nil
			}
			assigned = append(assigned, use)
		}
	}
	if isCalled || reply.Name() == "reply" {
		for _, use := range assigned {
			k.add(ruleReply, use.Pos(), "Assigning to %s changes only %s's own pointer, so the caller won't get this value",
				use.Name, fn.Name.Name)
		}
	}
}

// writeTo returns the statement that assigns to an expression, or nil.
func (k *checker) writeTo(e ast.Expr) ast.Stmt {
	switch s := k.up(e).(type) {
	case *ast.IncDecStmt:
		return s
	case *ast.AssignStmt:
		if e.Pos() < s.TokPos {
			return s
		}
	}
	return nil
}

// A copyWrite is an assignment to a value receiver, or to a part of it.
type copyWrite struct {
	target    ast.Expr
	field     string // "" if the target isn't in a field
	statement ast.Stmt
	isUpdate  bool // the new value is computed from the old one
}

// checkReceiver warns of the first write to a value receiver that is lost. A method may use its copy as a local
// variable, so a write doesn't count if the method reads it afterwards. The exception is an update such as c.time++ in a
// type that the program shares through pointers: that update was meant to last, unless the method hands its copy on.
func (k *checker) checkReceiver(fn *ast.FuncDecl, receiver *types.Var, isShared bool) {
	var writes []copyWrite
	var lastWholeUse, lastMethodCall token.Pos
	lastRead := make(map[string]token.Pos) // by field
	for _, use := range k.Uses(receiver) {
		part, field := k.partOfCopy(use)
		if s := k.writeTo(part); s != nil {
			assignment, ok := s.(*ast.AssignStmt)
			isUpdate := !ok || assignment.Tok != token.ASSIGN
			writes = append(writes, copyWrite{target: part, field: field, statement: s, isUpdate: isUpdate})
			continue
		}
		if last := len(writes) - 1; last >= 0 && writes[last].field == field && use.Pos() < writes[last].statement.End() {
			writes[last].isUpdate = true
			continue
		}
		_, isSelected := k.up(use).(*ast.SelectorExpr)
		switch until := k.lastChance(fn, use); {
		case isAddress(k.up(part)):
			lastWholeUse = fn.End()
		case field != "":
			lastRead[field] = max(lastRead[field], until)
			lastRead[""] = max(lastRead[""], until)
		case isSelected:
			lastMethodCall = max(lastMethodCall, until)
		default:
			lastWholeUse = max(lastWholeUse, until)
		}
	}
	for _, w := range writes {
		at := w.target.Pos()
		isRead := max(lastRead[w.field], lastMethodCall) > at
		mayBeCursor := fn.Type.Results != nil && k.lastChance(fn, w.target) > at
		shouldLast := isShared && w.isUpdate && w.field != "" && !mayBeCursor
		if lastWholeUse < at && (!isRead || shouldLast) {
			k.add(ruleReceiver, at, "The change to %s is lost, because %s's receiver is a copy and not a *%s",
				source.Text(w.target), fn.Name.Name, source.Text(fn.Recv.List[0].Type))
			return
		}
	}
}

// partOfCopy returns the largest expression around a variable that is known to lie within the variable, and the
// variable's field that contains it. Whatever is behind a pointer, a slice or a map is shared with the original.
func (k *checker) partOfCopy(variable *ast.Ident) (part ast.Expr, field string) {
	for part = variable; ; {
		switch around := k.up(part).(type) {
		case *ast.SelectorExpr:
			s := k.Info.Selections[around]
			if s == nil || s.Kind() != types.FieldVal || s.Indirect() {
				return part, field
			}
			if fields, ok := s.Recv().Underlying().(*types.Struct); ok && field == "" {
				field = fields.Field(s.Index()[0]).Name()
			}
			part = around
		case *ast.IndexExpr:
			t := k.Info.TypeOf(part)
			if t == nil || around.X != part {
				return part, field
			}
			if _, isArray := t.Underlying().(*types.Array); !isArray {
				return part, field
			}
			part = around
		default:
			return part, field
		}
	}
}

// lastChance returns the position up to which a write may come before an expression is evaluated. This is later than the
// expression itself if it is in a loop or a function literal.
func (k *checker) lastChance(fn *ast.FuncDecl, e ast.Expr) token.Pos {
	last := e.Pos()
	for n := k.up(e); n != nil; n = k.up(n) {
		switch n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			last = n.End()
		case *ast.FuncLit:
			return fn.End()
		}
	}
	return last
}
