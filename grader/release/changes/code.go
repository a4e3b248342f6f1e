package changes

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

// A declaration is a function, a method, a type, a variable or a constant.
type declaration struct {
	name  string // a method has its type before the name
	file  string
	node  ast.Node
	code  string
	names map[string]bool // the identifiers in it
}

// A scope holds the declarations of some files, by the identifier with which other code refers to them.
type scope struct {
	declared map[string][]declaration
	imports  []imported
}

// An imported is a package that a file imports.
type imported struct {
	path string
	name string // by which the file refers to it; may be "." or "_"
}

// readScope parses the files that are selected.
func readScope(files map[string][]byte, selected func(name string) bool) (*scope, error) {
	s := &scope{declared: make(map[string][]declaration)}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !selected(name) {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, files[name], parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		s.addFile(name, file, files[name])
	}
	return s, nil
}

func (s *scope) addFile(fileName string, file *ast.File, text []byte) {
	add := func(id *ast.Ident, name string, node ast.Node) {
		code := tokens(text[node.Pos()-file.FileStart : node.End()-file.FileStart])
		s.declared[id.Name] = append(s.declared[id.Name], declaration{
			name:  name,
			file:  fileName,
			node:  node,
			code:  code,
			names: namesIn(node),
		})
	}
	for _, decl := range file.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			add(d.Name, source.FuncName(d), d)
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				switch spec := spec.(type) {
				case *ast.ImportSpec:
					s.imports = append(s.imports, importOf(spec))
				case *ast.TypeSpec:
					add(spec.Name, spec.Name.Name, spec)
				case *ast.ValueSpec:
					for _, id := range spec.Names {
						add(id, id.Name, spec)
					}
				}
			}
		}
	}
}

func importOf(spec *ast.ImportSpec) imported {
	pkg := imported{path: strings.Trim(spec.Path.Value, `"`)}
	pkg.name = path.Base(pkg.path)
	if spec.Name != nil {
		pkg.name = spec.Name.Name
	}
	return pkg
}

func namesIn(node ast.Node) map[string]bool {
	names := make(map[string]bool)
	for n := range ast.Preorder(node) {
		if id, ok := n.(*ast.Ident); ok {
			names[id.Name] = true
		}
	}
	return names
}

// reach returns some names, and all that their declarations use, directly or not.
func (s *scope) reach(names ...string) map[string]bool {
	reached := make(map[string]bool)
	for open := slices.Clone(names); len(open) > 0; open = open[1:] {
		if name := open[0]; !reached[name] {
			reached[name] = true
			for _, d := range s.declared[name] {
				open = slices.AppendSeq(open, maps.Keys(d.names))
			}
		}
	}
	return reached
}

// code returns the code of the declarations that some names reach. It does not depend on the files that they are in.
func (s *scope) code(names ...string) string {
	var all []string
	for name := range s.reach(names...) {
		for _, d := range s.declared[name] {
			all = append(all, d.code)
		}
	}
	slices.Sort(all)
	return strings.Join(all, "\n")
}

// tokens returns Go code without its comments and its layout.
func tokens(text []byte) string {
	var scan scanner.Scanner
	scan.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, 0)
	var words []string
	for {
		_, kind, literal := scan.Scan()
		switch {
		case kind == token.EOF:
			return strings.Join(words, " ")
		case kind == token.SEMICOLON, kind == token.COMMA: // they depend on the line breaks
		case kind.IsLiteral():
			words = append(words, literal)
		default:
			words = append(words, kind.String())
		}
	}
}

// isSource reports whether a file is Go code of a package, and not of its tests.
func isSource(name string) bool {
	return path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") && !strings.Contains(name, "/testdata/")
}

// fieldsOf returns the fields of a struct literal by their names. It returns none for other nodes.
func fieldsOf(node ast.Node) map[string]ast.Expr {
	fields := make(map[string]ast.Expr)
	if literal, ok := node.(*ast.CompositeLit); ok {
		for _, element := range literal.Elts {
			if pair, ok := element.(*ast.KeyValueExpr); ok {
				if key, ok := pair.Key.(*ast.Ident); ok {
					fields[key.Name] = pair.Value
				}
			}
		}
	}
	return fields
}
