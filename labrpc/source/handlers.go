package source

import (
	"go/ast"
	"go/token"
	"strconv"
	"strings"
)

// IsHandler reports whether other nodes call a method: its signature is func (t *T) Name(args *A,
// reply *R), and its name is in a string such as "Raft.RequestVote". A method that is in no such
// string may be one that only wraps a Call.
func (p *Package) IsHandler(fn *ast.FuncDecl) bool {
	if !hasHandlerForm(fn) {
		return false
	}
	p.readNames.Do(func() {
		p.called = make(map[string]bool)
		for _, f := range p.Syntax {
			p.inspect(f, func(n ast.Node) bool {
				if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
					s, _ := strconv.Unquote(lit.Value) // "" if the file has a syntax error here
					p.called[s[strings.LastIndexByte(s, '.')+1:]] = true
				}
				return true
			})
		}
	})
	return p.called[fn.Name.Name]
}

func hasHandlerForm(fn *ast.FuncDecl) bool {
	if fn.Recv == nil || !fn.Name.IsExported() || fn.Type.Results != nil {
		return false
	}
	params := 0
	for _, p := range fn.Type.Params.List {
		if _, pointer := p.Type.(*ast.StarExpr); !pointer {
			return false
		}
		params += max(1, len(p.Names))
	}
	return params == 2
}

// IsRemote reports whether a call looks like peer.Call(method, args, reply).
func IsRemote(call *ast.CallExpr) bool {
	sel, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr)
	return ok && sel.Sel.Name == "Call" && len(call.Args) == 3
}
