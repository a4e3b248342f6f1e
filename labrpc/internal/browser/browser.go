// Package browser works out whether the student's browser is on this computer, and explains how to reach a page if it
// isn't.
package browser

import (
	"fmt"
	"net"
	"os"
	"runtime"
)

// HasDisplay reports whether the student would see a browser that this process starts.
func HasDisplay() bool { return hasDisplay(runtime.GOOS, os.Getenv) }

func hasDisplay(system string, getenv func(string) string) bool {
	if system == "darwin" || system == "windows" {
		return getenv("SSH_CONNECTION") == ""
	}
	// WSL and VS Code's containers often set DISPLAY, but the browser is outside and can't read their files.
	isGuest := getenv("WSL_DISTRO_NAME") != "" || getenv("REMOTE_CONTAINERS") != ""
	return !isGuest && (getenv("DISPLAY") != "" || getenv("WAYLAND_DISPLAY") != "")
}

// Directions tells the student to open the page at url, whose server listens on a loopback address. It also explains
// port forwarding, unless the student is sitting at this computer.
func Directions(url string, server net.Addr) string {
	text := "Open this page in a browser:  " + url
	if HasDisplay() && os.Getenv("SSH_CONNECTION") == "" { // ssh -X provides a display, too
		return text
	}
	_, port, _ := net.SplitHostPort(server.String()) // a TCP address always has a port
	return fmt.Sprintf(`%s
Over SSH or in a container, you need port forwarding. VS Code sets it up when
you click the address. With plain SSH, run this on your own computer first:
    ssh -N -L %s:%s USER@HOST`, text, port, server)
}
