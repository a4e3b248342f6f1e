package record

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Only the lines that differ are shown. Line ends do not count.
func TestChanges(t *testing.T) {
	for _, tc := range []struct {
		own, corrected string
		want           []string
	}{
		{"a\r\nb\r\n", "a\nb\n", nil},
		{"a\nb\nc\nd\n", "a\nB\nc\n\te\nd\n", []string{"- x.go:2: b", "+ x.go:2: B", "+ x.go:4:     e"}},
		{"a\nb\nc\n", "b\n", []string{"- x.go:1: a", "- x.go:3: c"}},
		{strings.Repeat("a\n", 5000), strings.Repeat("b\n", 5000), []string{"x.go differs in many lines"}},
	} {
		require.Equal(t, tc.want, DescribeChanges("x.go", []byte(tc.own), []byte(tc.corrected)))
	}
	require.Len(t, DescribeChanges("x.go", nil, []byte(strings.Repeat("a\n", 100))), 41)
}
