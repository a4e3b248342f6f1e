package lint

import (
	"go/ast"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// checkHandlers warns of methods that other nodes call and that wait for calls themselves.
func (k *checker) checkHandlers() {
	for _, fn := range k.Functions() {
		if !k.IsHandler(fn) || k.isForTransactions(fn) {
			continue
		}
		if call := k.callWithin(fn); call != nil {
			at := k.Position(call.Pos())
			k.add(ruleHandler, fn.Name.Pos(), "The RPC handler %s waits for %s at %s:%d",
				fn.Name.Name, source.Text(call.Fun), at.Filename, at.Line)
		}
	}
}

// isForTransactions reports whether a handler belongs to part 5T, in which a coordinator may wait for the other shards.
// Students choose their own types there, so any handler counts if its file uses the part's API.
func (k *checker) isForTransactions(fn *ast.FuncDecl) bool {
	receiver, _, _ := strings.Cut(source.FuncName(fn), ".")
	isAPI := func(spec *ast.ImportSpec) bool { return spec.Path.Value == `"distlabs/lab5-kvraft/txnapi"` }
	usesAPI := slices.ContainsFunc(k.Syntax, func(f *ast.File) bool {
		return slices.Contains(f.Decls, ast.Decl(fn)) && slices.ContainsFunc(f.Imports, isAPI)
	})
	return usesAPI || receiver == "TxnServer" || receiver == "TxnClerk"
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
