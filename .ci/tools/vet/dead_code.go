package main

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"

	"golang.org/x/tools/go/callgraph/rta"
	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/ssa"
	"golang.org/x/tools/go/ssa/ssautil"
)

// ofPrograms matches the packages that exist for the grader and the lab command. The framework and the labs are
// libraries for other people's tests, so only staticcheck looks for unused code there.
var ofPrograms = regexp.MustCompile(`^distlabs/(grader|labrpc/(cmd|tool))`)

// calledElsewhere matches FILE:NAME for the functions whose callers are not part of a program.
var calledElsewhere = regexp.MustCompile(
	`/grader/skip/|/attempt/written\.go:` + // the labs' tests
		`|/grader/own_labs\.go:|:Threshold$` + // an instructor's own lab
		`|:Intercept$`) // the tests that simulate crashes

// deadCode returns the functions that no program calls, even if a test calls them.
func deadCode(all []*packages.Package) (found []finding) {
	programs := slices.DeleteFunc(slices.Clone(all), func(p *packages.Package) bool {
		return p.Name != "main" || p.ForTest != "" || isTestProgram(p) || !ofPrograms.MatchString(p.PkgPath)
	})
	if len(programs) == 0 {
		return nil
	}
	code, mains := ssautil.AllPackages(programs, ssa.InstantiateGenerics)
	code.Build()
	var starts []*ssa.Function
	for _, p := range mains {
		starts = append(starts, p.Func("init"), p.Func("main"))
	}
	isCalled := make(map[token.Pos]bool) // the instances of a generic function have its position
	for _, f := range starts {
		isCalled[f.Pos()] = true
	}
	for f := range rta.Analyze(starts, false).Reachable {
		isCalled[f.Pos()] = true
	}

	for p := range packages.Postorder(programs) {
		if !ofPrograms.MatchString(p.PkgPath) {
			continue
		}
		for _, file := range p.Syntax {
			for _, decl := range file.Decls {
				f, ok := decl.(*ast.FuncDecl)
				if !ok || isCalled[f.Name.Pos()] {
					continue
				}
				if at := p.Fset.Position(f.Name.Pos()); !calledElsewhere.MatchString(at.Filename + ":" + f.Name.Name) {
					text := "no program calls " + f.Name.Name + "; delete it, or move it into the tests that call it"
					found = append(found, finding{at: at, check: "deadcode", text: text})
				}
			}
		}
	}
	return found
}
