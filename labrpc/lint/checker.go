package lint

import (
	"go/ast"
	"go/types"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// A checker checks the student's files of a lab.
type checker struct {
	*source.Package
	lab   course.Lab
	lists map[types.Object]bool // package-level variables whose initial value is a composite literal
	found []Finding

	values map[types.Object][]ast.Expr // what is assigned to each variable or field, and what each function returns

	// Results that are kept, so that no code is read twice:
	remote    map[*ast.FuncDecl]*ast.CallExpr // see callWithin
	unlocks   map[*ast.FuncDecl]bool          // see unlocksFirst
	setters   map[*ast.FuncDecl]bool          // see isSetter
	readLocks map[*ast.FuncDecl][]string      // see readLocksOf
	uses      map[ast.Node][]lockUse          // see lockUses
	traits    map[ast.Node]trait              // see traitsOf
	refs      map[types.Type]bool             // see isOrHoldsRef
	mutexes   map[types.Type]bool             // see containsMutex
	embeds    map[types.Type]bool             // see embedsHarness
	declared  map[string]bool                 // see declares
	origins   map[ast.Expr]origin             // see originOf
	plain     map[types.Type]bool             // types without state
	unchanged map[types.Object]bool           // variables that refer to the data of others and do not change it

	// The path of checkLocks through a function:
	exits   []exit // where the function returns
	breaks  []held // at each break out of a statement that is being followed
	far     []held // the same, for a break with a label
	unclear bool   // it is uncertain which mutexes the function locks and unlocks

	searches int // see mostSearches

	steps int // number of visited nodes, for a test of the running time
}

// newChecker returns a checker that has found the syntax errors.
func newChecker(lab course.Lab, p *source.Package) *checker {
	k := &checker{
		Package:   p,
		lab:       lab,
		lists:     make(map[types.Object]bool),
		remote:    make(map[*ast.FuncDecl]*ast.CallExpr),
		unlocks:   make(map[*ast.FuncDecl]bool),
		setters:   make(map[*ast.FuncDecl]bool),
		readLocks: make(map[*ast.FuncDecl][]string),
		uses:      make(map[ast.Node][]lockUse),
		traits:    make(map[ast.Node]trait),
		refs:      make(map[types.Type]bool),
		mutexes:   make(map[types.Type]bool),
		embeds:    make(map[types.Type]bool),
		plain:     make(map[types.Type]bool),
		unchanged: make(map[types.Object]bool),
	}
	for _, e := range p.Errors {
		k.add(ruleSyntax, e.Pos, "The file has a syntax error: %s", e.Text)
	}
	for _, f := range p.Syntax {
		for _, d := range f.Decls {
			if d, ok := d.(*ast.GenDecl); ok {
				k.noteLists(d)
			}
		}
	}
	return k
}

// inspect is ast.Inspect, and counts the nodes.
func (k *checker) inspect(n ast.Node, f func(ast.Node) bool) {
	ast.Inspect(n, func(n ast.Node) bool {
		k.steps++
		return f(n)
	})
}

// walk calls enter before it visits a node's children, and leave afterwards.
func (k *checker) walk(root ast.Node, enter, leave func(ast.Node)) {
	var stack []ast.Node
	k.inspect(root, func(n ast.Node) bool {
		if n != nil {
			stack = append(stack, n)
			enter(n)
		} else {
			leave(stack[len(stack)-1])
			stack = stack[:len(stack)-1]
		}
		return true
	})
}

// up returns the parent of a node, or nil, and counts the node.
func (k *checker) up(n ast.Node) ast.Node {
	k.steps++
	return k.Parent(n)
}

// noteLists records the variables of a declaration in lists.
func (k *checker) noteLists(d *ast.GenDecl) {
	for _, s := range d.Specs {
		s, ok := s.(*ast.ValueSpec)
		if !ok || len(s.Values) != len(s.Names) {
			continue
		}
		for i, name := range s.Names {
			_, k.lists[k.Info.Defs[name]] = s.Values[i].(*ast.CompositeLit)
		}
	}
}
