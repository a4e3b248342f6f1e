package lint

import (
	"go/ast"
	"go/token"
	"go/types"
)

// A channelFlow groups the expressions, variables and fields that may hold the same channel. A map or a slice is in its
// elements' group, and a field is in one group for all values of its struct. Many types are unknown, so the flow groups
// all other values too.
type channelFlow struct {
	*checker
	unknown  unresolved
	parent   map[any]any       // a union-find forest of ast.Expr and *types.Var
	followed map[ast.Expr]bool // the flow knows what the surrounding code does with these
	results  []*types.Tuple    // of the functions around the current node
	unclear  []ast.Expr        // these may come from, or go to, code that the flow doesn't follow
	makes    []*ast.CallExpr   // the calls of make that may return a channel
}

func (k *checker) newChannelFlow(unknown unresolved) *channelFlow {
	f := &channelFlow{checker: k, unknown: unknown, parent: make(map[any]any), followed: make(map[ast.Expr]bool)}
	for _, file := range k.Syntax {
		k.walk(file, f.enter, f.leave)
	}
	return f
}

// group returns the representative of an expression's or a variable's group.
func (f *channelFlow) group(x any) any {
	root := x
	for f.parent[root] != nil {
		f.steps++
		root = f.parent[root]
	}
	for x != root {
		next := f.parent[x]
		f.parent[x] = root
		x = next
	}
	return root
}

// buffered returns a function that reports whether an expression only holds channels that were made with a buffer.
func (f *channelFlow) buffered() func(ast.Expr) bool {
	hasBuffer := make(map[any]bool) // by group
	for _, call := range f.makes {
		group := f.group(call)
		others, hasOthers := hasBuffer[group]
		hasBuffer[group] = len(call.Args) == 2 && !f.makesUnbuffered(call) && (others || !hasOthers)
	}
	return func(channel ast.Expr) bool { return hasBuffer[f.group(channel)] }
}

func (f *channelFlow) join(a, b any) {
	if a, b := f.group(a), f.group(b); a != b {
		f.parent[a] = b
	}
}

// pass records that values end up in an expression or a variable.
func (f *channelFlow) pass(to any, values ...ast.Expr) {
	for _, value := range values {
		f.join(value, to)
	}
	f.follow(values...)
}

func (f *channelFlow) follow(all ...ast.Expr) {
	for _, e := range all {
		f.followed[e] = true
	}
}

func (f *channelFlow) enter(n ast.Node) {
	if e, ok := n.(ast.Expr); ok {
		if isKnown := f.joinOperands(e); !isKnown || !f.followed[e] {
			f.unclear = append(f.unclear, e)
		}
	}
	switch n := n.(type) {
	case *ast.FuncDecl:
		f.results = append(f.results, f.signatureOf(n.Name).Results())
	case *ast.FuncLit:
		f.results = append(f.results, nil) // its callers are unknown
	case *ast.Field:
		f.follow(expressions(n.Names)...)
	case *ast.ValueSpec:
		f.assign(expressions(n.Names), n.Values)
	case *ast.AssignStmt:
		f.assign(n.Lhs, n.Rhs)
	case *ast.SendStmt:
		f.follow(n.Chan)
	case *ast.ExprStmt:
		f.follow(n.X)
	case *ast.DeferStmt:
		f.follow(n.Call)
	case *ast.RangeStmt:
		if n.Value != nil {
			f.pass(n.X, n.X, n.Value)
		} else if f.isCollection(n.X) {
			f.follow(n.X)
		}
	case *ast.ReturnStmt:
		if results := f.results[len(f.results)-1]; results.Len() == len(n.Results) {
			for i, value := range n.Results {
				f.pass(results.At(i), value)
			}
		}
	}
}

func (f *channelFlow) leave(n ast.Node) {
	switch n.(type) {
	case *ast.FuncDecl, *ast.FuncLit:
		f.results = f.results[:len(f.results)-1]
	}
}

func expressions(names []*ast.Ident) (all []ast.Expr) {
	for _, name := range names {
		all = append(all, name)
	}
	return all
}

func (f *channelFlow) assign(targets, values []ast.Expr) {
	f.follow(targets...)
	for i := range min(len(targets), len(values)) {
		f.pass(targets[i], values[i])
	}
	if len(values) != 1 || len(targets) < 2 {
		return
	}
	var results *types.Tuple
	if call, ok := values[0].(*ast.CallExpr); ok {
		results = f.calledSignature(call).Results()
	}
	if results.Len() != len(targets) {
		f.unclear = append(f.unclear, targets[1:]...)
		return
	}
	for i, target := range targets {
		f.join(target, results.At(i))
	}
}

// joinOperands joins an expression with whatever its value comes from, and reports whether that is known.
func (f *channelFlow) joinOperands(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.Ident:
		v, ok := f.Info.ObjectOf(e).(*types.Var)
		if !ok || e.Name == "_" {
			return e.Name == "nil" || e.Name == "_"
		}
		f.join(e, v.Origin())
		return !f.unknown.mayUse(v, f.Outermost(e))
	case *ast.SelectorExpr:
		f.pass(e, e.Sel)
	case *ast.ParenExpr:
		f.pass(e, e.X)
	case *ast.IndexExpr:
		f.pass(e, e.X)
	case *ast.SliceExpr:
		f.pass(e, e.X)
	case *ast.TypeAssertExpr:
		f.pass(e, e.X)
		return e.Type != nil
	case *ast.BinaryExpr: // a comparison, if these are channels
		f.follow(e.X, e.Y)
	case *ast.UnaryExpr:
		if e.Op == token.ARROW {
			f.follow(e.X)
		}
		return false
	case *ast.CompositeLit:
		f.joinElements(e)
	case *ast.CallExpr:
		return f.joinArguments(e)
	default:
		return false
	}
	return true
}

func (f *channelFlow) joinElements(literal *ast.CompositeLit) {
	t, _ := behind(f.Info.TypeOf(literal))
	if t == nil {
		return
	}
	fields, isStruct := t.Underlying().(*types.Struct)
	for i, element := range literal.Elts {
		pair, hasKey := element.(*ast.KeyValueExpr)
		if hasKey {
			element = pair.Value
		}
		switch {
		case f.isCollection(literal):
			f.pass(literal, element)
		case isStruct && hasKey:
			f.pass(pair.Key, pair.Key, element)
		case isStruct && i < fields.NumFields():
			f.pass(fields.Field(i).Origin(), element)
		}
	}
}

// joinArguments is joinOperands for a call, which stands for its first result.
func (f *channelFlow) joinArguments(call *ast.CallExpr) bool {
	if f.IsBuiltin(call, "append") {
		f.pass(call, call.Args...)
		return true
	}
	if f.IsBuiltin(call, "make") && len(call.Args) > 0 && !f.isCollection(call.Args[0]) {
		f.makes = append(f.makes, call)
	}
	for _, name := range []string{"make", "close", "len", "cap", "delete", "clear"} {
		if f.IsBuiltin(call, name) {
			f.follow(call.Args...)
			return true
		}
	}
	if sel, ok := call.Fun.(*ast.SelectorExpr); ok && foreignType(f.Info.TypeOf(sel.X)) == "sync.Map" {
		f.pass(call, sel.X)
		f.pass(call, call.Args[min(1, len(call.Args)):]...) // all but the key
		return sel.Sel.Name != "Range"
	}
	signature := f.calledSignature(call)
	if signature.Params().Len() == len(call.Args) {
		for i, argument := range call.Args {
			f.pass(signature.Params().At(i), argument)
		}
	}
	if signature.Results().Len() == 0 || f.Callee(call) == nil {
		return false
	}
	f.join(call, signature.Results().At(0))
	return true
}

// calledSignature returns the signature of the function that a call runs. It is empty if that function is unknown.
func (k *checker) calledSignature(call *ast.CallExpr) *types.Signature {
	if fn := k.Callee(call); fn != nil {
		return k.signatureOf(fn.Name)
	}
	if literal, ok := call.Fun.(*ast.FuncLit); ok {
		return k.signatureOf(literal)
	}
	return new(types.Signature)
}

func (k *checker) signatureOf(function ast.Expr) *types.Signature {
	if signature, ok := k.Info.TypeOf(function).(*types.Signature); ok {
		return signature
	}
	return new(types.Signature)
}

func (k *checker) isCollection(e ast.Expr) bool {
	if t := k.Info.TypeOf(e); t != nil {
		switch t.Underlying().(type) {
		case *types.Map, *types.Slice, *types.Array:
			return true
		}
	}
	return false
}
