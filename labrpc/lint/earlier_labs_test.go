package lint

import (
	"go/ast"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
)

func TestStubNamesMatchTheStubs(t *testing.T) {
	for owner, listed := range stubNames {
		lab, typeName, _ := strings.Cut(strings.TrimPrefix(owner, "distlabs/"), ".")
		stubs, err := source.Read("../../"+lab, nil)
		require.NoError(t, err)
		var declared []string
		for _, name := range stubs.Types.Scope().Names() {
			if typeName == "" && ast.IsExported(name) {
				declared = append(declared, name)
			}
		}
		for _, fn := range stubs.Functions() {
			if strings.HasPrefix(source.FuncName(fn), typeName+".") && fn.Name.IsExported() {
				declared = append(declared, fn.Name.Name)
			}
		}
		require.ElementsMatch(t, declared, listed, owner)
	}
}
