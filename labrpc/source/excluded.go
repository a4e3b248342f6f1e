package source

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io"
	"path"
	"slices"
	"strings"
)

// Excluded returns why the grader does not compile a .go file of a student, or "" if it does. Go
// compiles raft_windows.go only on Windows, for example, and no file with "//go:build ignore".
func Excluded(name string, text []byte) string {
	switch base := path.Base(name); {
	case strings.HasSuffix(base, "_test.go"):
		return "the grader uses its own tests"
	case isIgnored(base):
		return "go ignores files whose names begin with " + base[:1]
	case matches(build.Default, base, text):
		return ""
	case !matches(build.Default, base, nil):
		return fmt.Sprintf("its name limits it to %s", SystemOf(base))
	}
	return "its build constraint excludes it from the build"
}

// matches reports whether go compiles a file on a system. A nil text has no build constraint.
func matches(system build.Context, base string, text []byte) bool {
	if text == nil {
		text = []byte("package x\n")
	}
	system.OpenFile = func(string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(text)), nil }
	match, err := system.MatchFile("", base)
	return match || err != nil // the compiler reports the error
}

// SystemOf returns the operating system or architecture to which a file's name limits it, such as "windows", or "" if
// go compiles the file everywhere.
func SystemOf(base string) string {
	nowhere := build.Default
	nowhere.GOOS, nowhere.GOARCH = "none", "none"
	if matches(nowhere, base, nil) {
		return ""
	}
	name, _, _ := strings.Cut(base, ".")
	return name[strings.LastIndexByte(name, '_')+1:]
}

// Declared returns the names that a file declares at its top level, as far as it can be parsed. The name of a method
// begins with its type: "Raft.Start".
func Declared(text []byte) (names []string) {
	file, _ := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if file == nil {
		return nil
	}
	for _, decl := range file.Decls {
		switch d := decl.(type) {
		case *ast.FuncDecl:
			names = append(names, FuncName(d))
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				switch s := spec.(type) {
				case *ast.TypeSpec:
					names = append(names, s.Name.Name)
				case *ast.ValueSpec:
					for _, name := range s.Names {
						names = append(names, name.Name)
					}
				}
			}
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "_" || name == "init" })
}

// PackageName returns the name in the package clause of a file, or "" if it has none.
func PackageName(text []byte) string {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.PackageClauseOnly)
	if err != nil {
		return ""
	}
	return file.Name.Name
}
