package lint

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// Imported packages declare variables too, such as io.Discard or the tables of unicode. All nodes
// share them, so the rules of readonly.go apply to them as well. One thing is different: their
// types are not known, so a reference to them is not followed if it is returned or stored in a
// struct.

// sharedBy are functions that access a variable of their package, with what they do and
// what to use instead. log.SetFlags is allowed because nodes cannot read the flags. So
// is gob.Register in init, which runs before all nodes. For the same reasons some uses
// of the others are allowed: see harmless.
var sharedBy = map[string]string{
	"distlabs/labgob.Register":     changesList + "; call it in func init()",
	"distlabs/labgob.RegisterName": changesList + "; call labgob.Register in func init()",
	"encoding/gob.Register":        changesList + "; call it in func init()",
	"encoding/gob.RegisterName":    changesList + "; call gob.Register in func init()",

	"fmt.ScanState": "is reused by all nodes; parse the text with strings or strconv",
	"fmt.State":     "is reused by all nodes; write a String method instead",

	"log.Default":   "returns " + sharedLogger + "; call log.Printf or env.Logf instead",
	"log.Flags":     "reads " + sharedLogger + "; set all the flags at once, as in log.SetFlags(log.Lmicroseconds)",
	"log.Prefix":    "reads " + sharedLogger + "; keep the prefix in your node's struct",
	"log.SetOutput": "changes " + sharedLogger + "; only io.Discard, os.Stdout and os.Stderr are allowed",
	"log.SetPrefix": "changes " + sharedLogger,
	"log.Writer":    "returns the output of " + sharedLogger + "; call log.Printf or env.Logf instead",

	"log/slog.Default":           "returns " + sharedLogger + "; call slog.Info or slog.With instead",
	"log/slog.SetDefault":        "changes " + sharedLogger + "; keep your logger in your node's struct",
	"log/slog.SetLogLoggerLevel": "changes " + sharedLogger + "; use slog.Info for the lines that you want to see",
}

const (
	changesList  = "changes a list that all nodes share and can read"
	sharedLogger = "the logger that all nodes share"
)

// checkShared reports code that changes variables of imported packages, or reads those
// that other nodes may have changed.
func (k *checker) checkShared() {
	seen := make(map[types.Object]bool) // common to all, so that each variable is followed once
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			path, name := k.Qualified(sel)
			if path == "" {
				return true
			}
			if what := sharedBy[path+"."+name]; what != "" && !k.harmless(sel, path+"."+name) {
				r := ruleShared
				if path+"."+name == "log.SetPrefix" {
					r = ruleLogger // nodes cannot read the prefix
				}
				k.add(r, sel.Pos(), "%s %s", source.Text(sel), what)
				return true
			}
			var variable ast.Expr = sel
			if call, ok := k.up(sel).(*ast.CallExpr); ok && call.Fun == sel && name == "MakeTable" {
				variable = call // crc32 and crc64 return the same table to all callers
			}
			if c := k.changedBy(variable, true, seen); c != nil {
				p := k.Position(c.at)
				k.add(ruleShared, sel.Pos(), "%s belongs to an imported package, but line %d%s %s",
					source.Text(sel), p.Line, k.elsewhere(p.Filename, sel.Pos()), c.how)
			}
			return true
		})
	}
}

// harmless reports whether this use of a function of sharedBy shares no state between
// nodes.
func (k *checker) harmless(sel *ast.SelectorExpr, name string) bool {
	call, _ := k.up(sel).(*ast.CallExpr)
	if call == nil || call.Fun != sel {
		return false
	}
	switch name {
	case "distlabs/labgob.Register", "encoding/gob.Register", "log.Prefix", "log.SetPrefix", "log/slog.SetLogLoggerLevel":
		return k.isBeforeTest(sel.Sel)
	case "log.Flags":
		return k.isBeforeTest(sel.Sel) || k.setsFlags(call)
	case "log/slog.SetDefault":
		if len(call.Args) != 1 {
			return false
		}
		made, ok := call.Args[0].(*ast.CallExpr)
		if !ok {
			return false
		}
		path, _ := k.Qualified(made.Fun)
		return k.isBeforeTest(sel.Sel) && path == "log/slog" && k.exprState(made) == ""
	case "log.SetOutput":
		if len(call.Args) != 1 {
			return false
		}
		path, to := k.Qualified(call.Args[0])
		return slices.Contains([]string{"io.Discard", "io/ioutil.Discard", "os.Stderr", "os.Stdout"}, path+"."+to)
	}
	return false
}

// setsFlags reports whether the flags of the logger are only read to set them again with
// a change, as in log.SetFlags(log.Flags() | log.Lmicroseconds).
func (k *checker) setsFlags(e ast.Expr) bool {
	for {
		switch p := k.up(e).(type) {
		case *ast.ParenExpr:
			e = p
		case *ast.BinaryExpr:
			e = p
		case *ast.CallExpr:
			path, name := k.Qualified(p.Fun)
			return path == "log" && name == "SetFlags"
		default:
			return false
		}
	}
}

// isBeforeTest reports whether the code at an identifier runs before any node: in init,
// or in the initial value of a package-level variable. This is also assumed for a
// constructor that first of all registers types, because all nodes register the same
// ones.
func (k *checker) isBeforeTest(id *ast.Ident) bool {
	f, isDecl := k.Outermost(id).(*ast.FuncDecl)
	return isDecl && (isInit(f) || beginsWithRegister(f, id)) || k.Outermost(id) == nil
}

// beginsWithRegister reports whether a constructor begins with calls of Register, each
// with a literal, and id belongs to one of them.
func beginsWithRegister(f *ast.FuncDecl, id *ast.Ident) bool {
	constructs := func(prefix string) bool { return strings.HasPrefix(f.Name.Name, prefix) }
	if f.Recv != nil || f.Body == nil || !slices.ContainsFunc([]string{"Make", "New", "Start"}, constructs) {
		return false
	}
	for _, s := range f.Body.List {
		switch registers(s) {
		case id:
			return true
		case nil:
			return false
		}
	}
	return false
}

// registers returns the identifier Register in a statement that registers the type of a
// literal, otherwise nil.
func registers(s ast.Stmt) *ast.Ident {
	if e, ok := s.(*ast.ExprStmt); ok {
		if call, ok := e.X.(*ast.CallExpr); ok && len(call.Args) == 1 {
			sel, ok := call.Fun.(*ast.SelectorExpr)
			if _, literal := call.Args[0].(*ast.CompositeLit); ok && literal && sel.Sel.Name == "Register" {
				return sel.Sel
			}
		}
	}
	return nil
}
