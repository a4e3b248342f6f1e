package runner

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// A solution in a shared binary may add fields to a private struct. The merged struct contains every
// solution's fields. The other solutions leave them at their zero values, and labgob does not encode them.

// A field is a field of a struct, with its type as Go source.
type field struct{ name, typ string }

// A privateStruct is a struct type without exported and embedded fields.
type privateStruct struct {
	*ast.StructType
	fields []field
}

// privateStructOf returns the name and the type if decl declares only a private struct, or else nil.
func privateStructOf(decl ast.Decl) (string, *privateStruct) {
	d, ok := decl.(*ast.GenDecl)
	if !ok || len(d.Specs) != 1 {
		return "", nil
	}
	spec, ok := d.Specs[0].(*ast.TypeSpec)
	if !ok || spec.TypeParams != nil || spec.Assign.IsValid() {
		return "", nil
	}
	typ, ok := spec.Type.(*ast.StructType)
	if !ok || len(typ.Fields.List) == 0 { // labgob may encode an empty struct
		return "", nil
	}
	s := &privateStruct{StructType: typ}
	for _, f := range typ.Fields.List {
		if len(f.Names) == 0 || slices.ContainsFunc(f.Names, (*ast.Ident).IsExported) {
			return "", nil
		}
		for _, name := range f.Names {
			s.fields = append(s.fields, field{name.Name, types.ExprString(f.Type)})
		}
	}
	return spec.Name.Name, s
}

// moreFields returns the fields that other solutions have added to base, together with the fields that s adds. It
// returns false if s differs from base in anything else, or if two of these fields have the same name.
func (s *privateStruct) moreFields(base *privateStruct, added []field) ([]field, bool) {
	added = slices.Clone(added)
	var kept []field
	for _, f := range s.fields {
		switch {
		case slices.Contains(base.fields, f):
			kept = append(kept, f)
		case slices.Contains(added, f):
		case slices.ContainsFunc(added, func(a field) bool { return a.name == f.name }):
			return nil, false
		default:
			added = append(added, f)
		}
	}
	return added, slices.Equal(kept, base.fields)
}

// declare returns fields as Go source, in one line.
func declare(fields []field) string {
	var b strings.Builder
	for _, f := range fields {
		b.WriteString(f.name + " " + f.typ + "; ")
	}
	return b.String()
}
