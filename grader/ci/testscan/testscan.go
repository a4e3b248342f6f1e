// Package testscan finds out from the source which tests depend on the flags -short and -all.
//
//	tests, err := testscan.Folder("grader/cli")
//
// It follows the names that a test uses, also into the course's packages whose names end in "test". It doesn't know types, so a
// method stands for all of its package's methods with that name. The result may therefore include a test that ignores
// the flag.
package testscan

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// A Test is a test function.
type Test struct {
	Name    string
	Short   bool // it does less with -short
	All     bool // it does less without -all
	Scripts bool // it runs scripts, which may depend on -short themselves
	Omitted bool // a build constraint keeps it out of make test
}

// Folder returns the tests in a folder. The working directory must be the top of the course.
func Folder(dir string) ([]Test, error) {
	own, err := read(dir, true)
	if err != nil {
		return nil, err
	}
	var tests []Test
	for name, decls := range own {
		if _, isFunction := decls[0].node.(*ast.FuncDecl); !isFunction || !strings.HasPrefix(name, "Test") || name == "TestMain" {
			continue
		}
		used := make(map[string]bool)
		if err := own.follow(dir, name, used); err != nil {
			return nil, err
		}
		tests = append(tests, Test{
			Name:    name,
			Short:   used["testing.Short"],
			All:     used["grader/runner/runnertest.All"],
			Scripts: used["github.com/rogpeppe/go-internal/testscript.Run"],
			Omitted: isOmitted(decls[0].file),
		})
	}
	slices.SortFunc(tests, func(a, b Test) int { return strings.Compare(a.Name, b.Name) })
	return tests, nil
}

// A scope holds a package's functions, methods and variables by name.
type scope map[string][]declaration

type declaration struct {
	node ast.Node
	file *ast.File
}

// read parses a package's test files, or its other files.
func read(dir string, testFiles bool) (scope, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	s := make(scope)
	for _, entry := range entries {
		if path.Ext(entry.Name()) != ".go" || strings.HasSuffix(entry.Name(), "_test.go") != testFiles {
			continue
		}
		const mode = parser.ParseComments | parser.SkipObjectResolution
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, entry.Name()), nil, mode)
		if err != nil {
			return nil, err
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				s[n.Name.Name] = append(s[n.Name.Name], declaration{n, file})
				return false
			case *ast.ValueSpec:
				for _, name := range n.Names {
					s[name.Name] = append(s[name.Name], declaration{n, file})
				}
			}
			return true
		})
	}
	return s, nil
}

// helpers holds the packages that [scope.follow] has read.
var helpers = make(map[string]scope)

// follow adds a name of the package in dir to used, and everything that the name's declarations use.
func (s scope) follow(dir, name string, used map[string]bool) (err error) {
	if used[dir+"."+name] {
		return nil
	}
	used[dir+"."+name] = true
	for _, decl := range s[name] {
		ast.Inspect(decl.node, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.SelectorExpr:
				if pkg := imported(decl.file, n.X); pkg != "" && err == nil {
					err = followImport(pkg, n.Sel.Name, used)
					return false
				}
			case *ast.Ident:
				if err == nil {
					err = s.follow(dir, n.Name, used)
				}
			}
			return true
		})
	}
	return err
}

func followImport(pkg, name string, used map[string]bool) (err error) {
	dir, isOurs := strings.CutPrefix(pkg, "distlabs/")
	if !isOurs || !strings.HasSuffix(dir, "test") {
		used[pkg+"."+name] = true
		return nil
	}
	if helpers[dir] == nil {
		if helpers[dir], err = read(dir, false); err != nil {
			return err
		}
	}
	return helpers[dir].follow(dir, name, used)
}

// imported returns the path of the package that an expression names, or "".
func imported(file *ast.File, x ast.Expr) string {
	id, _ := x.(*ast.Ident)
	for _, spec := range file.Imports {
		pkg, _ := strconv.Unquote(spec.Path.Value)
		name := path.Base(pkg)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if id != nil && id.Name == name {
			return pkg
		}
	}
	return ""
}

// isOmitted reports whether a file's build constraint names one of the tags that .ci/test sets.
func isOmitted(file *ast.File) bool {
	if len(file.Comments) == 0 {
		return false
	}
	constraint, ok := strings.CutPrefix(file.Comments[0].List[0].Text, "//go:build ")
	return ok && (strings.Contains(constraint, "!maketest") || strings.Contains(constraint, "!grader"))
}
