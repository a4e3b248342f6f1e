package attempt

import (
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// An outline lists the top-level declarations of the files in one folder.
type outline struct {
	all []*declaration // in the order of the files and lines

	// byReference finds a declaration by its name. A method is also listed under its name without the type: ".Start".
	byReference map[string][]*declaration

	firstPart map[string]string // the earliest part that each file has a marker for
	hasErrors bool
}

// A declaration is a function, a method, a type, a variable or a constant.
type declaration struct {
	name     string // "Raft.Start" for a method
	receiver string // "Raft", or "" unless it is a method
	file     string
	node     ast.Node
	function *ast.FuncDecl // the same as node, or nil
	code     string        // its tokens without comments; for a function, those of its body
	markers  []string      // the parts in its "Your code here" comments, earliest first
}

// outlineOf returns the outline of the files that are in a folder.
func outlineOf(files map[string][]byte, folder string) *outline {
	o := &outline{byReference: make(map[string][]*declaration), firstPart: make(map[string]string)}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if path.Dir(name) == folder {
			o.addFile(name, files[name])
		}
	}
	return o
}

func (o *outline) addFile(name string, text []byte) {
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		o.hasErrors = true
		return
	}
	codeOf := func(n ast.Node) string { return tokensOf(text[n.Pos()-file.FileStart : n.End()-file.FileStart]) }
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			if decl.Body != nil {
				o.add(&declaration{
					name:     source.FuncName(decl),
					file:     name,
					node:     decl,
					function: decl,
					code:     codeOf(decl.Body),
					markers:  markersIn(decl.Body, file.Comments),
				})
			}
		case *ast.GenDecl:
			for _, spec := range decl.Specs {
				if names := declaredBy(spec); names != nil {
					d := &declaration{name: names[0].Name, file: name, node: spec, code: codeOf(spec)}
					o.add(d)
					for _, other := range names[1:] {
						o.byReference[other.Name] = append(o.byReference[other.Name], d)
					}
				}
			}
		}
	}
}

func (o *outline) add(d *declaration) {
	o.all = append(o.all, d)
	o.byReference[d.name] = append(o.byReference[d.name], d)
	if receiver, method, isMethod := strings.Cut(d.name, "."); isMethod {
		d.receiver = receiver
		o.byReference["."+method] = append(o.byReference["."+method], d)
	}
	if d.markers != nil {
		keepEarliest(o.firstPart, d.file, d.markers[0])
	}
}

// declaredBy returns the names that a type, variable or constant specification declares.
func declaredBy(spec ast.Spec) []*ast.Ident {
	switch spec := spec.(type) {
	case *ast.TypeSpec:
		return []*ast.Ident{spec.Name}
	case *ast.ValueSpec:
		return spec.Names
	}
	return nil
}

// markersIn returns the parts that the "Your code here" comments in a function's body name, earliest first.
func markersIn(body *ast.BlockStmt, comments []*ast.CommentGroup) (parts []string) {
	first, _ := slices.BinarySearchFunc(comments, body.Pos(), func(c *ast.CommentGroup, at token.Pos) int {
		return int(c.Pos() - at)
	})
	for _, group := range comments[first:] {
		if group.Pos() > body.End() {
			break
		}
		for _, comment := range group.List {
			parts = append(parts, source.MarkedParts(comment.Text)...)
		}
	}
	slices.SortFunc(parts, compareParts)
	return slices.Compact(parts)
}

// tokensOf returns some code in a form that doesn't depend on its comments and layout.
func tokensOf(code []byte) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), code, nil, 0)
	var tokens strings.Builder
	for {
		switch _, kind, literal := s.Scan(); kind {
		case token.EOF:
			return tokens.String()
		case token.SEMICOLON:
		default:
			tokens.WriteString(kind.String() + literal + " ")
		}
	}
}

// has reports whether the outline contains a declaration with the same name and code.
func (o *outline) has(d *declaration) bool {
	return slices.ContainsFunc(o.byReference[d.name], func(other *declaration) bool { return other.code == d.code })
}

// find returns the declaration of a name, or nil. A type may get a method from a type that it embeds.
func (o *outline) find(name string) *declaration {
	if found := o.byReference[name]; found != nil {
		return found[0]
	}
	receiver, method, isMethod := strings.Cut(name, ".")
	if !isMethod {
		return nil
	}
	visited := make(map[string]bool)
	for open := []string{receiver}; len(open) > 0; open = open[1:] {
		if found := o.byReference[open[0]+"."+method]; found != nil {
			return found[0]
		}
		if d := o.find(open[0]); d != nil && !visited[d.name] {
			visited[d.name] = true
			open = append(open, d.embedded()...)
		}
	}
	return nil
}

// references returns the keys of byReference that a declaration may refer to. Without types, a method call may mean
// any method of that name, unless it is a call on the declaration's own receiver.
func (o *outline) references(d *declaration) (keys []string) {
	var visit func(ast.Node) bool
	visit = func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Ident:
			keys = append(keys, n.Name)
		case *ast.Field: // its names are new, so only its type refers to something
			ast.Inspect(n.Type, visit)
			return false
		case *ast.SelectorExpr:
			if own := d.receiver + "." + n.Sel.Name; d.isReceiver(n.X) && o.byReference[own] != nil {
				keys = append(keys, own)
			} else {
				keys = append(keys, "."+n.Sel.Name)
			}
			ast.Inspect(n.X, visit)
			return false
		}
		return d.function == nil || n != d.function.Name
	}
	ast.Inspect(d.node, visit)
	return keys
}

// isReceiver reports whether an expression is the name of a method's receiver.
func (d *declaration) isReceiver(x ast.Expr) bool {
	name, isName := x.(*ast.Ident)
	if !isName || d.receiver == "" {
		return false
	}
	declared := d.function.Recv.List[0].Names
	return len(declared) == 1 && declared[0].Name == name.Name
}

// isConstructor reports whether a declaration is a function, not a method, that creates a value with a literal.
func (d *declaration) isConstructor() bool {
	for node := range ast.Preorder(d.node) {
		if _, ok := node.(*ast.CompositeLit); ok {
			return d.function != nil && d.receiver == ""
		}
	}
	return false
}

// embedded returns the names of the package's types that a struct embeds.
func (d *declaration) embedded() (names []string) {
	for node := range ast.Preorder(d.node) {
		if field, ok := node.(*ast.Field); ok && field.Names == nil {
			t := field.Type
			if pointer, ok := t.(*ast.StarExpr); ok {
				t = pointer.X
			}
			if name, ok := t.(*ast.Ident); ok {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// selects reports whether a declaration uses a method or a field with this name.
func (d *declaration) selects(name string) bool {
	for node := range ast.Preorder(d.node) {
		if use, ok := node.(*ast.SelectorExpr); ok && use.Sel.Name == name {
			return true
		}
	}
	return false
}

// isTrivial reports whether a function only returns values that don't depend on its receiver or its parameters.
func (d *declaration) isTrivial() bool {
	if d.function == nil || !source.IsStub(d.function) {
		return false
	}
	inputs := make(map[string]bool)
	for _, list := range []*ast.FieldList{d.function.Recv, d.function.Type.Params} {
		for i := 0; list != nil && i < len(list.List); i++ {
			for _, name := range list.List[i].Names {
				inputs[name.Name] = true
			}
		}
	}
	for node := range ast.Preorder(d.function.Body) {
		if name, ok := node.(*ast.Ident); ok && inputs[name.Name] {
			return false
		}
	}
	return true
}
