package browser

import (
	"net"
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

func TestOnlyRemoteStudentsAreToldToForwardThePort(t *testing.T) {
	const url = "http://127.0.0.1:4711/?key=k"
	server := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 4711}
	for _, name := range []string{"SSH_CONNECTION", "WSL_DISTRO_NAME", "REMOTE_CONTAINERS"} {
		t.Setenv(name, "")
	}
	t.Setenv("DISPLAY", ":0")
	require.Equal(t, "Open this page in a browser:  "+url, Directions(url, server))
	t.Setenv("SSH_CONNECTION", "set")
	require.Contains(t, Directions(url, server), url+"\n")
	require.Contains(t, Directions(url, server), "ssh -N -L 4711:127.0.0.1:4711 ")
}
