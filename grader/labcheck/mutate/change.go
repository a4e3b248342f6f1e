package mutate

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// The kinds of changes.
const (
	Comparison = "comparison" // replace <= by < and so on, or make the comparison always true
	Constant   = "constant"   // add or subtract one, or negate a Boolean value
	Option     = "option"     // replace an option by its usual value, whatever the test has selected
	Order      = "order"      // swap two statements
	Turns      = "turns"      // end a loop after a fixed number of iterations
	Field      = "field"      // leave one of several fields unset
)

// A Change replaces a part of a function.
type Change struct {
	Kind     string // [Comparison], [Constant] and so on
	File     string
	Line     int
	Function string // as in Raft.Start
	Text     string // "old → new", in one line
	Around   string // the source line that contains the change, trimmed

	from, to int    // the byte offsets of the replaced text in the file
	text     string // the replacement
}

// String returns the place and the text.
func (c Change) String() string { return fmt.Sprintf("%s:%d  %s", c.File, c.Line, c.Text) }

func (c Change) compare(other Change) int {
	return cmp.Or(cmp.Compare(c.File, other.File), cmp.Compare(c.from, other.from), cmp.Compare(c.Text, other.Text))
}

// Changes returns all possible changes, in source order. usual maps the field names of options to their usual
// values, as Go expressions; see [UsualValues]. The program does not compile with some of the changes.
func (p *Program) Changes(usual map[string]string) []Change {
	var all []Change
	for name, syntax := range p.syntax {
		for _, decl := range syntax.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && fn.Body != nil {
				f := &finder{
					Program:  p,
					file:     name,
					start:    syntax.FileStart,
					function: source.FuncName(fn),
					usual:    usual,
				}
				f.find(fn.Body)
				all = append(all, f.found...)
			}
		}
	}
	slices.SortFunc(all, Change.compare)
	return all
}

// A finder finds the changes of a function.
type finder struct {
	*Program
	file     string
	start    token.Pos
	function string
	usual    map[string]string
	found    []Change
}

func (p *Program) text(n ast.Node) string { return p.textOf(n.Pos(), n.End()) }

func (p *Program) textOf(from, to token.Pos) string {
	file := p.set.File(from)
	return string(p.files[file.Name()][file.Offset(from):file.Offset(to)])
}

// add adds a change of the text between two positions.
func (f *finder) add(kind string, from, to token.Pos, text, described string) {
	file := string(f.files[f.file])
	at := int(from - f.start)
	line, _, _ := strings.Cut(file[strings.LastIndexByte(file[:at], '\n')+1:], "\n")
	f.found = append(f.found, Change{
		Kind:     kind,
		File:     f.file,
		Line:     f.set.Position(from).Line,
		Function: f.function,
		Text:     described,
		Around:   strings.TrimSpace(line),
		from:     at,
		to:       int(to - f.start),
		text:     text,
	})
}

// replace adds a change of an expression.
func (f *finder) replace(kind string, n ast.Node, text, around string) {
	f.add(kind, n.Pos(), n.End(), text, oneLine(around)+" → "+oneLine(text))
}

var spaces = regexp.MustCompile(`\s+`)

func oneLine(text string) string {
	text = spaces.ReplaceAllString(text, " ")
	if runes := []rune(text); len(runes) > 100 {
		text = string(runes[:100]) + "…"
	}
	return text
}

func (f *finder) find(body *ast.BlockStmt) {
	written := make(map[ast.Expr]bool)
	turning := make(map[*ast.BlockStmt]bool)
	harmless := make(map[ast.Node]bool) // constants that no correct caller or test can notice
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, to := range n.Lhs {
				written[to] = true
			}
			f.assigned(n)
		case *ast.ReturnStmt: // in "return 0, false", the first result has no meaning
			if last := len(n.Results) - 1; last > 0 && f.text(n.Results[last]) == "false" {
				for _, result := range n.Results[:last] {
					harmless[result] = true
				}
			}
		case *ast.CompositeLit:
			f.fields(n)
		case *ast.GenDecl:
			return n.Tok != token.CONST // it may be the size of an array
		case *ast.BinaryExpr:
			f.compare(n)
		case *ast.BasicLit, *ast.Ident:
			if !harmless[n] {
				f.constant(n.(ast.Expr))
			}
		case *ast.SelectorExpr:
			if value, ok := f.usual[n.Sel.Name]; ok && !written[n] && f.isOption(n) {
				f.replace(Option, n, value, f.text(n))
			}
		case *ast.ForStmt:
			// In an endless loop, the other order of two steps makes a difference only in the first turn.
			turning[n.Body] = n.Cond == nil && len(n.Body.List) == 2
		case *ast.BlockStmt:
			if !turning[n] {
				f.statements(n.List)
			}
		case *ast.CaseClause:
			f.statements(n.Body)
		case *ast.CommClause:
			f.statements(n.Body)
		}
		return true
	})
}

var neighbours = map[token.Token]token.Token{
	token.LSS: token.LEQ,
	token.LEQ: token.LSS,
	token.GTR: token.GEQ,
	token.GEQ: token.GTR,
}

func (f *finder) compare(n *ast.BinaryExpr) {
	next, ordered := neighbours[n.Op]
	// Two times are hardly ever equal.
	if ordered && !f.isDuration(n.X) {
		text := f.text(n.X) + " " + next.String() + " " + f.text(n.Y)
		f.replace(Comparison, n, text, f.text(n))
	}
	if ordered || n.Op == token.EQL || n.Op == token.NEQ {
		f.replace(Comparison, n, "true", f.text(n))
	}
}

// constant changes a number or a Boolean value.
func (f *finder) constant(n ast.Expr) {
	value := f.info.Types[n].Value
	if id, ok := n.(*ast.Ident); ok {
		if obj := f.info.Uses[id]; obj == types.Universe.Lookup("true") || obj == types.Universe.Lookup("false") {
			f.replace(Constant, n, fmt.Sprint(id.Name == "false"), id.Name)
		}
		return
	}
	// A nanosecond makes no difference.
	isInteger := value != nil && value.Kind() == constant.Int
	if !isInteger || f.isDuration(n) && constant.Sign(value) == 0 {
		return
	}
	more := constant.BinaryOp(value, token.ADD, constant.MakeInt64(1)).String()
	f.replace(Constant, n, more, f.text(n))
	if constant.Sign(value) > 0 {
		f.replace(Constant, n, constant.BinaryOp(value, token.SUB, constant.MakeInt64(1)).String(), f.text(n))
	}
}

func (f *finder) isDuration(n ast.Expr) bool {
	return types.TypeString(f.info.Types[n].Type, nil) == "time.Duration"
}

// isOption reports whether a field belongs to a type such as Options or Config.
func (f *finder) isOption(n *ast.SelectorExpr) bool {
	t := f.info.Types[n.X].Type
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	named, ok := t.(*types.Named)
	return ok && isOptions(named.Obj().Name())
}

func isOptions(name string) bool {
	return strings.HasSuffix(name, "Options") || strings.HasSuffix(name, "Config")
}

// assigned leaves out one of several fields that a statement sets. Package leaveout leaves out whole statements.
func (f *finder) assigned(n *ast.AssignStmt) {
	for _, to := range n.Lhs {
		if _, ok := to.(*ast.SelectorExpr); ok && len(n.Lhs) > 1 {
			text := f.text(n)
			at := to.Pos() - n.Pos()
			f.replace(Field, n, text[:at]+"_"+text[at+to.End()-to.Pos():], text)
		}
	}
}

// fields leaves out one field of a new struct.
func (f *finder) fields(n *ast.CompositeLit) {
	t := f.info.Types[n].Type.Underlying()
	if pointer, ok := t.(*types.Pointer); ok { // in a slice of pointers
		t = pointer.Elem().Underlying()
	}
	if _, ok := t.(*types.Struct); !ok {
		return
	}
	for i, element := range n.Elts {
		if _, named := element.(*ast.KeyValueExpr); !named {
			return
		}
		end := n.Rbrace
		if i+1 < len(n.Elts) {
			end = n.Elts[i+1].Pos()
		}
		f.add(Field, element.Pos(), end, "", oneLine(f.text(element))+" → not set")
	}
}

// turns lists the iteration counts after which a changed loop ends. Tests with few iterations and tests with
// many should both detect such a change.
var turns = []int{1, 10}

// statements changes the order of statements, and ends loops.
func (f *finder) statements(list []ast.Stmt) {
	for i, st := range list {
		if i > 0 && f.orderMatters(list[i-1], st) {
			before := list[i-1]
			f.add(Order, before.Pos(), st.End(), f.text(st)+f.textOf(before.End(), st.Pos())+f.text(before),
				oneLine(f.text(before))+" ↔ "+oneLine(f.text(st)))
		}
		var body *ast.BlockStmt
		switch st := st.(type) {
		case *ast.ForStmt:
			body = st.Body
		case *ast.RangeStmt:
			body = st.Body
		default:
			continue
		}
		head := f.textOf(st.Pos(), body.Lbrace)
		rest := f.textOf(body.Lbrace+1, st.End())
		for _, n := range turns {
			text := fmt.Sprintf("changeTurns := 0; %s{ if changeTurns++; changeTurns > %d { break };%s", head, n, rest)
			f.add(Turns, st.Pos(), st.End(), text, fmt.Sprintf("%s→ at most %d turns", oneLine(head), n))
		}
	}
}
