package handouts

import (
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
