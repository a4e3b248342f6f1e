// Package source reads the student's program of a lab: its files, their syntax, and what the names in them mean.
//
//	p, err := source.Read("lab4-raft", nil)
//	for _, f := range p.Functions() {
//		fmt.Println(source.FuncName(f), p.IsHandler(f), p.MayWait(f.Body))
//	}
//
// A command reads a program once and passes the Package on. All parts of the command then work with the same files,
// even if the student saves one meanwhile, and agree on questions such as whether a function waits.
//
// The program may contain errors. The packages that it imports are not read: they contain only
// opaque types, one for each name that the program uses as a type.
package source

import (
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
)

// A Package is a student's program, without its tests. It does not change, so goroutines can share it.
type Package struct {
	Files  map[string][]byte // the texts, by name
	Set    *token.FileSet
	Syntax []*ast.File // the syntax trees, in the order of the names
	Info   *types.Info // what the type checker has found; incomplete if the program has errors
	Types  *types.Package
	Errors []Error // the first syntax error of each file

	// IsBuffered may tell [Package.Waits] about further channels with a buffer. Set it before using the package.
	IsBuffered func(channel ast.Expr) bool

	parents map[ast.Node]ast.Node
	places  map[*ast.Ident]*place
	chosen  map[ast.Node]bool // the sends and receives that a select waits for
	uses    map[types.Object][]*ast.Ident
	decls   map[types.Object]*ast.FuncDecl

	readNames sync.Once
	called    map[string]bool // see IsHandler
	readMakes sync.Once
	buffered  map[string]bool // see hasRoom

	mu      sync.Mutex // protects the fields below, which keep results so that no function is read twice
	blocks  map[*ast.FuncDecl]Wait
	pauses  map[*ast.FuncDecl]bool
	locking map[*ast.FuncDecl]*Lock

	steps atomic.Int64
}

// An Error is a syntax error. The rest of its file is missing in the syntax tree.
type Error struct {
	Pos  token.Pos
	Text string
}

// Err returns the first syntax error of the program, or nil.
func (p *Package) Err() error {
	if len(p.Errors) == 0 {
		return nil
	}
	return &scanner.Error{Pos: p.Position(p.Errors[0].Pos), Msg: p.Errors[0].Text}
}

// A place describes where identifiers are.
type place struct {
	imports map[string]string // the imports of the file; see importNames
	fn      ast.Node          // see Outermost
}

// New reads a program. The keys of files are the names for positions.
func New(files map[string][]byte) *Package {
	p := &Package{
		Files: files,
		Set:   token.NewFileSet(),
		Info: &types.Info{
			Types: make(map[ast.Expr]types.TypeAndValue), Defs: make(map[*ast.Ident]types.Object),
			Uses: make(map[*ast.Ident]types.Object), Selections: make(map[*ast.SelectorExpr]*types.Selection),
			Implicits: make(map[ast.Node]types.Object),
		},
		parents: make(map[ast.Node]ast.Node), places: make(map[*ast.Ident]*place), chosen: make(map[ast.Node]bool),
		uses:    make(map[types.Object][]*ast.Ident),
		decls:   make(map[types.Object]*ast.FuncDecl),
		blocks:  make(map[*ast.FuncDecl]Wait),
		pauses:  make(map[*ast.FuncDecl]bool),
		locking: make(map[*ast.FuncDecl]*Lock),
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f, err := parser.ParseFile(p.Set, name, files[name], parser.ParseComments|parser.SkipObjectResolution)
		if f == nil {
			continue
		}
		p.Syntax = append(p.Syntax, f)
		if list, ok := err.(scanner.ErrorList); ok && len(list) > 0 {
			p.Errors = append(p.Errors, Error{f.FileStart + token.Pos(list[0].Pos.Offset), list[0].Msg})
		}
		p.link(f)
	}
	p.resolve()
	return p
}

// link records the parent of each node and the place of each identifier.
func (p *Package) link(f *ast.File) {
	outside := &place{imports: importNames(f)}
	here := outside
	var stack []ast.Node
	p.inspect(f, func(n ast.Node) bool {
		if n == nil {
			if stack[len(stack)-1] == here.fn {
				here = outside
			}
			stack = stack[:len(stack)-1]
			return true
		}
		if len(stack) > 0 {
			p.parents[n] = stack[len(stack)-1]
		}
		stack = append(stack, n)
		switch n := n.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			if here == outside {
				here = &place{imports: outside.imports, fn: n}
			}
		case *ast.Ident:
			p.places[n] = here
		case *ast.CommClause:
			p.choose(n.Comm)
		}
		return true
	})
}

// choose records what a case of a select sends or receives.
func (p *Package) choose(comm ast.Stmt) {
	switch n := comm.(type) {
	case *ast.SendStmt:
		p.chosen[n] = true
	case *ast.ExprStmt: // case <-c
		p.chosen[ast.Unparen(n.X)] = true
	case *ast.AssignStmt: // case v := <-c
		for _, from := range n.Rhs {
			p.chosen[ast.Unparen(from)] = true
		}
	}
}

// resolve runs the type checker and ignores its errors.
func (p *Package) resolve() {
	conf := types.Config{Importer: p.opaquePackages(), FakeImportC: true, Error: func(error) {}}
	name := "lab"
	if len(p.Syntax) > 0 {
		name = p.Syntax[0].Name.Name
	}
	p.Types = types.NewPackage(name, name)
	func() {
		defer func() { _ = recover() }() // wrong code may cause a panic; continue with the results so far
		_ = types.NewChecker(&conf, p.Set, p.Types, p.Info).Files(p.Syntax)
	}()
	for id, obj := range p.Info.Uses {
		p.uses[obj] = append(p.uses[obj], id)
	}
	for _, ids := range p.uses {
		slices.SortFunc(ids, func(a, b *ast.Ident) int { return int(a.Pos() - b.Pos()) })
	}
	for _, f := range p.Functions() {
		if obj := p.Info.Defs[f.Name]; obj != nil {
			p.decls[obj] = f
		}
	}
}

// inspect is ast.Inspect, and counts the nodes.
func (p *Package) inspect(n ast.Node, f func(ast.Node) bool) {
	steps := int64(0)
	ast.Inspect(n, func(n ast.Node) bool {
		steps++
		return f(n)
	})
	p.steps.Add(steps)
}

// Steps returns the number of nodes that this package has visited, for tests of the running time.
func (p *Package) Steps() int { return int(p.steps.Load()) }

// File returns the syntax tree of a file, or nil.
func (p *Package) File(name string) *ast.File {
	for _, f := range p.Syntax {
		if p.Set.File(f.FileStart).Name() == name {
			return f
		}
	}
	return nil
}

// Position returns the file, line and column of a position. It ignores //line directives.
func (p *Package) Position(at token.Pos) token.Position { return p.Set.PositionFor(at, false) }

// Parent returns the node that directly contains n, or nil.
func (p *Package) Parent(n ast.Node) ast.Node { return p.parents[n] }

// Outermost returns the outermost function around an identifier, an *ast.FuncDecl or *ast.FuncLit,
// or nil at package level.
func (p *Package) Outermost(id *ast.Ident) ast.Node { return p.places[id].fn }

// Uses returns the identifiers that refer to an object, in the order of the program.
func (p *Package) Uses(obj types.Object) []*ast.Ident { return p.uses[obj] }
