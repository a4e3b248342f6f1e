package handouts

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A figure's colours follow the system's theme, but an editor's preview has the editor's theme.
func TestFiguresHaveABackground(t *testing.T) {
	editorialOnly(t)
	figures := texts(t, "figures/*.svg")
	require.NotEmpty(t, figures)
	for name, text := range figures {
		for _, theme := range strings.SplitN(text, "prefers-color-scheme", 2) {
			require.Regexp(t, `svg \{[^}]*background:`, theme, name)
		}
	}
}

// In charts and diagrams of runs, the classes k0, k1 and so on stand for the entries of the legend.
func TestLinesDifferInMoreThanColour(t *testing.T) {
	editorialOnly(t)
	use := regexp.MustCompile(`class="(k\d)"`)
	rule := regexp.MustCompile(`\.(k\d) \{ stroke-dasharray: ([^;]+);`)
	for name, text := range texts(t, "figures/*.svg") {
		if strings.HasSuffix(name, "lab2-ring-list.svg") {
			continue // it has no legend: each kind of message has its own ring, with a heading
		}
		dashes := make(map[string]string) // by class; empty for a solid line
		for _, m := range rule.FindAllStringSubmatch(text, -1) {
			dashes[m[1]] = m[2]
		}
		classes, patterns := make(map[string]bool), make(map[string]bool)
		for _, m := range use.FindAllStringSubmatch(text, -1) {
			classes[m[1]] = true
			patterns[dashes[m[1]]] = true
		}
		require.Len(t, patterns, len(classes), name)
	}
}
