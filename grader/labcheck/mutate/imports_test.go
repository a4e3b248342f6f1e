package mutate

import (
	"go/token"
	"testing"

	"github.com/stretchr/testify/require"
)

// Package net uses cgo if it can, and imports a module of which the standard library has a copy.
func TestImportsAreReadFromSource(t *testing.T) {
	all, err := loadImports(t.Context(), token.NewFileSet(), "../../..", []string{"net", "distlabs/labrpc"})
	require.NoError(t, err)
	for path, name := range map[string]string{"net": "Dial", "distlabs/labrpc": "Env", "sync": "Mutex"} {
		p, err := all.Import(path)
		require.NoError(t, err)
		require.NotNil(t, p.Scope().Lookup(name), path)
	}
	_, err = loadImports(t.Context(), token.NewFileSet(), "../../..", []string{"distlabs/missing"})
	require.ErrorContains(t, err, "distlabs/missing")
}
