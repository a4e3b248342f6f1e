package source

import (
	"go/ast"
	"go/types"
)

// Functions returns the declared functions and methods, in the order of the program.
func (p *Package) Functions() (all []*ast.FuncDecl) {
	for _, f := range p.Syntax {
		for _, d := range f.Decls {
			if d, ok := d.(*ast.FuncDecl); ok {
				all = append(all, d)
			}
		}
	}
	return all
}

// FuncName returns the name of a function, or of a method with its type, as in Raft.Start.
func FuncName(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) != 1 {
		return f.Name.Name
	}
	t := f.Recv.List[0].Type
	for {
		switch inner := t.(type) {
		case *ast.StarExpr:
			t = inner.X
		case *ast.IndexExpr:
			t = inner.X
		case *ast.IndexListExpr:
			t = inner.X
		case *ast.Ident:
			return inner.Name + "." + f.Name.Name
		default:
			return "?." + f.Name.Name
		}
	}
}

// Callee returns the declaration of the function or method that a call runs, or nil if it is not in the package.
func (p *Package) Callee(call *ast.CallExpr) *ast.FuncDecl {
	if name := lastName(WithoutTypeArguments(call.Fun)); name != nil {
		return p.Declaration(name)
	}
	return nil
}

// WithoutTypeArguments returns f for the expressions f[T] and f[K, V]. An index such as handlers[i] looks the same,
// so the result can also be a slice or a map.
func WithoutTypeArguments(function ast.Expr) ast.Expr {
	switch f := ast.Unparen(function).(type) {
	case *ast.IndexExpr:
		return f.X
	case *ast.IndexListExpr:
		return f.X
	default:
		return f
	}
}

// Called returns the name of the function or method that is called, or nil if the call has another form.
func Called(call *ast.CallExpr) *ast.Ident {
	fun := ast.Unparen(call.Fun)
	if i, ok := fun.(*ast.IndexExpr); ok { // f[T](…)
		if id, ok := i.X.(*ast.Ident); ok {
			return id
		}
	}
	return lastName(fun)
}

// lastName returns f for the expressions f and x.f, and otherwise nil.
func lastName(e ast.Expr) *ast.Ident {
	switch f := e.(type) {
	case *ast.Ident:
		return f
	case *ast.SelectorExpr:
		return f.Sel
	}
	return nil
}

// Declaration returns the declaration of the function or method that an identifier names, or nil if
// it is not in the package.
func (p *Package) Declaration(id *ast.Ident) *ast.FuncDecl {
	obj := p.Info.Uses[id]
	if f, ok := obj.(*types.Func); ok {
		obj = f.Origin()
	}
	return p.decls[obj]
}

// IsBuiltin reports whether call calls the built-in function with this name, such as len.
func (p *Package) IsBuiltin(call *ast.CallExpr, name string) bool {
	id, ok := ast.Unparen(call.Fun).(*ast.Ident)
	if !ok || id.Name != name {
		return false
	}
	_, builtin := p.Info.Uses[id].(*types.Builtin)
	return builtin
}

// Field returns the field that an expression such as rf.log[2] is or belongs to, and its name, such as
// "rf.log", or nil. The fields of types from other packages are unknown: for c.last.Time, it returns c.last.
func (p *Package) Field(n ast.Expr) (field *types.Var, name string) {
	field, at := p.field(n)
	if field == nil {
		return nil, ""
	}
	return field, types.ExprString(at)
}

func (p *Package) field(n ast.Expr) (field *types.Var, at ast.Expr) {
	for {
		switch x := n.(type) {
		case *ast.IndexExpr:
			n = x.X
		case *ast.SliceExpr:
			n = x.X
		case *ast.ParenExpr:
			n = x.X
		case *ast.SelectorExpr:
			if f, ok := p.Info.Uses[x.Sel].(*types.Var); ok && f.IsField() {
				return f, x
			}
			n = x.X
		default:
			return nil, nil
		}
	}
}

// Inspect is like [ast.Inspect], but visits only the nodes that the same goroutine executes.
func Inspect(n ast.Node, f func(ast.Node) bool) {
	ast.Inspect(n, func(n ast.Node) bool { return n != nil && !IsElsewhere(n) && f(n) })
}

// inOrder is Inspect, and counts the nodes.
func (p *Package) inOrder(n ast.Node, f func(ast.Node) bool) {
	steps := int64(0)
	Inspect(n, func(n ast.Node) bool {
		steps++
		return f(n)
	})
	p.steps.Add(steps)
}

// IsElsewhere reports whether the code in a node runs in another goroutine or at another time.
func IsElsewhere(n ast.Node) bool {
	switch n.(type) {
	case *ast.GoStmt, *ast.FuncLit:
		return true
	}
	return false
}

// IsStub reports whether a function at most returns values, without calling anything.
func IsStub(f *ast.FuncDecl) bool {
	if f.Body == nil {
		return true
	}
	for node := range ast.Preorder(f.Body) {
		switch node.(type) {
		case *ast.BlockStmt, *ast.ReturnStmt:
		case ast.Stmt, *ast.CallExpr:
			return false
		}
	}
	return true
}
