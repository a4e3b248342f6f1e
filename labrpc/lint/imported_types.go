package lint

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// Lint does not read imported packages. This file lists which of their types and functions may
// occur in the initial value of a package-level variable.

// plainTypes are types of other packages that have no state, in addition to the types that isOurs accepts. The values
// are the beginnings of the names of the methods that do not change the receiver. A nil value means that no method
// changes it.
var plainTypes = map[string][]string{
	"time.Duration": nil, "time.Month": nil, "time.Weekday": nil,
	"encoding/binary.ByteOrder": nil, "reflect.Type": nil, "reflect.Kind": nil, "encoding/json.Number": nil,
	"time.Time": {
		"Add", "After", "Append", "Before", "Clock", "Compare", "Date", "Day", "Equal", "Format", "GoString",
		"GobEncode", "Hour", "ISOWeek", "In", "Is", "Local", "Location", "Marshal", "Minute", "Month",
		"Nanosecond", "Round", "Second", "String", "Sub", "Truncate", "UTC", "Unix", "Weekday", "Year", "Zone",
	},
	"regexp.Regexp": {
		"Append", "Expand", "Find", "LiteralPrefix", "Marshal", "Match", "NumSubexp", "Replace", "Split",
		"String", "Subexp",
	},
	"strings.Replacer": {"Replace", "WriteString"},
	"log.Logger":       {"Fatal", "Output", "Panic", "Print"},
	"log/slog.Logger":  {"Debug", "Enabled", "Error", "Info", "Log", "Warn", "With"},
	"log/slog.Level":   {"Append", "Level", "Marshal", "String"},
	"net/netip.Addr": {
		"Append", "As", "BitLen", "Compare", "Is", "Less", "Marshal", "Next", "Prefix", "Prev", "String",
		"Unmap", "WithZone", "Zone",
	},
}

// isOurs reports whether a name of this module is a type without state, or a function
// that returns plain data. These are the names in the api packages of the labs, and a
// few in labrpc.
func isOurs(path, name string) bool {
	if path == "distlabs/labrpc" {
		plain := []string{"NodeID", "Link", "Disk", "Delay", "Fixed", "Uniform", "Normal", "Exponential"}
		return slices.Contains(plain, name)
	}
	return strings.HasPrefix(path, "distlabs/") && strings.HasSuffix(path, "api")
}

// plainName returns the name of a type in plainTypes, and whether it is there.
func plainName(t types.Type) (name string, ok bool) {
	n, ok := types.Unalias(t).(*types.Named)
	if !ok || n.Obj().Pkg() == nil {
		return "", false
	}
	name = n.Obj().Pkg().Path() + "." + n.Obj().Name()
	_, ok = plainTypes[name]
	return name, ok
}

// behind returns the type to which a pointer points, or the type itself if it is not a
// pointer.
func behind(t types.Type) (to types.Type, isPointer bool) {
	if p, ok := types.Unalias(t).(*types.Pointer); ok {
		return p.Elem(), true
	}
	return t, false
}

// isPlainPointer reports whether a type is a pointer to a regexp.Regexp, a
// strings.Replacer or a logger. These change only through methods that plainTypes
// does not list.
func isPlainPointer(t *types.Pointer) bool {
	name, _ := plainName(t.Elem())
	return slices.Contains([]string{"regexp.Regexp", "strings.Replacer", "log.Logger", "log/slog.Logger"}, name)
}

// purePackages are the packages with functions whose results have no state. This does not apply to names that begin
// with New or Make.
var purePackages = []string{
	"bytes", "cmp", "crypto/md5", "crypto/sha1", "crypto/sha256", "crypto/sha512", "encoding/base64",
	"encoding/binary", "encoding/hex", "encoding/json", "errors", "fmt", "hash/adler32", "hash/crc32", "hash/crc64",
	"log/slog", "maps", "math", "math/bits", "math/cmplx", "net/netip", "path", "reflect", "regexp", "slices", "sort",
	"strconv", "strings", "time", "unicode", "unicode/utf16", "unicode/utf8",
}

// isPure reports whether the result of a function of another package, or of a conversion
// to one of its types, has no state.
func isPure(path, name string) bool {
	switch path + "." + name {
	case "errors.New", "strings.NewReplacer", "encoding/base64.NewEncoding", "log.Flags":
		return true
	case "log.New", "log/slog.New", "log/slog.NewJSONHandler", "log/slog.NewLogLogger", "log/slog.NewTextHandler":
		return true // nodes cannot read what they print
	case "hash/crc32.MakeTable", "hash/crc64.MakeTable":
		return true // checkShared follows the table
	case "os.Getenv", "os.LookupEnv":
		return true // see restricted_packages.go for their allowed uses
	case "context.Background", "context.TODO":
		return true // other contexts have state
	case "encoding/hex.Dumper", "sort.Reverse":
		return false
	}
	if strings.HasPrefix(name, "New") || strings.HasPrefix(name, "Make") {
		return false
	}
	return slices.Contains(purePackages, path) || isOurs(path, name)
}

// keepers are functions without state whose result may refer to their arguments.
var keepers = []string{
	"cmp.Or", "errors.AsType", "errors.Join", "errors.Unwrap", "fmt.Errorf", "log.New", "slices.Insert",
	"slices.Replace", "log/slog.Any", "log/slog.AnyValue", "log/slog.Group", "log/slog.New", "log/slog.NewJSONHandler",
	"log/slog.NewLogLogger", "log/slog.NewTextHandler", "log/slog.With",
}

// handlerOptions returns the literal in an argument &slog.HandlerOptions{…} of a function of
// package slog, or else the argument. These functions copy the options.
func (k *checker) handlerOptions(call *ast.CallExpr, arg ast.Expr) ast.Expr {
	address, ok := arg.(*ast.UnaryExpr)
	if callee, _ := k.Qualified(call.Fun); !ok || callee != "log/slog" {
		return arg
	}
	if lit, ok := address.X.(*ast.CompositeLit); ok && lit.Type != nil {
		if path, name := k.Qualified(lit.Type); path == "log/slog" && name == "HandlerOptions" {
			return lit
		}
	}
	return arg
}

// changedByStranger checks e.M(…), where M is a method of another package.
func (k *checker) changedByStranger(sel *ast.SelectorExpr, e ast.Expr, shared bool) *change {
	t, isPointer := behind(k.Info.TypeOf(e))
	if _, ok := t.(*types.TypeParam); ok {
		return &change{sel.Pos(), "calls its method " + sel.Sel.Name + ", which may change it"}
	}
	name, _ := plainName(t)
	reads := plainTypes[name]
	onlyReads := reads == nil ||
		slices.ContainsFunc(reads, func(prefix string) bool { return strings.HasPrefix(sel.Sel.Name, prefix) })
	if onlyReads || !shared && !isPointer {
		return nil
	}
	return &change{sel.Pos(), "calls its method " + sel.Sel.Name + ", which changes it"}
}
