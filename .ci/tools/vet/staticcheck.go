package main

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/packages"
	"honnef.co/go/tools/analysis/lint"
	"honnef.co/go/tools/simple"
	"honnef.co/go/tools/staticcheck"
	"honnef.co/go/tools/stylecheck"
	"honnef.co/go/tools/unused"
)

// staticChecks returns the checks that the command staticcheck runs by default.
func staticChecks() (checks []*analysis.Analyzer) {
	for _, a := range slices.Concat(simple.Analyzers, staticcheck.Analyzers, stylecheck.Analyzers) {
		if !a.Doc.NonDefault {
			checks = append(checks, a.Analyzer)
		}
	}
	return append(checks, unused.Analyzer.Analyzer)
}

// unusedNames returns the findings of the check U1000, which has a result instead of diagnostics.
func unusedNames(action *checker.Action) (found []finding) {
	result, _ := action.Result.(unused.Result)
	isUsed := make(map[unused.Object]bool) // an instance of a generic type may use the field
	for _, object := range result.Used {
		isUsed[unused.Object{Name: object.Name, Position: object.Position}] = true
	}
	for _, object := range result.Unused {
		if !isUsed[unused.Object{Name: object.Name, Position: object.Position}] {
			text := fmt.Sprintf("%s %s is unused", object.Kind, object.Name)
			found = append(found, finding{at: object.Position, check: action.Analyzer.Name, text: text})
		}
	}
	return found
}

// withoutIgnored removes the findings that a comment such as //lint:ignore SA1019 excuses. A comment that excuses
// nothing becomes a finding.
func withoutIgnored(found []finding, roots []*packages.Package) []finding {
	for _, p := range roots {
		for _, d := range lint.ParseDirectives(p.Syntax, p.Fset) {
			if len(d.Arguments) > 0 && d.Arguments[0] == unused.Analyzer.Analyzer.Name {
				continue // this check reads the comments itself
			}
			at, before := p.Fset.Position(d.Node.Pos()), len(found)
			found = slices.DeleteFunc(found, func(f finding) bool {
				isCovered := f.at.Filename == at.Filename && (d.Command == "file-ignore" || f.at.Line == at.Line)
				return isCovered && len(d.Arguments) > 1 && slices.Contains(strings.Split(d.Arguments[0], ","), f.check)
			})
			if len(found) == before {
				found = append(found, finding{at: at, check: "staticcheck", text: "the comment //lint:ignore excuses nothing"})
			}
		}
	}
	return found
}
