package lint

import (
	"go/ast"

	"distlabs/labrpc/source"
)

// checkHandlers warns of methods that other nodes call and that wait for calls themselves.
func (k *checker) checkHandlers() {
	for _, fn := range k.Functions() {
		if !k.IsHandler(fn) {
			continue
		}
		if call := k.callWithin(fn); call != nil {
			at := k.Position(call.Pos())
			k.add(ruleHandler, fn.Name.Pos(), "The RPC handler %s waits for %s at %s:%d",
				fn.Name.Name, source.Text(call.Fun), at.Filename, at.Line)
		}
	}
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
