package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// A change is a place where a variable changes, or where it is passed on so that it may
// change.
type change struct {
	at  token.Pos
	how string // what the line does with "it"
}

// change checks every use of a variable. It returns the first that could change its
// content, or nil. It follows copies that refer to the same slice or map into local
// variables, and into parameters and receivers of the functions of the package, except
// for those in seen.
func (k *checker) change(obj types.Object, seen map[types.Object]bool) *change {
	// A function or interface that init assigns may have state of its own.
	secret := isUnknown(obj.Type()) || keepsSecret(obj.Type(), make(map[types.Type]bool))
	for _, id := range k.Uses(obj) {
		if f, ok := k.Outermost(id).(*ast.FuncDecl); ok && isInit(f) && !secret {
			continue
		}
		if c := k.changedBy(id, true, seen); c != nil {
			return c
		}
	}
	return nil
}

// changedBy checks one use. It starts at the name and finds the largest expression that
// is still the variable or a part of it: t, t.rows, t.rows[i]. shared is true if a
// change of this expression changes the variable, and false if it would change only a
// copy.
func (k *checker) changedBy(e ast.Expr, shared bool, seen map[types.Object]bool) *change {
	for {
		switch p := k.up(e).(type) {
		case *ast.ParenExpr:
			e = p
			continue
		case *ast.StarExpr:
			e, shared = p, true
			continue
		case *ast.IndexExpr:
			if p.X == e {
				t := k.Info.TypeOf(e)
				e, shared = p, shared || isUnknown(t) || isRef(t) // an unknown type is more likely a map than an array
				continue
			}
			return nil // only an index
		case *ast.SliceExpr:
			if p.X != e {
				return nil
			}
			if _, isArray := under(k.Info.TypeOf(e)).(*types.Array); isArray && shared {
				return &change{p.Pos(), "slices it, which allows changes through the slice"}
			}
			e = p
			continue
		case *ast.SelectorExpr:
			if p.X != e {
				return nil
			}
			if !k.isField(p) && k.isCalled(p) {
				return k.changedByMethod(p, e, shared, seen)
			}
			if k.isField(p) {
				e, shared = p, shared || isRef(k.Info.TypeOf(e))
				continue
			}
			if k.holdsRef(e) || shared && k.wantsPointer(p) {
				return &change{p.Pos(), "uses one of its methods as a value"}
			}
			return nil
		case *ast.TypeAssertExpr:
			if p.Type != nil {
				e = p
				continue
			}
		case *ast.CallExpr:
			if tv, ok := k.Info.Types[p.Fun]; ok && tv.IsType() && p.Fun != e {
				if _, isBasic := under(k.Info.TypeOf(e)).(*types.Basic); isBasic && !isUnknown(k.Info.TypeOf(e)) {
					return nil // a copy, even if it is converted to a type parameter
				}
				if isInterface(tv.Type) && k.holdsRef(e) {
					return hidden(e)
				}
				e = p // a conversion
				continue
			}
		}
		break
	}
	return k.changedIn(e, shared, seen)
}

// changedIn checks the statement or expression around e.
func (k *checker) changedIn(e ast.Expr, shared bool, seen map[types.Object]bool) *change {
	switch p := k.up(e).(type) {
	case *ast.AssignStmt:
		if placeIn(p.Lhs, e) >= 0 {
			if p.Tok == token.DEFINE || !shared {
				return nil
			}
			return &change{e.Pos(), "assigns to it"}
		}
		if i := placeIn(p.Rhs, e); i >= 0 && len(p.Lhs) == len(p.Rhs) {
			return k.flows(e, p.Lhs[i], seen)
		}
		for _, l := range p.Lhs { // v, ok := m[x]
			if c := k.flows(e, l, seen); c != nil {
				return c
			}
		}
		return nil
	case *ast.ValueSpec:
		if i := placeIn(p.Values, e); i >= 0 && i < len(p.Names) {
			return k.flows(e, p.Names[i], seen)
		}
		return nil
	case *ast.IncDecStmt:
		if !shared {
			return nil
		}
		return &change{e.Pos(), "assigns to it"}
	case *ast.UnaryExpr:
		if p.Op == token.AND && shared {
			return &change{e.Pos(), "takes its address"}
		}
		return nil
	case *ast.RangeStmt:
		if p.X != e && shared {
			return &change{e.Pos(), "assigns to it"}
		}
		for _, v := range []ast.Expr{p.Key, p.Value} {
			if id, ok := v.(*ast.Ident); ok {
				if c := k.flows(e, id, seen); c != nil {
					return c
				}
			}
		}
		return nil
	case *ast.CallExpr:
		if p.Fun == e {
			return nil
		}
		return k.changedByCall(p, e, seen)
	case *ast.ReturnStmt:
		if k.holdsRef(e) {
			return &change{e.Pos(), "returns it without copying it"}
		}
	case *ast.TypeAssertExpr: // of a type switch
		return &change{e.Pos(), "uses it in a type switch, which may change its contents"}
	case *ast.SendStmt, *ast.CompositeLit, *ast.KeyValueExpr:
		if k.holdsRef(e) {
			return &change{e.Pos(), "stores it elsewhere without copying it"}
		}
	}
	return nil
}

// placeIn returns the index of e in a list of expressions, or -1. The list is in the
// order of the text, and may be long.
func placeIn(list []ast.Expr, e ast.Expr) int {
	i, _ := slices.BinarySearchFunc(list, e.Pos(), func(x ast.Expr, at token.Pos) int { return int(x.Pos() - at) })
	if i < len(list) && list[i] == e {
		return i
	}
	return -1
}

// flows follows a value into the variable to which it is assigned, if a copy may refer
// to the same data.
func (k *checker) flows(e, to ast.Expr, seen map[types.Object]bool) *change {
	id, ok := ast.Unparen(to).(*ast.Ident)
	if !ok {
		if !k.holdsRef(e) {
			return nil
		}
		return &change{e.Pos(), "stores it elsewhere without copying it"}
	}
	obj := k.Info.ObjectOf(id)
	if obj == nil || !isUnknown(obj.Type()) && !isInterface(obj.Type()) && !k.isOrHoldsRef(obj.Type()) {
		return nil
	}
	return k.changedAs(obj, e, seen)
}

// changedAs is changeOfContents for a variable to which e is assigned. The content of an
// interface is not followed.
func (k *checker) changedAs(obj types.Object, e ast.Expr, seen map[types.Object]bool) *change {
	if obj != nil && isInterface(obj.Type()) && k.holdsRef(e) {
		return hidden(e)
	}
	return k.changeOfContents(obj, seen)
}

func hidden(e ast.Expr) *change {
	return &change{e.Pos(), "stores it in an interface without copying it"}
}

// changeOfContents is change for another variable that refers to the same data. That
// variable may change, but not the data.
func (k *checker) changeOfContents(obj types.Object, seen map[types.Object]bool) *change {
	if seen[obj] {
		return nil
	}
	seen[obj] = true
	for _, id := range k.Uses(obj) {
		if c := k.changedBy(id, false, seen); c != nil {
			return c
		}
	}
	return nil
}

// changedByMethod checks e.M(…), where e is the variable or a part of it.
func (k *checker) changedByMethod(sel *ast.SelectorExpr, e ast.Expr, shared bool, seen map[types.Object]bool) *change {
	fn := k.Declaration(sel.Sel)
	if fn == nil || fn.Recv == nil || len(fn.Recv.List) == 0 {
		return k.changedByStranger(sel, e, shared)
	}
	if shared && k.wantsPointer(sel) {
		return &change{sel.Pos(), "calls its method " + sel.Sel.Name + ", which has a pointer receiver"}
	}
	if !k.holdsRef(e) || len(fn.Recv.List[0].Names) == 0 {
		return nil
	}
	return k.changeOfContents(k.Info.Defs[fn.Recv.List[0].Names[0]], seen)
}

// readers are functions of slices and maps that only read.
var readers = []string{"Contains", "Index", "Equal", "Compare", "Clone", "Max", "Min", "Binary", "Sorted", "IsSorted",
	"Concat", "Repeat", "Keys", "Values", "All", "Backward", "Collect"}

// changedByCall checks e as an argument of a call.
func (k *checker) changedByCall(call *ast.CallExpr, e ast.Expr, seen map[types.Object]bool) *change {
	arg := placeIn(call.Args, e)
	if id, ok := ast.Unparen(call.Fun).(*ast.Ident); ok {
		if _, builtin := k.Info.Uses[id].(*types.Builtin); builtin {
			return k.changedByBuiltin(id.Name, arg, e, call)
		}
	}
	if !isUnknown(k.Info.TypeOf(e)) && !k.holdsRef(e) {
		return nil
	}
	away := &change{e.Pos(), "passes it to " + source.Text(call.Fun) + ", which may change it"}
	function := source.WithoutTypeArguments(call.Fun)
	if fn := k.Callee(call); fn != nil {
		i := 0
		if k.isMethodExpr(function) { // the first argument is the receiver
			if arg == 0 {
				return k.changedByMethod(ast.Unparen(function).(*ast.SelectorExpr), e, false, seen)
			}
			i++
		}
		for _, field := range fn.Type.Params.List {
			for _, name := range field.Names {
				_, variadic := field.Type.(*ast.Ellipsis)
				if i == arg && (!variadic || call.Ellipsis.IsValid()) {
					return k.changedAs(k.Info.Defs[name], e, seen)
				}
				i++
			}
			if len(field.Names) == 0 {
				return nil // a parameter without a name is not used
			}
		}
		return away
	}
	path, name := k.Qualified(function)
	if !k.holdsRef(e) && (arg != 0 || !slices.Contains([]string{"slices", "maps", "sort"}, path)) {
		return nil // its type is unknown, and may be a function type
	}
	switch path {
	case "slices", "maps":
		if slices.ContainsFunc(readers, func(p string) bool { return strings.HasPrefix(name, p) }) {
			return nil
		}
		return away
	case "strings", "strconv", "fmt", "errors", "math", "bytes", "cmp", "unicode", "regexp":
		return nil
	}
	return away
}

// changedByBuiltin checks e as an argument of append, copy, delete and so on.
func (k *checker) changedByBuiltin(name string, arg int, e ast.Expr, call *ast.CallExpr) *change {
	switch name {
	case "clear", "delete", "copy":
		if arg == 0 {
			return &change{e.Pos(), "changes it with " + name}
		}
	case "append":
		if arg == 0 {
			if _, part := e.(*ast.SliceExpr); part || !k.isLiteralSlice(e) {
				return &change{e.Pos(), "appends to it, which may overwrite its elements"}
			}
			return nil
		}
		if !call.Ellipsis.IsValid() && k.holdsRef(e) {
			return &change{e.Pos(), "stores it elsewhere without copying it"}
		}
	}
	return nil
}

// isLiteralSlice reports whether e names a package-level variable whose first value is a
// composite literal. Such a slice has no free capacity, so append copies it.
func (k *checker) isLiteralSlice(e ast.Expr) bool {
	id, ok := ast.Unparen(e).(*ast.Ident)
	if !ok {
		return false
	}
	return k.lists[k.Info.Uses[id]]
}

// wantsPointer reports whether a selector names a method with a pointer receiver.
func (k *checker) wantsPointer(sel *ast.SelectorExpr) bool {
	fn := k.Declaration(sel.Sel)
	if fn == nil || fn.Recv == nil || len(fn.Recv.List) == 0 {
		return false
	}
	_, ptr := fn.Recv.List[0].Type.(*ast.StarExpr)
	return ptr
}

// isMethodExpr reports whether a method is used as a function: T.M or (*T).M.
func (k *checker) isMethodExpr(fun ast.Expr) bool {
	sel, ok := ast.Unparen(fun).(*ast.SelectorExpr)
	return ok && k.Info.Selections[sel] != nil && k.Info.Selections[sel].Kind() == types.MethodExpr
}

// isCalled reports whether a method is called where it is named, perhaps in parentheses or with type arguments.
func (k *checker) isCalled(method ast.Expr) bool {
	switch p := k.up(method).(type) {
	case *ast.ParenExpr:
		return k.isCalled(p)
	case *ast.IndexExpr:
		return p.X == method && k.isCalled(p)
	case *ast.IndexListExpr:
		return p.X == method && k.isCalled(p)
	}
	return k.callOf(method) != nil
}

// isField reports whether a selector names a field. If the type is unknown, this is
// assumed unless the selector is called.
func (k *checker) isField(sel *ast.SelectorExpr) bool {
	if s := k.Info.Selections[sel]; s != nil {
		return s.Kind() == types.FieldVal
	}
	call, ok := k.up(sel).(*ast.CallExpr)
	return !ok || call.Fun != sel
}

// holdsRef reports whether a copy of the value of an expression refers to the same data.
func (k *checker) holdsRef(e ast.Expr) bool { return k.isOrHoldsRef(k.Info.TypeOf(e)) }

func (k *checker) isOrHoldsRef(t types.Type) bool {
	if known, ok := k.refs[t]; ok {
		return known
	}
	_, found := t.(*types.TypeParam) // it may be anything
	switch u := under(t).(type) {
	case *types.Slice, *types.Map, *types.Pointer, *types.Chan:
		found = true
	case *types.Array:
		found = k.isOrHoldsRef(u.Elem())
	case *types.Struct:
		for f := range u.Fields() {
			found = found || k.isOrHoldsRef(f.Type())
		}
	}
	k.refs[t] = found
	return found
}

// isRef reports whether indexing or selecting in a value of this type may reach data
// that others can reach too.
func isRef(t types.Type) bool {
	switch under(t).(type) {
	case *types.Slice, *types.Map, *types.Pointer, *types.Interface: // of a type parameter
		return true
	}
	return false
}

// isInterface reports whether a type is an interface and not a type parameter.
func isInterface(t types.Type) bool {
	_, param := t.(*types.TypeParam)
	return !param && types.IsInterface(t)
}

// isUnknown reports whether a type is not known, such as the type of an imported variable or of an imported function's
// result.
func isUnknown(t types.Type) bool { return t == nil || t == types.Typ[types.Invalid] }

func under(t types.Type) types.Type {
	if t == nil {
		return nil
	}
	return t.Underlying()
}
