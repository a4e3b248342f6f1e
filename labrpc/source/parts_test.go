package source

import (
	"slices"
	"testing"
)

func TestMarkedParts(t *testing.T) {
	const mark = "Your code here"
	for text, want := range map[string][]string{
		"// " + mark + " (4A).": {"4A"},
		"\t// " + mark + " (4C, 4B).\r\n\t// " + mark + " (4A,4B).\r\n": {"4A", "4B", "4C"},
		"//" + mark + " (4A) TODO (soon)":                               {"4A"},
		"// Search for " + mark + " (4A).":                              nil,
		"// " + mark + ".":                                              nil,
	} {
		if got := MarkedParts(text); !slices.Equal(got, want) {
			t.Errorf("MarkedParts(%q) = %v, want %v", text, got, want)
		}
	}
}
