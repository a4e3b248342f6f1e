package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHasDisplay(t *testing.T) {
	for setup, want := range map[string]bool{ // the system, and the variables that are set
		"linux":                           false,
		"linux DISPLAY":                   true,
		"linux WAYLAND_DISPLAY":           true,
		"linux DISPLAY SSH_CONNECTION":    true,
		"linux DISPLAY WSL_DISTRO_NAME":   false,
		"linux DISPLAY REMOTE_CONTAINERS": false,
		"darwin":                          true,
		"darwin SSH_CONNECTION":           false,
		"windows":                         true,
	} {
		words := strings.Fields(setup)
		getenv := func(name string) string {
			if slices.Contains(words, name) {
				return "set"
			}
			return ""
		}
		require.Equal(t, want, hasDisplay(words[0], getenv), setup)
	}
}
