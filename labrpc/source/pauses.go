package source

import (
	"bytes"
	"go/ast"
	"go/token"
	"maps"
	"path"
	"slices"
)

// WithPauses returns the files of a program that change so that its goroutines can stop between
// critical sections. They import packages sync and sync/atomic of the course, and call functions of
// package labrpc after a receive and at the beginning of a goroutine. Each line stays where it is.
// Files in different folders belong to different packages.
func WithPauses(files map[string][]byte) (changed map[string][]byte) {
	changed = make(map[string][]byte)
	packages := make(map[string]map[string][]byte)
	for name, text := range files {
		dir := path.Dir(name)
		if packages[dir] == nil {
			packages[dir] = make(map[string][]byte)
		}
		packages[dir][name] = text
	}
	for _, texts := range packages {
		alias := "pausing"
		hasAlias := func(text []byte) bool { return bytes.Contains(text, []byte(alias)) }
		for slices.ContainsFunc(slices.Collect(maps.Values(texts)), hasAlias) {
			alias += "_"
		}
		p := New(texts)
		starts := make(map[*ast.FuncDecl]bool) // functions that are called by go
		for _, f := range p.Syntax {
			p.inspect(f, func(n ast.Node) bool {
				if n, ok := n.(*ast.GoStmt); ok {
					if fn := p.Callee(n.Call); fn != nil && fn.Body != nil {
						starts[fn] = true
					}
				}
				return true
			})
		}
		for name, text := range texts {
			if with := withCourse(p.withStops(name, alias, starts), "sync", "sync/atomic"); !bytes.Equal(with, text) {
				changed[name] = with
			}
		}
	}
	return changed
}

// An insertion adds calls to a file, without moving a line.
type insertion struct {
	*Package
	file  *ast.File
	alias string         // the name of package labrpc in the file
	added map[int]string // by the offset in the file
}

// withStops returns a file with calls of labrpc.MayPause and labrpc.Received. The file imports package labrpc as alias.
func (p *Package) withStops(name, alias string, starts map[*ast.FuncDecl]bool) []byte {
	f, text := p.File(name), p.Files[name]
	inFile := func(e Error) bool { return f.FileStart <= e.Pos && e.Pos <= f.FileEnd }
	if f == nil || slices.ContainsFunc(p.Errors, inFile) {
		return text
	}
	in := &insertion{Package: p, file: f, alias: alias, added: make(map[int]string)}
	p.inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if starts[n] {
				in.begin(n.Body, "AfterGo")
			}
		case *ast.GoStmt:
			if fn, ok := ast.Unparen(n.Call.Fun).(*ast.FuncLit); ok {
				in.begin(fn.Body, "AfterGo")
			}
		case *ast.RangeStmt:
			if _, ok := p.channel(n.X); ok {
				in.begin(n.Body, "AfterReceive")
			}
		case *ast.CommClause:
			if _, sends := n.Comm.(*ast.SendStmt); !sends && n.Comm != nil {
				in.stop(n.Colon+1, "AfterReceive")
			}
		case *ast.UnaryExpr:
			if n.Op == token.ARROW && !p.chosen[n] {
				in.receive(n)
			}
		}
		return true
	})
	if len(in.added) == 0 {
		return text
	}
	in.add(f.Name.End(), "; import "+alias+` "distlabs/labrpc"`)
	var with []byte
	done := 0
	for _, offset := range slices.Sorted(maps.Keys(in.added)) {
		with = append(append(with, text[done:offset]...), in.added[offset]...)
		done = offset
	}
	return append(with, text[done:]...)
}

func (in *insertion) add(at token.Pos, text string) { in.added[int(at-in.file.FileStart)] += text }

func (in *insertion) stop(at token.Pos, op string) {
	in.add(at, " "+in.alias+".MayPause("+in.alias+"."+op+");")
}

// begin adds a stop at the beginning of a block.
func (in *insertion) begin(b *ast.BlockStmt, op string) { in.stop(b.Lbrace+1, op) }

// after adds a stop for a receive after its statement.
func (in *insertion) after(s ast.Stmt) {
	in.add(s.End(), ";")
	in.stop(s.End(), "AfterReceive")
}

// receive adds a stop after a receive that is not a case of a select. If it has two results, the
// stop is a statement of its own.
func (in *insertion) receive(n *ast.UnaryExpr) {
	around := in.parents[n]
	for _, ok := around.(*ast.ParenExpr); ok; _, ok = around.(*ast.ParenExpr) {
		around = in.parents[around]
	}
	switch s := around.(type) {
	case *ast.ValueSpec:
		if len(s.Names) == 2 && len(s.Values) == 1 {
			if d, ok := in.parents[in.parents[s]].(*ast.DeclStmt); ok { // not at package level
				in.after(d)
			}
			return
		}
	case *ast.AssignStmt:
		if len(s.Lhs) != 2 || len(s.Rhs) != 1 {
			break
		}
		switch outer := in.parents[s].(type) {
		case *ast.BlockStmt, *ast.CaseClause, *ast.CommClause, *ast.LabeledStmt:
			in.after(s)
		case *ast.ForStmt:
			in.begin(outer.Body, "AfterReceive")
		case *ast.IfStmt:
			in.begin(outer.Body, "AfterReceive")
			if b, ok := outer.Else.(*ast.BlockStmt); ok {
				in.begin(b, "AfterReceive")
			}
		}
		return
	}
	in.add(n.Pos(), in.alias+".Received(")
	end := int(n.End() - in.file.FileStart)
	in.added[end] = ")" + in.added[end]
}
