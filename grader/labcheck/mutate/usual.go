package mutate

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
)

// UsualValues returns the most frequent value of each option in some Go files, by the name of its field. Only
// values that are written as numbers, Boolean values and times count.
func UsualValues(files map[string][]byte) map[string]string {
	counts := make(map[string]map[string]int)
	for name, text := range files {
		set := token.NewFileSet()
		f, err := parser.ParseFile(set, name, text, parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		ast.Inspect(f, func(n ast.Node) bool {
			literal, ok := n.(*ast.CompositeLit)
			if !ok || !isOptions(typeName(literal.Type)) {
				return true
			}
			for _, element := range literal.Elts {
				field, ok := element.(*ast.KeyValueExpr)
				if !ok || !isPlain(field.Value) {
					continue
				}
				key := field.Key.(*ast.Ident).Name
				value := string(text[field.Value.Pos()-f.FileStart : field.Value.End()-f.FileStart])
				if counts[key] == nil {
					counts[key] = make(map[string]int)
				}
				counts[key][value]++
			}
			return true
		})
	}
	usual := make(map[string]string)
	for field, values := range counts {
		byCount := func(a, b string) int { return cmp.Compare(values[a], values[b]) }
		usual[field] = slices.MaxFunc(slices.Sorted(maps.Keys(values)), byCount)
	}
	return usual
}

// typeName returns the last part of the name of a type.
func typeName(t ast.Expr) string {
	switch t := t.(type) {
	case *ast.Ident:
		return t.Name
	case *ast.SelectorExpr:
		return t.Sel.Name
	}
	return ""
}

// isPlain reports whether an expression consists of numbers, Boolean values and units of time.
func isPlain(value ast.Expr) bool {
	plain := true
	ast.Inspect(value, func(n ast.Node) bool {
		switch n := n.(type) {
		case nil, *ast.BinaryExpr:
		case *ast.BasicLit:
			plain = plain && n.Kind != token.STRING
		case *ast.Ident:
			plain = plain && (n.Name == "true" || n.Name == "false")
		case *ast.SelectorExpr:
			unit, ok := n.X.(*ast.Ident)
			plain = plain && ok && unit.Name == "time"
			return false
		default:
			plain = false
		}
		return plain
	})
	return plain
}
