// Command vet runs all of our static checks on some packages and their tests.
//
//	vet ./grader/... ./labrpc/...
//
// It reads each system's program from source once, and compiles nothing. On Linux, every package gets the checks of go
// vet and staticcheck, and the programs are searched for dead code. On macOS and Windows, every package is type-checked,
// and go vet's checks run on those that have other files there.
//
// go vet's checks come from our version of golang.org/x/tools, where they appear before they are part of a Go release.
package main

import (
	"errors"
	"fmt"
	"go/token"
	"os"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/analysis/suite/vet"
	"golang.org/x/tools/go/packages"
)

// A finding is a complaint about a place in the code.
type finding struct {
	at    token.Position
	check string
	text  string
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintf(os.Stderr, "FAIL\tvet: %v\n", err)
		os.Exit(1)
	}
}

func run(patterns []string) error {
	onLinux := make(map[string][]string) // each package's files
	var failures []error
	for _, system := range []string{"linux", "darwin", "windows"} {
		found, err := checkSystem(system, patterns, onLinux)
		for _, f := range found {
			fmt.Printf("%v: %s (%s)\n", f.at, f.text, f.check)
		}
		if err == nil && len(found) > 0 {
			err = errors.New("see the findings above")
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("GOOS=%s: %w", system, err))
		}
	}
	return errors.Join(failures...)
}

// checkSystem checks the packages for one system. Linux must come first, because it fills onLinux.
func checkSystem(system string, patterns []string, onLinux map[string][]string) ([]finding, error) {
	if system == "windows" { // the staff use WSL
		patterns = slices.DeleteFunc(slices.Clone(patterns), func(pattern string) bool {
			return strings.HasPrefix(pattern, "./grader") || strings.HasPrefix(pattern, "./solutions")
		})
	}
	all, err := load(system, patterns)
	if err != nil {
		return nil, err
	}
	roots := withTests(all)
	checks := append(slices.Clone(vet.Suite), timeEquality, lostMarks)
	if system != "linux" {
		forgetIndirectImports(all)
		isSame := func(p *packages.Package) bool { return slices.Equal(p.GoFiles, onLinux[p.ID]) }
		return analyse(checks, slices.DeleteFunc(roots, isSame))
	}

	for _, p := range roots {
		onLinux[p.ID] = p.GoFiles
	}
	dead := deadCode(all)
	forgetIndirectImports(all)
	found, err := analyse(append(checks, staticChecks()...), roots)
	return append(withoutIgnored(found, roots), dead...), err
}

// analyse runs some checks on some packages.
func analyse(checks []*analysis.Analyzer, roots []*packages.Package) (found []finding, err error) {
	graph, err := checker.Analyze(checks, roots, nil)
	if err != nil {
		return nil, err
	}
	for _, action := range graph.Roots {
		if action.Err != nil {
			return nil, fmt.Errorf("%v: %w", action, action.Err)
		}
		for _, d := range action.Diagnostics {
			found = append(found, finding{at: action.Package.Fset.Position(d.Pos), check: action.Analyzer.Name, text: d.Message})
		}
		found = append(found, unusedNames(action)...)
	}
	return found, nil
}
