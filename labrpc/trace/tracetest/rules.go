// Package tracetest provides helpers for testing checkers.
package tracetest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"distlabs/labrpc/trace"

	"github.com/stretchr/testify/require"
)

// CheckRules checks that the rules are complete and match the constants in rules.go
// and rules_*.go of the package under test.
func CheckRules(t *testing.T, rules []trace.Rule) {
	t.Helper()
	files, err := filepath.Glob("rules*.go")
	require.NoError(t, err)
	var declared, have []string
	for _, name := range files {
		if !strings.HasSuffix(name, "_test.go") {
			declared = append(declared, rulesIn(t, name)...)
		}
	}
	for _, r := range rules {
		have = append(have, r.Name)
		require.Contains(t, []trace.RuleKind{trace.Safety, trace.Liveness}, r.Kind, r.Name)
		require.Regexp(t, `^[A-Z].*\.$`, r.Statement, r.Name)
		require.NotContains(t, r.Statement, "|", "%s: the text must fit in a handout's table", r.Name)
	}
	require.ElementsMatch(t, declared, have)
}

// rulesIn returns the rules that are declared in a file.
func rulesIn(t *testing.T, name string) (rules []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
	require.NoError(t, err)
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 || len(spec.Names) != 1 {
			return true
		}
		lit, ok := spec.Values[0].(*ast.BasicLit)
		if !ok {
			return true
		}
		rule, err := strconv.Unquote(lit.Value)
		require.NoError(t, err)
		require.Equal(t, spec.Names[0].Name, rule)
		rules = append(rules, rule)
		return true
	})
	return rules
}
