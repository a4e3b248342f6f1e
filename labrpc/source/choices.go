package source

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"hash/crc32"
	"slices"
	"strings"
)

// WithSeededChoices is like [WithPauses], and also makes package seeded take Go's random choices: the order of timers,
// the case of a select, the order of a map, and the global numbers of math/rand and math/rand/v2. Each line keeps its
// number.
//
// Some constructs remain as they are: a range over a map whose type is declared in another package or whose key or
// value is assigned to more than a name, sync.Map, the timers of package context, and all timers of a program that
// reads the length or capacity of a timer's channel.
//
// The files may not compile, for example if they pass a timer to another package. The caller should then use
// WithPauses.
func WithSeededChoices(files map[string][]byte) (changed map[string][]byte) {
	return rewrite(files, true)
}

// The names of the standard library that package seeded replaces.
var (
	timerNames  = []string{"After", "AfterFunc", "NewTicker", "NewTimer", "Sleep", "Tick", "Ticker", "Timer"}
	mapNames    = []string{"All", "Keys", "Values"}
	randomNames = []string{
		"ExpFloat64", "Float32", "Float64", "Int", "Int32", "Int32N", "Int64", "Int64N", "IntN", "N", "NormFloat64",
		"Perm", "Shuffle", "Uint", "Uint32", "Uint32N", "Uint64", "Uint64N", "UintN",
	}
	randomV1Names = []string{
		"ExpFloat64", "Float32", "Float64", "Int", "Int31", "Int31n", "Int63", "Int63n", "Intn", "NormFloat64", "Perm",
		"Read", "Shuffle", "Uint32", "Uint64",
	}
)

// measuresTimers reports whether the program may call len or cap with the channel of a timer. Both are always 0 in Go,
// but not in package seeded.
func (p *Package) measuresTimers() (found bool) {
	for _, f := range p.Syntax {
		p.inspect(f, func(n ast.Node) bool {
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) != 1 {
				return true
			}
			name, _ := call.Fun.(*ast.Ident)
			field, _ := ast.Unparen(call.Args[0]).(*ast.SelectorExpr)
			measures := name != nil && (name.Name == "len" || name.Name == "cap")
			if measures && field != nil && field.Sel.Name == "C" && p.Info.Selections[field] == nil {
				found = true
			}
			return true
		})
	}
	return found
}

// seedChoice rewrites a node whose result Go would choose at random. It must be called for a node before its children.
func (in *insertion) seedChoice(n ast.Node) {
	switch n := n.(type) {
	case *ast.FuncDecl:
		in.function = FuncName(n)
	case *ast.RangeStmt:
		in.seedRange(n)
	case *ast.SelectorExpr:
		in.seedName(n)
	case *ast.SelectStmt:
		in.selects = append(in.selects, placedSelect{n, in.place("select")})
	}
}

// seeded returns the name of package seeded in the file.
func (in *insertion) seeded() string {
	in.usesSeeded = true
	return in.alias + "Seeded"
}

// place returns the number of the next construct of a kind in the current function. It does not depend on lines or on
// the names of files, so that a comment or a print statement does not change a run.
func (in *insertion) place(kind string) uint32 {
	name := in.function + " " + kind
	in.constructs[name]++
	return crc32.ChecksumIEEE(fmt.Append(nil, name, in.constructs[name]))
}

// seedName replaces a function or a type of the standard library.
func (in *insertion) seedName(n *ast.SelectorExpr) {
	path, name := in.Qualified(n)
	call := in.callOf(n)
	switch {
	case path == "time" && slices.Contains(timerNames, name) && !in.keepsTimers:
		in.replacePackage(n, in.seeded(), "Second")
	case path == "math/rand/v2" && slices.Contains(randomNames, name):
		in.replacePackage(n, fmt.Sprintf("%s.Rand(%d)", in.seeded(), in.place("rand")), "Int")
	case path == "math/rand" && slices.Contains(randomV1Names, name):
		in.replacePackage(n, fmt.Sprintf("%s.RandV1(%d)", in.seeded(), in.place("rand")), "Int")
	case path == "maps" && slices.Contains(mapNames, name) && call != nil && !in.isSorted(call):
		in.replacePackage(n, in.seeded(), "Keys[map[int]int]")
		in.add(call.Lparen+1, fmt.Sprintf("%d, ", in.place("map")))
	}
}

// callOf returns the call of a function, which may have type arguments, or nil if it is not called here.
func (in *insertion) callOf(function ast.Expr) *ast.CallExpr {
	switch around := in.parents[function].(type) {
	case *ast.CallExpr:
		if around.Fun == function {
			return around
		}
	case *ast.IndexExpr:
		if around.X == function {
			return in.callOf(around)
		}
	}
	return nil
}

// isSorted reports whether e is the argument of slices.Sorted, so that its order does not matter.
func (in *insertion) isSorted(e ast.Expr) bool {
	call, ok := in.parents[e].(*ast.CallExpr)
	if !ok {
		return false
	}
	path, name := in.Qualified(call.Fun)
	return path == "slices" && name == "Sorted"
}

// replacePackage replaces the package in a qualified name. The end of the file gets a use of another name of this
// package, because its import must remain in use.
func (in *insertion) replacePackage(n *ast.SelectorExpr, by, another string) {
	in.replace(n.X.Pos(), n.X.End(), by)
	if use := "\nvar _ = " + n.X.(*ast.Ident).Name + "." + another; !strings.Contains(in.ending, use) {
		in.ending += use
	}
}

// seedRange rewrites a range over a map. The body becomes an inner block, because it may declare the same names again:
//
//	for e := seeded.Range(place, m); e.Next(); { k, v := e.Key, e.Value; { … }}
func (in *insertion) seedRange(n *ast.RangeStmt) {
	t := in.Info.TypeOf(n.X)
	key, _ := n.Key.(*ast.Ident)
	value, _ := n.Value.(*ast.Ident)
	if t == nil || key == nil || n.Value != nil && value == nil {
		return
	}
	if _, isMap := t.Underlying().(*types.Map); !isMap {
		return
	}
	entries := in.alias + "Entries"
	names, fields := key.Name, entries+".Key"
	if value != nil {
		names += ", " + value.Name
		fields += ", " + entries + ".Value"
	}
	lineBreaks := strings.Repeat("\n", in.Position(n.X.Pos()).Line-in.Position(key.Pos()).Line)
	in.replace(key.Pos(), n.X.Pos(), fmt.Sprintf("%s := %s.Range(%d, %s", entries, in.seeded(), in.place("map"), lineBreaks))
	in.close(n.X.End(), "); "+entries+".Next();")
	in.add(n.Body.Lbrace+1, fmt.Sprintf(" %s %s %s; {", names, n.Tok, fields))
	in.close(n.Body.End(), "}")
}

// A placedSelect is a select statement with its place.
type placedSelect struct {
	*ast.SelectStmt
	place uint32
}

// seedSelect puts a select with several cases into a switch, which evaluates their operands in order. Unlike a block, a
// switch can be the target of a break. All other changes to the operands must have been made already.
//
//	switch a, b := seeded.From(c), seeded.To(d).Value(v); seeded.Select(place, a, b) { default: select {
//	case <-a.C:
//	case b.C <- b.V:
//	}}
func (in *insertion) seedSelect(s placedSelect) {
	var comms []ast.Stmt
	for _, clause := range s.Body.List {
		if comm := clause.(*ast.CommClause).Comm; comm != nil {
			comms = append(comms, comm)
		}
	}
	isInvalid := func(comm ast.Stmt) bool {
		_, sends := comm.(*ast.SendStmt)
		return !sends && receivedChannel(comm) == nil
	}
	if len(comms) < 2 || slices.ContainsFunc(comms, isInvalid) {
		return
	}
	var names, cases []string
	for i, comm := range comms {
		name := fmt.Sprint(in.alias, "Case", i)
		names = append(names, name)
		if send, ok := comm.(*ast.SendStmt); ok {
			channel := in.move(send.Chan, name+".C")
			value := in.move(send.Value, name+".V")
			cases = append(cases, fmt.Sprintf("%s.To(%s).Value(%s)", in.seeded(), channel, value))
		} else {
			cases = append(cases, fmt.Sprintf("%s.From(%s)", in.seeded(), in.move(receivedChannel(comm), name+".C")))
		}
	}
	list := strings.Join(names, ", ")
	in.add(s.Pos(), fmt.Sprintf("switch %s := %s; %s%s.Select(%d, %s) { default: ",
		list, strings.Join(cases, ", "), in.lineDirective(s.Pos()), in.seeded(), s.place, list))
	in.close(s.End(), "}")
}

// receivedChannel returns the channel from which a case of a select receives, or nil.
func receivedChannel(comm ast.Stmt) ast.Expr {
	var e ast.Expr
	switch comm := comm.(type) {
	case *ast.ExprStmt:
		e = comm.X
	case *ast.AssignStmt:
		e = comm.Rhs[0]
	}
	if receive, ok := ast.Unparen(e).(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
		return receive.X
	}
	return nil
}

// move returns the changed text of an expression, and puts another text in its place. Both keep their line numbers.
func (in *insertion) move(e ast.Expr, by string) string {
	text := in.lineDirective(e.Pos()) + string(in.take(e.Pos(), e.End()))
	in.replace(e.Pos(), e.End(), " "+by+in.lineDirective(e.End()))
	return text
}

// lineDirective returns a comment that gives the text after it the line number of a position.
func (in *insertion) lineDirective(at token.Pos) string {
	return fmt.Sprintf("/*line :%d:1*/", in.Position(at).Line)
}
