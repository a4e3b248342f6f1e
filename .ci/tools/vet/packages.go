package main

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// translatedC matches the files of SQLite and its C library. They are larger than the course, and we only need their
// declarations.
var translatedC = regexp.MustCompile(`/modernc\.org/(libc@|sqlite@[^/]*/lib/)`)

// load type-checks some packages for a system, with their tests and everything that they import.
func load(system string, patterns []string) ([]*packages.Package, error) {
	all, err := packages.Load(&packages.Config{
		Mode:       packages.LoadAllSyntax | packages.NeedModule | packages.NeedForTest,
		Tests:      true,
		Env:        append(os.Environ(), "GOOS="+system, "CGO_ENABLED=0"),
		BuildFlags: []string{"-buildvcs=false", "-tags=servers"},
		ParseFile:  parse,
	}, patterns...)
	if err != nil {
		return nil, err
	}
	for p := range packages.Postorder(all) {
		if slices.ContainsFunc(p.GoFiles, translatedC.MatchString) {
			p.Errors, p.TypeErrors = nil, nil // imports are unused without the functions' bodies
		}
		p.IllTyped = false // any remaining error is reported below
	}
	if packages.PrintErrors(all) > 0 {
		return nil, errors.New("the code doesn't compile")
	}
	return all, nil
}

// parse parses a file, and drops the bodies of functions that were translated from C.
func parse(fset *token.FileSet, name string, text []byte) (*ast.File, error) {
	file, err := parser.ParseFile(fset, name, text, parser.ParseComments)
	if err == nil && translatedC.MatchString(name) {
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				f.Body = nil
			}
		}
	}
	return file, err
}

// withTests returns each package once, in the version that includes its test files.
func withTests(all []*packages.Package) []*packages.Package {
	hasTests := make(map[string]bool)
	for _, p := range all {
		hasTests[p.PkgPath] = hasTests[p.PkgPath] || p.ForTest != ""
	}
	return slices.DeleteFunc(slices.Clone(all), func(p *packages.Package) bool {
		return isTestProgram(p) || p.ForTest == "" && hasTests[p.PkgPath]
	})
}

// isTestProgram reports whether the go command has generated a package to run tests.
func isTestProgram(p *packages.Package) bool { return strings.HasSuffix(p.ID, ".test") }

// forgetIndirectImports drops the libraries that only other libraries import. The checks would otherwise analyse all of
// their code, although a finding can only depend on facts about what we import ourselves.
func forgetIndirectImports(all []*packages.Package) {
	isLibrary := func(p *packages.Package) bool { return p.Module != nil && !p.Module.Main }
	for _, p := range slices.Collect(packages.Postorder(all)) {
		if isLibrary(p) {
			maps.DeleteFunc(p.Imports, func(_ string, imported *packages.Package) bool { return isLibrary(imported) })
		}
	}
}
