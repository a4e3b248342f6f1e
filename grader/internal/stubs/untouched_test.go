package stubs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUntouched(t *testing.T) {
	const stub = "package p\n\n// Sum adds.\nfunc Sum() int {\n\t// Your code here (1A).\n\treturn 0\n}\n"
	for _, tc := range []struct {
		name, old, new string
		want           bool
	}{
		{"Windows line endings", "\n", "\r\n", true},
		{"a longer doc comment", "// Sum adds.", "// Sum adds\n// two numbers.", true},
		{"another marker", "(1A)", "(1A, 1B)", true},
		{"another result", "return 0", "return 1", false},
		{"a new statement", "\treturn", "\tprintln()\n\treturn", false},
		{"a comment in a new place", "return 0", "return 0 // to do", false},
		{"a syntax error", "}", "", false},
		{"an empty file", stub, "", false},
	} {
		file := strings.ReplaceAll(stub, tc.old, tc.new)
		require.Equal(t, tc.want, Untouched([]byte(file), []byte(stub)), tc.name)
		require.Equal(t, tc.want, Fingerprint([]byte(file)) == Fingerprint([]byte(stub)), tc.name)
	}
}
