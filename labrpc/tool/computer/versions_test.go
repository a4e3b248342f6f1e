package computer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestIsTested(t *testing.T) {
	for version, tested := range map[string]bool{
		"go1.26.8":                        false,
		"go1.27.0":                        true,
		"go1.27.14":                       true,
		"go1.27.5 (Red Hat 1.27.5-1.el9)": true,
		"go1.27.1-X:simd":                 false,
		"go1.27rc1":                       false,
		"go1.270.1":                       false,
		"go1.99.0":                        false,
		"devel go1.27-3901409b5d":         false,
		"":                                false,
	} {
		require.Equal(t, tested, IsTested(version), version)
	}
}

// The environment overrides go env -w.
func TestHowToSwitch(t *testing.T) {
	t.Setenv("GOTOOLCHAIN", "local")
	require.Contains(t, HowToSwitch(), "unset")
	t.Setenv("GOTOOLCHAIN", "")
	require.NotContains(t, HowToSwitch(), "unset")
}
