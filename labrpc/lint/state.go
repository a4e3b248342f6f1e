package lint

import (
	"cmp"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// A package-level variable is allowed if it cannot share state between nodes:
//
//   - Its type contains no pointer, channel, lock or timer.
//   - Its initial value consists of constants, literals, functions and calls that return new
//     plain data.
//   - The package neither changes it nor passes on a reference to it (readonly.go). Only init
//     may change it, because it runs before the test.

// checkPackageVars reports the first problem of each package-level variable, and
// goroutines that start before the test.
func (k *checker) checkPackageVars() {
	for _, f := range k.Syntax {
		for _, d := range f.Decls {
			switch d := d.(type) {
			case *ast.GenDecl:
				if d.Tok != token.VAR {
					continue
				}
				for _, s := range d.Specs {
					k.checkVarSpec(s.(*ast.ValueSpec))
				}
			case *ast.FuncDecl:
				if isInit(d) {
					k.inspect(d, func(n ast.Node) bool {
						if g, ok := n.(*ast.GoStmt); ok {
							k.add(ruleInit, g.Pos(), "This goroutine is started in init")
						}
						return true
					})
				}
			}
		}
	}
}

func isInit(d *ast.FuncDecl) bool { return d.Recv == nil && d.Name.Name == "init" }

// checkVarSpec checks the variables of one declaration, such as var a, b int = 1, 2.
func (k *checker) checkVarSpec(s *ast.ValueSpec) {
	ofType, inType := k.madeOutside(s.Type)
	var of rule
	var outside, state string // the problems of the value
	for i, name := range s.Names {
		obj := k.Info.Defs[name]
		if i < len(s.Values) { // otherwise the value is the same: var a, b = f()
			of, outside = k.madeOutside(s.Values[i])
			state = k.exprState(s.Values[i])
			if obj != nil {
				state = cmp.Or(state, k.hiddenState(s.Values[i], obj.Type()))
			}
		}
		if name.Name == "_" {
			continue // cannot be read
		}
		switch {
		case inType != "":
			k.add(ofType, name.Pos(), "Package-level variable %s %s", name.Name, inType)
		case outside != "":
			k.add(of, name.Pos(), "Package-level variable %s %s", name.Name, outside)
			if of.warning && obj != nil {
				k.checkVar(name, obj, state)
			}
		case obj != nil:
			k.checkVar(name, obj, state)
		}
	}
}

// checkVar checks the type, the initial value and the uses of a variable.
func (k *checker) checkVar(name *ast.Ident, obj types.Object, state string) {
	if r, what := k.typeState(obj.Type(), k.plain); what != "" {
		clear(k.plain) // it also holds the types that contain this one
		k.add(r, name.Pos(), "Package-level variable %s %s", name.Name, what)
	} else if state != "" {
		k.add(ruleState, name.Pos(), "Package-level variable %s %s", name.Name, state)
	} else if c := k.change(obj, k.unchanged); c != nil {
		clear(k.unchanged)
		p := k.Position(c.at)
		k.add(ruleState, name.Pos(), "Package-level variable %s can change: line %d%s %s",
			name.Name, p.Line, k.elsewhere(p.Filename, name.Pos()), c.how)
	}
}

// elsewhere returns the name of a file if a position is in another one.
func (k *checker) elsewhere(file string, at token.Pos) string {
	if file == k.Position(at).Filename {
		return ""
	}
	return " of " + file
}

// madeOutside searches the type or value of a variable for things that must be created
// during the test: channels, locks, timers, random number generators. It returns a
// warning only if there is no error.
func (k *checker) madeOutside(e ast.Expr) (r rule, what string) {
	if e == nil {
		return rule{}, ""
	}
	k.inspect(e, func(n ast.Node) bool {
		if what != "" && !r.warning {
			return false
		}
		switch n := n.(type) {
		case *ast.FuncLit, *ast.FuncType:
			return false // created at each call
		case *ast.ChanType:
			r, what = ruleChannel, "contains a channel"
		case *ast.SelectorExpr:
			path, name := k.Qualified(n)
			if of, is := outside(path, name); is != "" {
				r, what = of, is
			}
		}
		return true
	})
	return r, what
}

// outside checks a name of another package, which may be a type or a function.
func outside(path, name string) (rule, string) {
	switch path {
	case "sync", "sync/atomic":
		return ruleLock, "contains " + strings.TrimPrefix(path, "sync/") + "." + name
	case "math/rand", "math/rand/v2":
		if slices.Contains(ownRandom, name) {
			return ruleState, "is a random number generator"
		}
	case "time":
		switch name {
		case "Timer", "Ticker", "NewTimer", "NewTicker", "After", "AfterFunc", "Tick":
			return ruleTimer, "contains a timer (time." + name + ")"
		case "Now", "Since", "Until":
			return ruleWallClock, "contains the real time (time." + name + ")"
		}
	}
	return rule{}, ""
}

// typeState returns what in a type could have state, also in the types that the package
// declares.
func (k *checker) typeState(t types.Type, seen map[types.Type]bool) (rule, string) {
	k.steps++
	if t == nil || seen[t] {
		return rule{}, ""
	}
	seen[t] = true
	switch t := t.(type) {
	case *types.Alias:
		return k.typeState(types.Unalias(t), seen)
	case *types.Named:
		p := t.Obj().Pkg()
		if p == nil {
			return rule{}, "" // error, comparable
		}
		if p == k.Types {
			return k.typeState(t.Underlying(), seen)
		}
		if r, what := outside(p.Path(), t.Obj().Name()); what != "" {
			return r, what
		}
		if _, plain := plainName(t); plain || isOurs(p.Path(), t.Obj().Name()) {
			return rule{}, ""
		}
		return ruleState, "contains " + p.Name() + "." + t.Obj().Name()
	case *types.Pointer:
		if isPlainPointer(t) {
			return rule{}, ""
		}
		if r, what := k.typeState(t.Elem(), seen); what != "" {
			return r, what
		}
		return ruleState, "contains a pointer to data that can change"
	case *types.Chan:
		return ruleChannel, "contains a channel"
	case *types.Slice:
		return k.typeState(t.Elem(), seen)
	case *types.Array:
		return k.typeState(t.Elem(), seen)
	case *types.Map:
		if r, what := k.typeState(t.Key(), seen); what != "" {
			return r, what
		}
		return k.typeState(t.Elem(), seen)
	case *types.Struct:
		for f := range t.Fields() {
			if r, what := k.typeState(f.Type(), seen); what != "" {
				return r, what
			}
			embedded, _ := behind(f.Type())
			if name, _ := plainName(embedded); f.Embedded() && plainTypes[name] != nil {
				return ruleState, "embeds " + name + ", whose methods can change it; give the field a name"
			}
		}
	}
	return rule{}, ""
}

// exprState returns what in the initial value of a variable could have state. It returns
// "" for plain data, errors, and functions that refer to no variables.
func (k *checker) exprState(e ast.Expr) string {
	switch e := e.(type) {
	case nil, *ast.BasicLit, *ast.FuncLit, *ast.Ident, *ast.BadExpr,
		*ast.ArrayType, *ast.MapType, *ast.FuncType, *ast.StructType, *ast.InterfaceType:
		return ""
	case *ast.ParenExpr:
		return k.exprState(e.X)
	case *ast.UnaryExpr:
		if e.Op == token.AND {
			return "contains a pointer to data that can change"
		}
		return k.exprState(e.X)
	case *ast.BinaryExpr:
		return cmp.Or(k.exprState(e.X), k.exprState(e.Y))
	case *ast.KeyValueExpr:
		return cmp.Or(k.exprState(e.Key), k.exprState(e.Value))
	case *ast.IndexExpr:
		if k.Info.Types[e.Index].IsType() { // a type argument
			return k.exprState(e.X)
		}
		return cmp.Or(k.exprState(e.X), k.exprState(e.Index))
	case *ast.IndexListExpr:
		return k.exprState(e.X)
	case *ast.SliceExpr:
		return k.exprState(e.X)
	case *ast.TypeAssertExpr:
		return k.exprState(e.X)
	case *ast.CompositeLit:
		for i, x := range e.Elts {
			if what := cmp.Or(k.exprState(x), k.hiddenState(x, k.slotType(e, i))); what != "" {
				return what
			}
		}
		return ""
	case *ast.SelectorExpr:
		if path, _ := k.Qualified(e); path != "" {
			return "" // a constant, a function, or a variable that checkShared follows
		}
		if k.isMethodExpr(e) {
			return "" // unlike the method value rf.Kill, (*Raft).Kill refers to no variable
		}
		return k.exprState(e.X)
	case *ast.CallExpr:
		for _, a := range e.Args {
			if what := k.exprState(k.handlerOptions(e, a)); what != "" {
				return what
			}
		}
		return k.callState(e)
	}
	return "has an initial value that lint cannot check"
}

// hiddenState checks a value that is converted to another type, such as a map that is
// stored in an error. It could be read from there and changed.
func (k *checker) hiddenState(e ast.Expr, to types.Type) string {
	if pair, ok := e.(*ast.KeyValueExpr); ok {
		e = pair.Value
	}
	if isUnknown(to) || k.isOrHoldsRef(to) || !k.holdsRef(e) {
		return ""
	}
	return "contains " + source.Text(e) + " in an interface, where it can change"
}

// slotType returns the type of an element of a literal, or nil.
func (k *checker) slotType(lit *ast.CompositeLit, i int) types.Type {
	switch t := under(k.Info.TypeOf(lit)).(type) {
	case *types.Struct:
		if pair, ok := lit.Elts[i].(*ast.KeyValueExpr); ok {
			if name, ok := pair.Key.(*ast.Ident); ok && k.Info.Uses[name] != nil {
				return k.Info.Uses[name].Type()
			}
		} else if i < t.NumFields() {
			return t.Field(i).Type()
		}
	case interface{ Elem() types.Type }: // a slice, an array, a map
		return t.Elem()
	}
	return nil
}

// callState checks a call in the initial value of a variable.
func (k *checker) callState(e *ast.CallExpr) string {
	if tv, ok := k.Info.Types[e.Fun]; ok && tv.IsType() {
		if len(e.Args) == 1 {
			return k.hiddenState(e.Args[0], tv.Type)
		}
		return ""
	}
	fun := source.WithoutTypeArguments(e.Fun)
	if path, name := k.Qualified(fun); path != "" {
		if !isPure(path, name) {
			return "contains the result of " + source.Text(fun) + ", which may hold state"
		}
		refers := func(arg ast.Expr) bool { return k.holdsRef(k.handlerOptions(e, arg)) }
		if i := slices.IndexFunc(e.Args, refers); i >= 0 && slices.Contains(keepers, path+"."+name) {
			return "contains the result of " + source.Text(fun) + ", which refers to " + source.Text(e.Args[i])
		}
		return ""
	}
	if what := k.exprState(fun); what != "" {
		return what
	}
	t := k.Info.Types[e].Type
	if t != nil && keepsSecret(t, make(map[types.Type]bool)) {
		return "contains a function, interface or pointer that comes from a call and may hold state"
	}
	return ""
}

// keepsSecret reports whether values of a type may refer to variables that the type does
// not show.
func keepsSecret(t types.Type, seen map[types.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true
	switch u := t.Underlying().(type) {
	case *types.Signature, *types.Interface:
		return true
	case *types.Pointer:
		return !isPlainPointer(u)
	case *types.Slice:
		return keepsSecret(u.Elem(), seen)
	case *types.Array:
		return keepsSecret(u.Elem(), seen)
	case *types.Map:
		return keepsSecret(u.Elem(), seen) || keepsSecret(u.Key(), seen)
	case *types.Struct:
		for f := range u.Fields() {
			if keepsSecret(f.Type(), seen) {
				return true
			}
		}
	}
	return false
}
