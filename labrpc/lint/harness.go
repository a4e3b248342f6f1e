package lint

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// checkHarness reports a name of package labrpc or labgob that is not in the table allowed. For those in harnessOnly
// it uses only the name, so that no error of the type checker can bypass it. Then a variable with the name of the
// package is reported as well.
func (k *checker) checkHarness(x *ast.Ident, sel *ast.SelectorExpr) {
	name := sel.Sel.Name
	path, _ := k.Qualified(sel)
	switch {
	case slices.Contains(harnessOnly[k.Imported(x)], name):
		k.add(ruleHarness, sel.Pos(), "%s.%s is only for tests", x.Name, name)
	case allowed[path] != nil && !slices.Contains(allowed[path], name):
		k.add(ruleUnlisted, sel.Pos(), "Package %s has no %s that your code may use", path, name)
	}
}

// checkHarnessMember reports a method or field of a type of these packages that is not in the table allowed.
func (k *checker) checkHarnessMember(sel *ast.SelectorExpr) {
	name := sel.Sel.Name
	owner := foreignType(k.Info.TypeOf(sel.X))
	switch {
	case slices.Contains(harnessOnly[owner], name) || owner == "" && k.mayBeHarnessMethod(sel):
		k.add(ruleHarness, sel.Sel.Pos(), "The labrpc method %s is only for tests", name)
	case allowed[owner] != nil && !slices.Contains(allowed[owner], name):
		k.add(ruleUnlisted, sel.Sel.Pos(), "Type %s has no method or field %s that your code may use", owner, name)
	}
}

// foreignType returns the name of a type of another package, such as distlabs/labrpc.Env, also if t is a pointer to
// it. It returns "" if the type is unknown, has no name, or belongs to the program.
func foreignType(t types.Type) string {
	t, _ = behind(t)
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || named.Obj().Pkg() == nil || named.Obj().Pos() != token.NoPos { // opaque types have no position
		return ""
	}
	return named.Obj().Pkg().Path() + "." + named.Obj().Name()
}

// mayBeHarnessMethod reports whether a selector may reach a method in harnessSignatures indirectly: through an
// interface, an embedded field, or a value whose type is unknown. The program may have methods with the same name.
func (k *checker) mayBeHarnessMethod(sel *ast.SelectorExpr) bool {
	signature, forbidden := harnessSignatures[sel.Sel.Name]
	if path, _ := k.Qualified(sel); !forbidden || path != "" {
		return false
	}
	if selected := k.Info.Selections[sel]; selected != nil {
		method, ok := selected.Obj().(*types.Func)
		if !ok || k.Declaration(sel.Sel) != nil { // only the methods of interfaces have no declaration
			return false
		}
		want, err := types.Eval(token.NewFileSet(), nil, token.NoPos, signature)
		return err == nil && types.Identical(method.Type(), want.Type)
	}
	if t, _ := behind(k.Info.TypeOf(sel.X)); t != nil && t != types.Typ[types.Invalid] {
		return k.embedsHarness(t)
	}
	return !k.declares(sel.Sel.Name)
}

// embedsHarness reports whether a type embeds one that has methods in harnessOnly, also through other embedded types.
func (k *checker) embedsHarness(t types.Type) bool {
	t, _ = behind(t)
	if embeds, known := k.embeds[t]; known {
		return embeds
	}
	k.embeds[t] = harnessOnly[foreignType(t)] != nil
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			if field.Embedded() && k.embedsHarness(field.Type()) {
				k.embeds[t] = true
			}
		}
	}
	return k.embeds[t]
}

// declares reports whether the program declares anything with a name.
func (k *checker) declares(name string) bool {
	if k.declared == nil {
		k.declared = make(map[string]bool)
		for id := range k.Info.Defs {
			k.declared[id.Name] = true
		}
	}
	return k.declared[name]
}
