package source

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
)

// Enumerations returns the names of the constants that a field may hold, such as a server's roles, by the field's name
// and the value. It leaves out a value that has several names.
func (p *Package) Enumerations() map[string]map[string]string {
	byField := make(map[string]map[string]string)
	for field, constants := range constantsByField(p) {
		names, counts := make(map[string]string), make(map[string]int)
		for _, c := range constants {
			value := c.Val().String()
			names[value] = c.Name()
			if counts[value]++; counts[value] > 1 || c.Val().Kind() == constant.String {
				delete(names, value)
			}
		}
		if len(constants) > 1 && len(names) > 0 {
			byField[field] = names
		}
	}
	return byField
}

// constantsByField returns the constants that a field may hold, by the field's name. These are the constants of its
// type, those that the code assigns to it or compares it with, and those that are counted by the same iota.
func constantsByField(p *Package) map[string][]*types.Const {
	var all []*types.Const
	counted := make(map[*types.Const][]*types.Const)
	for _, syntax := range p.Syntax {
		for _, d := range syntax.Decls {
			members, hasIota := constantsIn(p, d)
			all = append(all, members...)
			for _, c := range members {
				if hasIota {
					counted[c] = members
				}
			}
		}
	}
	byField := make(map[string][]*types.Const)
	add := func(field string, c *types.Const) {
		for _, member := range append([]*types.Const{c}, counted[c]...) {
			if field != "" && !slices.Contains(byField[field], member) {
				byField[field] = append(byField[field], member)
			}
		}
	}
	pair := func(field, value ast.Expr) {
		name, _ := value.(*ast.Ident)
		if c, isConstant := p.Info.Uses[name].(*types.Const); isConstant && slices.Contains(all, c) {
			add(fieldOf(field), c)
		}
	}
	for _, syntax := range p.Syntax {
		for node := range ast.Preorder(syntax) {
			switch node := node.(type) {
			case *ast.Ident:
				field, _ := p.Info.Defs[node].(*types.Var)
				for _, c := range all {
					if field != nil && field.IsField() && isOwnType(c) && field.Type() == c.Type() {
						add(node.Name, c)
					}
				}
			case *ast.AssignStmt:
				for i := 0; node.Tok == token.ASSIGN && i < len(node.Rhs); i++ {
					pair(node.Lhs[i], node.Rhs[i])
				}
			case *ast.BinaryExpr:
				if node.Op == token.EQL || node.Op == token.NEQ {
					pair(node.X, node.Y)
				}
			case *ast.SwitchStmt:
				for _, clause := range node.Body.List {
					for _, value := range clause.(*ast.CaseClause).List {
						pair(node.Tag, value)
					}
				}
			}
		}
	}
	return byField
}

// constantsIn returns the constants of a declaration outside a function.
func constantsIn(p *Package, d ast.Decl) (members []*types.Const, hasIota bool) {
	if d, ok := d.(*ast.GenDecl); !ok || d.Tok != token.CONST {
		return nil, false
	}
	for node := range ast.Preorder(d) {
		name, _ := node.(*ast.Ident)
		hasIota = hasIota || name != nil && name.Name == "iota"
		if member, ok := p.Info.Defs[name].(*types.Const); ok && member.Name() != "_" {
			members = append(members, member)
		}
	}
	return members, hasIota
}

// isOwnType reports whether a constant's type is declared in its own package, unlike int or time.Duration.
func isOwnType(c *types.Const) bool {
	t, isNamed := c.Type().(*types.Named)
	return isNamed && t.Obj().Pkg() == c.Pkg()
}

// fieldOf returns the last field in an expression such as rf.roles[i], or "".
func fieldOf(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.IndexExpr:
		return fieldOf(e.X)
	}
	return ""
}
