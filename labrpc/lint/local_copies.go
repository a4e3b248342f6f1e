package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"distlabs/labrpc/source"
)

// A localStruct is a parameter or local variable that holds a struct.
type localStruct struct {
	original        string // what it is a copy of; "" if it isn't known to be a copy
	loops, closures int    // how many enclose its declaration
	writes          []localWrite

	// A write may be read if it comes before these positions:
	readUntil    map[string]token.Pos // by field; "" is the whole struct
	anyReadUntil token.Pos
}

// A localWrite is an assignment to a part of a localStruct, or a call of a setter.
type localWrite struct {
	target ast.Expr
	field  string    // "" if it may be any field
	from   token.Pos // reads from here on may see the new value
}

func (s *localStruct) noteRead(field string, until token.Pos) {
	s.readUntil[field] = max(s.readUntil[field], until)
	s.anyReadUntil = max(s.anyReadUntil, until)
}

func (s *localStruct) isLost(w localWrite) bool {
	if w.field == "" {
		return s.anyReadUntil < w.from
	}
	return max(s.readUntil[""], s.readUntil[w.field]) < w.from
}

// A structScan collects the reads and writes of a function's local structs in one pass.
type structScan struct {
	*checker
	fn      *ast.FuncDecl
	structs map[*types.Var]*localStruct
	ends    map[ast.Node]token.Pos // of assignments, because End doesn't take constant time

	// What encloses the current node:
	loopEnds []token.Pos // outermost first
	closures int
}

// checkLocalCopies warns if a function changes its copy of a struct, and never reads the new value.
func (k *checker) checkLocalCopies(unknown unresolved) {
	for _, fn := range k.Functions() {
		if fn.Body == nil || k.hasGoto(fn) {
			continue
		}
		scan := &structScan{
			checker: k,
			fn:      fn,
			structs: make(map[*types.Var]*localStruct),
			ends:    make(map[ast.Node]token.Pos),
		}
		k.walk(fn, scan.enter, scan.leave)
		for v, s := range scan.structs {
			if i := slices.IndexFunc(s.writes, s.isLost); i >= 0 && s.original != "" && !unknown.mayUse(v, fn) {
				target := s.writes[i].target
				k.add(ruleLocalCopy, target.Pos(), "The change to %s is lost, because %s is only a copy of %s",
					source.Text(target), source.Shorten(v.Name()), s.original)
			}
		}
	}
}

// hasGoto reports whether a function may repeat statements that aren't in a loop.
func (k *checker) hasGoto(fn *ast.FuncDecl) (found bool) {
	k.inspect(fn, func(n ast.Node) bool {
		if branch, ok := n.(*ast.BranchStmt); ok && branch.Tok == token.GOTO {
			found = true
		}
		return !found
	})
	return found
}

func (scan *structScan) enter(n ast.Node) {
	switch n := n.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		scan.loopEnds = append(scan.loopEnds, n.End())
	case *ast.FuncLit:
		scan.closures++
	case *ast.AssignStmt, *ast.IncDecStmt:
		scan.ends[n] = n.End()
	case *ast.Ident:
		if v, ok := scan.Info.Defs[n].(*types.Var); ok {
			scan.declare(n, v)
		} else if s := scan.structOf(n); s != nil {
			scan.noteUse(s, n)
		}
	}
}

func (scan *structScan) leave(n ast.Node) {
	switch n.(type) {
	case *ast.ForStmt, *ast.RangeStmt:
		scan.loopEnds = scan.loopEnds[:len(scan.loopEnds)-1]
	case *ast.FuncLit:
		scan.closures--
	case *ast.AssignStmt, *ast.ValueSpec:
		eachAssignment(n, func(name *ast.Ident, value ast.Expr) {
			if s := scan.structOf(name); s != nil && s.original == "" {
				s.original = scan.copiedBy(value)
			}
		})
	}
}

func (scan *structScan) structOf(name *ast.Ident) *localStruct {
	v, _ := scan.Info.ObjectOf(name).(*types.Var)
	return scan.structs[v]
}

// declare starts to follow a variable if it is a struct. Receivers and parameters with a mutex have their own warnings.
func (scan *structScan) declare(name *ast.Ident, v *types.Var) {
	if v.Type() == nil {
		return
	}
	if _, isStruct := v.Type().Underlying().(*types.Struct); !isStruct {
		return
	}
	s := &localStruct{loops: len(scan.loopEnds), closures: scan.closures, readUntil: make(map[string]token.Pos)}
	if v.Kind() == types.ParamVar && !scan.containsMutex(v.Type()) {
		s.original = "the caller's struct"
	} else if v.Kind() != types.LocalVar {
		return
	}
	declaration := scan.up(name)
	if loop, ok := declaration.(*ast.RangeStmt); ok && loop.Value == name {
		s.original = "an element of " + source.Text(loop.X)
	}
	if _, ok := scan.up(declaration).(*ast.ForStmt); ok {
		s.loops-- // a for clause's variable keeps its value for the next iteration
	}
	scan.structs[v] = s
}

// copiedBy returns the code for the stored value that an expression copies, or "" if it may create a new value.
func (k *checker) copiedBy(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident, *ast.SelectorExpr, *ast.IndexExpr, *ast.StarExpr, *ast.TypeAssertExpr:
		return source.Text(e)
	case *ast.CallExpr:
		switch k.onlyValue(e.Fun).(type) {
		case *ast.SelectorExpr, *ast.IndexExpr:
			if getter := k.Callee(e); getter != nil {
				return "the struct that " + source.Shorten(getter.Name.Name) + "() returns"
			}
		}
	}
	return ""
}

func (scan *structScan) noteUse(s *localStruct, use *ast.Ident) {
	part, field := scan.partOfCopy(use)
	if sel, ok := scan.up(part).(*ast.SelectorExpr); ok && scan.isAPIField(sel) {
		part = sel
	}
	until := use.Pos()
	isInClosure := scan.closures > s.closures // which may run at any time
	if isInClosure {
		until = scan.fn.End()
	} else if len(scan.loopEnds) > s.loops {
		until = scan.loopEnds[s.loops]
	}
	noteWrite := func(from token.Pos) {
		if isInClosure {
			from = scan.fn.Pos()
		}
		s.writes = append(s.writes, localWrite{target: part, field: field, from: from})
	}

	if statement := scan.writeTo(part); statement != nil {
		if part != use {
			noteWrite(scan.ends[statement])
		}
	} else if call := scan.setterCall(part); call != nil {
		s.noteRead(field, until)
		noteWrite(call.End())
	} else if scan.mayTakeAddress(part) {
		s.noteRead(field, scan.fn.End())
	} else if !scan.onlyUpdatesItself(part) {
		s.noteRead(field, until)
	}
}

// isAPIField reports whether a selector names a field of a struct in a lab's api package. Lint can't see such fields,
// but these structs are plain data. In any other imported type, the field may be behind an embedded pointer.
func (k *checker) isAPIField(sel *ast.SelectorExpr) bool {
	t, ok := types.Unalias(k.Info.TypeOf(sel.X)).(*types.Named)
	return ok && t.Obj().Pkg() != nil && isOurs(t.Obj().Pkg().Path(), t.Obj().Name()) && k.callOf(sel) == nil
}

// mayTakeAddress reports whether the expression around a part of a struct may create a pointer into that part.
func (k *checker) mayTakeAddress(part ast.Expr) bool {
	if isAddress(k.up(part)) {
		return true
	}
	switch around := k.up(part).(type) {
	case *ast.ParenExpr:
		return true
	case *ast.SelectorExpr:
		s := k.Info.Selections[around]
		return s == nil || hasPointerReceiver(s.Obj())
	case *ast.IndexExpr:
		return around.X == part && k.Info.TypeOf(around) == nil
	case *ast.SliceExpr:
		_, isSlice := k.Info.TypeOf(part).(*types.Slice)
		return around.X == part && !isSlice
	}
	return false
}

func hasPointerReceiver(object types.Object) bool {
	method, ok := object.(*types.Func)
	if !ok || method.Signature().Recv() == nil {
		return false
	}
	_, isPointer := behind(method.Signature().Recv().Type())
	return isPointer
}

// onlyUpdatesItself reports whether a field is read only to compute its next value, as in f.n = max(f.n, 1).
func (k *checker) onlyUpdatesItself(part ast.Expr) bool {
	value := k.up(part)
	if call, ok := value.(*ast.CallExpr); ok && !k.onlyComputes(call) {
		return false
	}
	s, ok := k.up(value).(*ast.AssignStmt)
	if !ok || len(s.Lhs) != 1 || s.Lhs[0] == value {
		return false
	}
	_, isUnary := value.(*ast.UnaryExpr) // possibly a receive
	variable, field := selected(part)
	toVariable, toField := selected(s.Lhs[0])
	return !isUnary && variable != "" && variable == toVariable && field == toField
}

// selected returns the two names in an expression such as f.next, or empty strings.
func selected(e ast.Expr) (variable, field string) {
	if sel, ok := e.(*ast.SelectorExpr); ok {
		if x, ok := sel.X.(*ast.Ident); ok {
			return x.Name, sel.Sel.Name
		}
	}
	return "", ""
}

func (k *checker) onlyComputes(call *ast.CallExpr) bool {
	return k.IsBuiltin(call, "append") || k.IsBuiltin(call, "len") || k.IsBuiltin(call, "max") || k.IsBuiltin(call, "min")
}

// setterCall returns the call in which a struct is a setter's receiver, or nil.
func (k *checker) setterCall(part ast.Expr) *ast.CallExpr {
	sel, ok := k.up(part).(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	s, call := k.Info.Selections[sel], k.callOf(sel)
	if s == nil || s.Indirect() || !hasPointerReceiver(s.Obj()) || call == nil {
		return nil
	}
	if _, isStatement := k.up(call).(*ast.ExprStmt); !isStatement || !k.isSetter(k.Callee(call)) {
		return nil
	}
	return call
}

// isSetter reports whether a method assigns to its receiver's fields, and has no other effect.
func (k *checker) isSetter(method *ast.FuncDecl) bool {
	if is, known := k.setters[method]; known || method == nil {
		return is
	}
	var sets, doesMore bool
	k.inspect(method, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			doesMore = doesMore || !k.onlyComputes(n)
		case *ast.UnaryExpr:
			doesMore = doesMore || n.Op == token.AND || n.Op == token.ARROW
		case *ast.SendStmt, *ast.FuncLit, *ast.RangeStmt:
			doesMore = true
		case *ast.Ident:
			doesMore = doesMore || k.writeTo(n) != nil && k.Info.Defs[n] == nil
		case ast.Expr:
			if k.writeTo(n) != nil {
				sets = true
				doesMore = doesMore || !k.isReceiverField(n)
			}
		}
		return !doesMore
	})
	k.setters[method] = sets && !doesMore
	return k.setters[method]
}

func (k *checker) isReceiverField(e ast.Expr) bool {
	sel, ok := e.(*ast.SelectorExpr)
	if !ok {
		return false
	}
	v, ok := k.Info.Uses[lastIdent(sel.X)].(*types.Var)
	s := k.Info.Selections[sel]
	return ok && v.Kind() == types.RecvVar && s != nil && len(s.Index()) == 1
}
