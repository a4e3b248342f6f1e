// Package mutate applies small changes to a correct program that imitate programmers' mistakes: a comparison
// uses < instead of <=, two statements are swapped, or an option is ignored.
//
//	p, err := mutate.Load(ctx, root, files, given)
//	for _, c := range p.Draw(p.Changes(usual), 300, seed) {
//		files, ok := p.Apply(c)
//	}
//
// [Change.String] gives a reader enough information to find and repeat a change. Package leaveout removes
// statements; this package makes all other changes.
package mutate

import (
	"context"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"distlabs/labrpc/tool/goversion"
)

// A Program is a correct program that consists of one package, with its type information.
type Program struct {
	files  map[string][]byte // the files that may be changed
	given  []*ast.File
	set    *token.FileSet
	info   *types.Info
	syntax map[string]*ast.File
	bodies map[types.Object]*ast.BlockStmt // of the functions
	config types.Config
}

// Load parses and type-checks a program. files may be changed; given holds the other files of the same package, which
// are never changed. Load runs the go command in the folder root to find the imported packages.
func Load(ctx context.Context, root string, files, given map[string][]byte) (*Program, error) {
	p := &Program{files: files, set: token.NewFileSet(), syntax: make(map[string]*ast.File)}
	imports := make(map[string]bool)
	parse := func(name string, text []byte) (*ast.File, error) {
		f, err := parser.ParseFile(p.set, name, text, parser.SkipObjectResolution)
		if err == nil {
			for _, spec := range f.Imports {
				imports[strings.Trim(spec.Path.Value, `"`)] = true
			}
		}
		return f, err
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		f, err := parse(name, given[name])
		if err != nil {
			return nil, err
		}
		p.given = append(p.given, f)
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f, err := parse(name, files[name])
		if err != nil {
			return nil, err
		}
		p.syntax[name] = f
	}
	imported, err := loadImports(ctx, p.set, root, slices.Sorted(maps.Keys(imports)))
	if err != nil {
		return nil, goversion.ExplainToStaff(err)
	}
	p.config.Importer = imported
	p.info = &types.Info{
		Types: make(map[ast.Expr]types.TypeAndValue),
		Defs:  make(map[*ast.Ident]types.Object),
		Uses:  make(map[*ast.Ident]types.Object),
	}
	if err := p.check(p.syntax, p.info); err != nil {
		return nil, err
	}
	p.bodies = make(map[types.Object]*ast.BlockStmt)
	for _, f := range p.syntax {
		for _, decl := range f.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok {
				p.bodies[p.info.Defs[fn.Name]] = fn.Body
			}
		}
	}
	return p, nil
}

// check checks the types of the program with some files, and fills in the info.
func (p *Program) check(syntax map[string]*ast.File, info *types.Info) error {
	all := slices.Clone(p.given)
	for _, name := range slices.Sorted(maps.Keys(syntax)) {
		all = append(all, syntax[name])
	}
	_, err := p.config.Check("lab", p.set, all, info)
	return err
}

// Apply returns the program's files with c applied. It returns false if the result does not compile.
func (p *Program) Apply(c Change) (map[string][]byte, bool) {
	text := p.files[c.File]
	text = slices.Concat(text[:c.from], []byte(c.text), text[c.to:])
	f, err := parser.ParseFile(p.set, c.File, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, false
	}
	syntax := maps.Clone(p.syntax)
	syntax[c.File] = f
	if p.check(syntax, nil) != nil {
		return nil, false
	}
	files := maps.Clone(p.files)
	files[c.File] = text
	return files, true
}

// Draw returns a random sample of up to count changes with which the program compiles, in source order. It
// draws each kind equally often, as long as the kind has changes left, because a program has many more
// statements than options.
func (p *Program) Draw(all []Change, count int, seed uint64) (drawn []Change) {
	kinds := make(map[string][]Change)
	for _, c := range all {
		kinds[c.Kind] = append(kinds[c.Kind], c)
	}
	r := rand.New(rand.NewPCG(seed, 0))
	names := slices.Sorted(maps.Keys(kinds))
	for _, name := range names {
		of := kinds[name]
		r.Shuffle(len(of), func(i, j int) { of[i], of[j] = of[j], of[i] })
	}
	for len(names) > 0 && len(drawn) < count {
		name, rest := names[0], names[1:]
		for len(kinds[name]) > 0 {
			next := kinds[name][0]
			kinds[name] = kinds[name][1:]
			if _, ok := p.Apply(next); ok {
				drawn = append(drawn, next)
				rest = append(rest, name)
				break
			}
		}
		names = rest
	}
	slices.SortFunc(drawn, Change.compare)
	return drawn
}
