package lint

import (
	"go/ast"
	"slices"
	"strconv"
	"strings"

	"distlabs/labrpc/source"
)

// partly are packages that could leave the simulated network, with the few harmless
// names that ordinary programs use. All other names of these packages are forbidden.
var partly = map[string][]string{
	"io/ioutil":     {"Discard", "NopCloser", "ReadAll"},
	"os":            {"Getenv", "LookupEnv", "Stderr", "Stdout"},
	"reflect":       {"DeepEqual"},
	"runtime":       {"Caller", "FuncForPC", "Gosched"},
	"runtime/debug": {"PrintStack"},
}

// checkPartly reports forbidden names of the packages in partly. Like checkHarness, it
// uses only the name.
func (k *checker) checkPartly(sel *ast.SelectorExpr, path string) {
	names := partly[path]
	if names == nil || mayImport(k.lab, path) {
		return
	}
	switch {
	case !slices.Contains(names, sel.Sel.Name):
		k.add(ruleImport, sel.Pos(), "%s is not allowed, because package %s %s. From this package, you may use only %s",
			source.Text(sel), path, whyRefused(k.lab, path), strings.Join(names, ", "))
	case path == "os" && strings.HasPrefix(sel.Sel.Name, "Std") && !k.isPrintedTo(sel):
		k.add(ruleImport, sel.Pos(), "%s is not allowed here, because lint can't be sure that "+
			"you only write to it. Use it directly: fmt.Fprintf(%[1]s, …), %[1]s.WriteString(…), or as the first argument "+
			"of log.New, a logger's SetOutput, slog.NewTextHandler or tabwriter.NewWriter",
			source.Text(sel))
	case path == "os" && strings.HasSuffix(strings.ToLower(sel.Sel.Name), "env") && !k.readsSetting(sel):
		k.add(ruleImport, sel.Pos(), "%s may only read your own environment variables, "+
			"and the name must be a string literal, as in os.Getenv(\"VERBOSE\")", source.Text(sel))
	}
}

// printers are the functions that only write to their first argument.
var printers = []string{
	"bufio.NewWriter", "bufio.NewWriterSize", "encoding/json.NewEncoder", "fmt.Fprint", "fmt.Fprintf", "fmt.Fprintln",
	"io.WriteString", "log.New", "log.SetOutput", "log/slog.NewJSONHandler", "log/slog.NewTextHandler",
	"text/tabwriter.NewWriter",
}

// isPrintedTo reports whether a file is only written to: with one of its methods, or as the first argument of one of
// the printers or of a logger's SetOutput.
func (k *checker) isPrintedTo(file *ast.SelectorExpr) bool {
	if method, ok := k.up(file).(*ast.SelectorExpr); ok {
		return method.Sel.Name == "Write" || method.Sel.Name == "WriteString"
	}
	call, ok := k.up(file).(*ast.CallExpr)
	if !ok || len(call.Args) == 0 || call.Args[0] != file {
		return false
	}
	path, name := k.Qualified(call.Fun)
	return slices.Contains(printers, path+"."+name) || k.setsLoggerOutput(call)
}

// setsLoggerOutput reports whether a call is to a log.Logger's SetOutput.
func (k *checker) setsLoggerOutput(call *ast.CallExpr) bool {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || method.Sel.Name != "SetOutput" {
		return false
	}
	receiver, _ := behind(k.Info.TypeOf(method.X))
	name, _ := plainName(receiver)
	return name == "log.Logger"
}

// readsSetting reports whether a function of package os is called with a literal name.
// Names that begin with GO are variables of the Go runtime. They are forbidden because
// they show how the grader runs a test.
func (k *checker) readsSetting(sel *ast.SelectorExpr) bool {
	call, ok := k.up(sel).(*ast.CallExpr)
	if !ok || call.Fun != sel || len(call.Args) != 1 {
		return false
	}
	lit, ok := call.Args[0].(*ast.BasicLit)
	if !ok {
		return false
	}
	name, err := strconv.Unquote(lit.Value)
	return err == nil && !strings.HasPrefix(strings.ToUpper(name), "GO")
}
