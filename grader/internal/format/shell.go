// Package shell formats the arguments of suggested commands, so that they also work if they start with a dash.
package format

import "strings"

// ShellFlag returns a flag, such as "-student", with its value.
func ShellFlag(name, value string) string {
	if strings.HasPrefix(value, "-") {
		return name + "=" + Quote(value)
	}
	return name + " " + Quote(value)
}

// ShellPath returns the argument for a file or folder.
func ShellPath(path string) string {
	if strings.HasPrefix(path, "-") {
		path = "./" + path
	}
	return Quote(path)
}
