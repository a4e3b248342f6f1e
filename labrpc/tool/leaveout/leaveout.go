// Package leaveout leaves single statements out of a program, to find out what they are for.
//
// If a test passes with a statement and fails without it, the failure explains the statement.
// Switch adds a switch to each statement, so that the program is compiled only once:
//
//	if distlabsOut(17) == 0 { rf.resetTimer() }
//
// The environment variable Variable then selects the numbers of the statements that are left out.
// Another one, Reached, names a file that receives the numbers of the statements that were reached.
// Package switches, which the program imports, also records the statements that may have changed a run. A run does not
// depend on an if whose condition is never true.
//
// The sides of && and || and the two arguments of min and max get switches, too. [Always] returns the
// statement that makes the condition of an if or a case always true.
//
// Definitions, results, labelled statements and panics have no switch, and a loop, switch or select at the
// end of a function with results has none either, because many programs would not compile without them.
package leaveout

import (
	"bytes"
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strconv"
	"strings"

	"distlabs/labrpc/source"
	"distlabs/labrpc/switches"
)

// The environment variables of a program with switches.
const (
	// Variable lists the numbers of the statements that are left out, such as "17" or "17,18".
	Variable = switches.Variable

	// Reached names a file. The program appends one line with the number of each statement that it reaches.
	Reached = switches.Reached
)

// Switch returns the files of a package with a switch at each statement, and with one more file.
// Lines keep their numbers. If an if statement is left out, its body does not run, but its else branch does.
func Switch(p *source.Package) (map[string][]byte, []Statement, error) {
	switch {
	case len(p.Syntax) == 0:
		return nil, nil, errors.New("there are no files")
	case p.Err() != nil:
		return nil, nil, p.Err()
	}
	switched, all := maps.Clone(p.Files), []Statement(nil)
	readers := onlyReads(p)
	for _, syntax := range p.Syntax {
		name := p.Position(syntax.Package).Filename
		f := &file{Package: p, name: name, text: p.Files[name], start: syntax.FileStart, readers: readers}
		f.read(syntax)
		switched[name] = f.switched(len(all) + 1)
		first := len(all)
		for i, place := range f.places {
			st := f.statement(place, first+i+1)
			if around := f.around(i); place.part && around >= 0 {
				st.Of = first + around + 1
			}
			all = append(all, st)
		}
	}
	switched[SwitchFile] = fmt.Appendf(nil, switchFile, p.Types.Name())
	return switched, all, nil
}

// SwitchFile is the name of the file that Switch adds.
const SwitchFile = "distlabs_left_out.go"

// switchFile is the text of SwitchFile. The program may declare any name, also one of package builtin, so this
// file uses only names that begin with distlabs.
const switchFile = `package %s

import (
	distlabsCmp "cmp"

	distlabsSwitches "distlabs/labrpc/switches"
)

//go:norace
func distlabsOut(n distlabsSwitches.Number) distlabsSwitches.Bit { return distlabsSwitches.Out(n) }

//go:norace
func distlabsIf(n distlabsSwitches.Number) distlabsSwitches.Bit { return distlabsSwitches.If(n) }

//go:norace
func distlabsDecides(n distlabsSwitches.Number) distlabsSwitches.Bit { return distlabsSwitches.Decides(n) }

//go:norace
func distlabsAlways(n distlabsSwitches.Number) distlabsSwitches.Bit { return distlabsSwitches.Always(n) }

// distlabs_min is min(a, b) with a switch for each argument.
func distlabs_min[T distlabsCmp.Ordered](first distlabsSwitches.Number, a T, second distlabsSwitches.Number, b T) T {
	if distlabsOut(first) != 0 || distlabsOut(second) == 0 && b < a {
		return b
	}
	return a
}

// distlabs_max is max(a, b) with a switch for each argument.
func distlabs_max[T distlabsCmp.Ordered](first distlabsSwitches.Number, a T, second distlabsSwitches.Number, b T) T {
	if distlabsOut(first) != 0 || distlabsOut(second) == 0 && a < b {
		return b
	}
	return a
}
`

// A file is one file of a program.
type file struct {
	*source.Package
	name    string
	text    []byte
	start   token.Pos
	readers map[*ast.FuncDecl]bool // see onlyReads

	places []place
	calls  []token.Pos // of min and max, whose arguments are places
}

// A place is where a switch is added.
type place struct {
	from, to      token.Pos // what is left out
	head          token.Pos // the end of the text that describes it
	end           token.Pos // the end of the statement or clause to which a condition belongs; 0: to
	before, after string    // the texts around it; before contains the number
	function      string
	part          bool
	argument      bool
	condition     ast.Expr // nil for statements and arguments
	reads         bool     // a condition that changes nothing: only its value counts
}

// number returns a text before or after what is left out, with the number of the statement.
func (p *place) number(text string, n int) string {
	if p.reads {
		text = strings.Replace(text, "distlabsOut", "distlabsIf", 1)
	}
	return strings.ReplaceAll(text, "%d", strconv.Itoa(n))
}

// ending returns the text after what is left out.
func (p *place) ending() string {
	switch {
	case !p.reads:
		return p.after
	case p.before == trueIfLeftOut:
		return ") || distlabsDecides(%d) != 0)"
	}
	return strings.Replace(p.after, ")", ") && distlabsDecides(%d) == 0", 1)
}

// The texts before what is left out. A comparison is an untyped boolean value, which fits
// conditions of all types.
const (
	unlessLeftOut  = "if distlabsOut(%d) == 0 { "
	falseIfLeftOut = "(distlabsOut(%d) == 0 && ("
	orAlwaysTrue   = ") || distlabsAlways(%d) != 0)"
	trueIfLeftOut  = "(distlabsOut(%d) != 0 || ("
	numberFirst    = "%d, " // of an argument; beforeCall selects the function that needs it

	beforeCall = "distlabs_"
)

// read finds the places of a file.
func (f *file) read(syntax *ast.File) {
	for _, decl := range syntax.Decls {
		if fn, ok := decl.(*ast.FuncDecl); ok && fn.Body != nil {
			f.readFunction(source.FuncName(fn), fn.Type, fn.Body)
		}
	}
	slices.SortStableFunc(f.places, func(a, b place) int {
		if a.from != b.from {
			return int(a.from - b.from)
		}
		return int(b.to - a.to)
	})
}

// readFunction finds the places of a function. Places in its function literals get its name too.
func (f *file) readFunction(function string, typ *ast.FuncType, body *ast.BlockStmt) {
	hasResults := typ.Results != nil
	add := func(p place) {
		p.function = function
		p.reads = p.condition != nil && reads(f.Package, p.condition, f.readers)
		f.places = append(f.places, p)
	}
	sides := make(map[ast.Expr]bool) // inner && and ||, whose sides belong to the outer one
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			f.readFunction(function, n.Type, n.Body)
			return false
		case *ast.BlockStmt:
			f.addStatements(n.List, hasResults, add)
		case *ast.CaseClause:
			f.addStatements(n.Body, hasResults, add)
		case *ast.CommClause:
			f.addStatements(n.Body, hasResults, add)
		case *ast.IfStmt:
			add(place{
				from:      n.Cond.Pos(),
				to:        n.Cond.End(),
				head:      n.Cond.End(),
				end:       n.End(),
				before:    falseIfLeftOut,
				after:     orAlwaysTrue,
				condition: n.Cond,
			})
		case *ast.SwitchStmt:
			if n.Tag == nil {
				addCases(n.Body.List, add)
			}
		case *ast.BinaryExpr:
			if (n.Op == token.LAND || n.Op == token.LOR) && !sides[n] {
				addSides(n, n.Op, sides, add)
			}
		case *ast.CallExpr:
			if f.compares(n) {
				f.calls = append(f.calls, n.Pos())
				for _, arg := range n.Args {
					add(place{
						from:     arg.Pos(),
						to:       arg.End(),
						head:     arg.End(),
						before:   numberFirst,
						part:     true,
						argument: true,
					})
				}
			}
		case *ast.GenDecl:
			return n.Tok != token.CONST
		}
		return true
	})
}

// addStatements adds the statements of a block that the program compiles without. hasResults
// reports whether the function has results.
func (f *file) addStatements(list []ast.Stmt, hasResults bool, add func(place)) {
	for i, statement := range list {
		ends := hasResults && i == len(list)-1 // the function may need it at its end
		head := statement.End()
		switch n := statement.(type) {
		case *ast.ExprStmt:
			if call, ok := n.X.(*ast.CallExpr); ok && f.IsBuiltin(call, "panic") {
				continue
			}
		case *ast.AssignStmt:
			if n.Tok == token.DEFINE || isBlank(n) {
				continue
			}
		case *ast.IncDecStmt, *ast.SendStmt, *ast.GoStmt, *ast.DeferStmt:
		case *ast.ForStmt:
			if n.Cond == nil && ends {
				continue
			}
			head = n.Body.Lbrace
		case *ast.RangeStmt:
			head = n.Body.Lbrace
		case *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			if ends {
				continue
			}
		case *ast.ReturnStmt:
			if hasResults || len(list) == 1 { // alone, it is left out with its condition
				continue
			}
		case *ast.BranchStmt:
			if n.Tok != token.BREAK && n.Tok != token.CONTINUE || len(list) == 1 {
				continue
			}
		default:
			continue
		}
		add(place{from: statement.Pos(), to: statement.End(), head: head, before: unlessLeftOut, after: " }"})
	}
}

// compares reports whether a call is min(a, b) or max(a, b), and no constant.
func (f *file) compares(call *ast.CallExpr) bool {
	minOrMax := f.IsBuiltin(call, "min") || f.IsBuiltin(call, "max")
	return minOrMax && len(call.Args) == 2 && slices.ContainsFunc(call.Args, f.varies)
}

// varies reports whether an expression is certainly no constant. The types of some expressions are unknown, because
// imported packages are not read.
func (f *file) varies(n ast.Expr) bool {
	if tv := f.Info.Types[n]; tv.Type != nil && tv.Type != types.Typ[types.Invalid] {
		return tv.Value == nil
	}
	switch n := n.(type) {
	case *ast.Ident:
		_, variable := f.Info.Uses[n].(*types.Var)
		return variable
	case *ast.SelectorExpr:
		path, _ := f.Qualified(n)
		return path == ""
	case *ast.IndexExpr, *ast.StarExpr:
		return true
	case *ast.ParenExpr:
		return f.varies(n.X)
	case *ast.UnaryExpr:
		return f.varies(n.X)
	case *ast.BinaryExpr:
		return f.varies(n.X) || f.varies(n.Y)
	case *ast.CallExpr: // also a conversion
		return slices.ContainsFunc(n.Args, f.varies)
	}
	return false
}

// isBlank reports whether an assignment only marks variables as used.
func isBlank(n *ast.AssignStmt) bool {
	return !slices.ContainsFunc(n.Lhs, func(to ast.Expr) bool {
		id, ok := to.(*ast.Ident)
		return !ok || id.Name != "_"
	})
}

// addCases adds the conditions of a switch without a value.
func addCases(clauses []ast.Stmt, add func(place)) {
	for _, clause := range clauses {
		for _, condition := range clause.(*ast.CaseClause).List {
			add(place{
				from:      condition.Pos(),
				to:        condition.End(),
				head:      condition.End(),
				end:       clause.End(),
				before:    falseIfLeftOut,
				after:     orAlwaysTrue,
				condition: condition,
			})
		}
	}
}

// addSides adds the sides of a && b && c, or of a || b || c.
func addSides(n *ast.BinaryExpr, op token.Token, sides map[ast.Expr]bool, add func(place)) {
	for _, side := range []ast.Expr{n.X, n.Y} {
		if inner, ok := side.(*ast.BinaryExpr); ok && inner.Op == op {
			sides[inner] = true
			addSides(inner, op, sides, add)
			continue
		}
		before := trueIfLeftOut
		if op == token.LOR {
			before = falseIfLeftOut
		}
		add(place{
			from:      side.Pos(),
			to:        side.End(),
			head:      side.End(),
			before:    before,
			after:     "))",
			part:      true,
			condition: side,
		})
	}
}

// switched returns the text with a switch at each place. The places are numbered from first.
func (f *file) switched(first int) []byte {
	type insertion struct {
		at    token.Pos
		text  string
		order int // at the same position: inner ends, outer ends, outer beginnings, inner beginnings
	}
	var all []insertion
	for i, p := range f.places {
		all = append(all, insertion{
			at:    p.from,
			text:  p.number(p.before, first+i),
			order: 1 + i,
		}, insertion{
			at:    p.to,
			text:  p.number(p.ending(), first+i),
			order: -1 - i,
		})
	}
	for _, at := range f.calls {
		all = append(all, insertion{at: at, text: beforeCall, order: len(f.places) + 1})
	}
	slices.SortFunc(all, func(a, b insertion) int {
		if a.at != b.at {
			return int(a.at - b.at)
		}
		return a.order - b.order
	})
	var b bytes.Buffer
	written := f.start
	for _, in := range all {
		b.Write(f.between(written, in.at))
		b.WriteString(in.text)
		written = in.at
	}
	b.Write(f.between(written, f.start+token.Pos(len(f.text))))
	return b.Bytes()
}

// around returns the innermost place around a place that is not a side of && or ||, or -1.
func (f *file) around(i int) int {
	for n := i - 1; n >= 0; n-- {
		if p := f.places[n]; !p.part && p.head >= f.places[i].to {
			return n
		}
	}
	return -1
}

func (f *file) between(from, to token.Pos) []byte { return f.text[from-f.start : to-f.start] }

func (f *file) statement(p place, number int) Statement {
	before := f.between(f.start, p.from)
	text, _, more := strings.Cut(string(f.between(p.from, p.head)), "\n")
	text = strings.TrimSpace(text)
	switch {
	case more:
		text += " …"
	case p.before == falseIfLeftOut && !p.part:
		text = "if " + text
	}
	return Statement{Number: number, File: f.name, Function: p.function, Text: text, Part: p.part, Argument: p.argument,
		Line: 1 + bytes.Count(before, []byte("\n")), Column: len(before) - bytes.LastIndexByte(before, '\n'),
		Last: 1 + bytes.Count(f.between(f.start, max(p.to, p.end)), []byte("\n"))}
}
