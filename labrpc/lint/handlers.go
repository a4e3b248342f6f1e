package lint

import (
	"go/ast"
	"path"
	"slices"
	"strconv"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// checkHandlers warns of methods that other nodes call and that wait for calls themselves.
func (k *checker) checkHandlers() {
	for _, fn := range k.Functions() {
		if !k.IsHandler(fn) || k.isInDesignedPart(fn) {
			continue
		}
		if call := k.callWithin(fn); call != nil {
			at := k.Position(call.Pos())
			k.add(ruleHandler, fn.Name.Pos(), "The RPC handler %s waits for %s at %s:%d",
				fn.Name.Name, source.Text(call.Fun), at.Filename, at.Line)
		}
	}
}

// isInDesignedPart reports whether a handler belongs to a part whose protocol students design. They choose their own types
// there, so any handler counts if its file belongs to the part.
func (k *checker) isInDesignedPart(fn *ast.FuncDecl) bool {
	receiver, _, _ := strings.Cut(source.FuncName(fn), ".")
	file := k.Syntax[slices.IndexFunc(k.Syntax, func(f *ast.File) bool { return slices.Contains(f.Decls, ast.Decl(fn)) })]
	return slices.ContainsFunc(k.lab.Stubs, func(part course.Stubs) bool {
		return part.Designed && (slices.Contains(part.Names, receiver) || k.belongsTo(file, part))
	})
}

// belongsTo reports whether a file imports a part's API or declares one of its types.
func (k *checker) belongsTo(file *ast.File, part course.Stubs) (belongs bool) {
	api := strconv.Quote(path.Join("distlabs", k.lab.Dir, part.API))
	for _, decl := range file.Decls {
		general, ok := decl.(*ast.GenDecl)
		if !ok {
			continue
		}
		for _, spec := range general.Specs {
			switch spec := spec.(type) {
			case *ast.ImportSpec:
				belongs = belongs || spec.Path.Value == api
			case *ast.TypeSpec:
				belongs = belongs || slices.Contains(part.Names, spec.Name.Name)
			}
		}
	}
	return belongs
}

// callWithin returns a remote call that a function makes in its own goroutine, possibly in
// another function of the package, or nil. Each function is read only once, so for recursive
// functions the result may be incomplete.
func (k *checker) callWithin(fn *ast.FuncDecl) (found *ast.CallExpr) {
	if found, known := k.remote[fn]; known || fn.Body == nil {
		return found
	}
	k.remote[fn] = nil // for recursive calls
	k.inspect(fn.Body, func(n ast.Node) bool {
		if found != nil || source.IsElsewhere(n) {
			return false
		}
		if call, ok := n.(*ast.CallExpr); ok {
			if source.IsRemote(call) {
				found = call
			} else if callee := k.Callee(call); callee != nil {
				found = k.callWithin(callee)
			}
		}
		return found == nil
	})
	k.remote[fn] = found
	return found
}
