package source

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strconv"
	"strings"
)

// An importer returns the packages made for these files.
type importer map[string]*types.Package

func (m importer) Import(path string) (*types.Package, error) {
	if p := m[path]; p != nil {
		return p, nil
	}
	p := types.NewPackage(path, packageName(path))
	declare(p)
	p.MarkComplete()
	m[path] = p
	return p, nil
}

// opaquePackages returns the imported packages, with an opaque type for each name that
// the files use as a type.
func (p *Package) opaquePackages() importer {
	m := make(importer)
	for _, f := range p.Syntax {
		p.inspect(f, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok || !p.namesType(sel) {
				return true
			}
			x, ok := sel.X.(*ast.Ident)
			if !ok || p.Imported(x) == "" {
				return true
			}
			pkg, _ := m.Import(p.Imported(x))
			if pkg.Scope().Lookup(sel.Sel.Name) == nil {
				t := types.NewTypeName(token.NoPos, pkg, sel.Sel.Name, nil)
				types.NewNamed(t, types.NewStruct(nil, nil), nil)
				pkg.Scope().Insert(t)
			}
			return true
		})
	}
	return m
}

// namesType reports whether an expression is at a place where only a type can be.
func (p *Package) namesType(e ast.Expr) bool {
	switch around := p.parents[e].(type) {
	case *ast.ValueSpec:
		return around.Type == e
	case *ast.Field:
		return around.Type == e
	case *ast.CompositeLit:
		return around.Type == e
	case *ast.TypeSpec:
		return around.Type == e
	case *ast.ArrayType:
		return around.Elt == e
	case *ast.MapType:
		return around.Key == e || around.Value == e
	case *ast.ChanType, *ast.Ellipsis:
		return true
	case *ast.StarExpr:
		return p.namesType(around)
	}
	return false
}

// Imported returns the path of the package that an identifier names according to the imports of its
// file, or "". A variable may have the same name.
func (p *Package) Imported(id *ast.Ident) string { return p.places[id].imports[id.Name] }

// importNames returns the import paths of a file by their names in the file.
func importNames(f *ast.File) map[string]string {
	m := make(map[string]string)
	for _, s := range f.Imports {
		p, err := strconv.Unquote(s.Path.Value)
		if err != nil {
			continue
		}
		name := packageName(p)
		if s.Name != nil {
			name = s.Name.Name
		}
		m[name] = p
	}
	return m
}

// packageName guesses the name of a package from its path.
func packageName(p string) string {
	name := path.Base(p)
	if len(name) > 1 && name[0] == 'v' && strings.Trim(name[1:], "0123456789") == "" {
		name = path.Base(path.Dir(p))
	}
	if _, after, ok := strings.Cut(name, "-"); ok && strings.HasPrefix(name, "lab") {
		name = after // "lab4-raft" contains package raft
	}
	return name
}

// Qualified returns the parts of a selector that names something in an imported package:
// "math/rand", "Intn".
func (p *Package) Qualified(e ast.Expr) (path, name string) {
	sel, ok := ast.Unparen(e).(*ast.SelectorExpr)
	if !ok {
		return "", ""
	}
	x, ok := sel.X.(*ast.Ident)
	if !ok {
		return "", ""
	}
	if obj := p.Info.Uses[x]; obj != nil {
		if imported, ok := obj.(*types.PkgName); ok {
			return imported.Imported().Path(), sel.Sel.Name
		}
		return "", ""
	}
	// The type checker has not reached this place, so use the imports of the file.
	return p.Imported(x), sel.Sel.Name
}

// declarations are parts of imported packages. The results of these functions have methods that change them, so package
// lint needs their types.
var declarations = map[string]string{
	"log": `type Logger struct{}
		func New(_ any, _ string, _ int) *Logger`,
	"log/slog": `type Level int
		const LevelDebug, LevelInfo, LevelWarn, LevelError Level = -4, 0, 4, 8
		type Logger struct{}
		func New(any) *Logger
		func With(...any) *Logger`,
	"regexp": `type Regexp struct{}
		func Compile(string) (*Regexp, error)
		func CompilePOSIX(string) (*Regexp, error)
		func MustCompile(string) *Regexp
		func MustCompilePOSIX(string) *Regexp`,
	"strings": `type Replacer struct{}
		func NewReplacer(...string) *Replacer`,
	"time": `type Time struct{}
		func Date(_, _, _, _, _, _, _, _ any) Time
		func Parse(_, _ string) (Time, error)
		func ParseInLocation(_, _ string, _ any) (Time, error)
		func Unix(_, _ int64) Time
		func UnixMicro(int64) Time
		func UnixMilli(int64) Time`,
}

// declare adds the declarations of a package to it.
func declare(p *types.Package) {
	text := declarations[p.Path()]
	if text == "" {
		return
	}
	fset := token.NewFileSet()
	f, _ := parser.ParseFile(fset, "", "package "+p.Name()+"\n"+text, parser.SkipObjectResolution)
	conf := types.Config{IgnoreFuncBodies: true, Error: func(error) {}}
	_ = types.NewChecker(&conf, fset, p, nil).Files([]*ast.File{f})
}

// WithImport returns a file that imports the package to instead of from. It returns false if the
// file does not import from, or if its imports have a syntax error.
func WithImport(text []byte, from, to string) (changed []byte, ok bool) {
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, "", text, parser.ImportsOnly)
	if err != nil {
		return nil, false
	}
	for _, spec := range f.Imports {
		if path, err := strconv.Unquote(spec.Path.Value); err == nil && path == from {
			at := set.PositionFor(spec.Path.Pos(), false).Offset
			return slices.Concat(text[:at], []byte(strconv.Quote(to)), text[at+len(spec.Path.Value):]), true
		}
	}
	return nil, false
}

// WithPrints rewrites a student's file to import the course's package fmt.
func WithPrints(text []byte) []byte { return withCourse(text, "fmt") }

func withCourse(text []byte, names ...string) []byte {
	for _, name := range names {
		if changed, ok := WithImport(text, name, "distlabs/labrpc/"+name); ok {
			text = changed
		}
	}
	return text
}
