package format

import "strings"

// ShellFlag returns a flag, such as "-student", with its value, for a suggested command. It also works if the value
// starts with a dash.
func ShellFlag(name, value string) string {
	if strings.HasPrefix(value, "-") {
		return name + "=" + Quote(value)
	}
	return name + " " + Quote(value)
}

// ShellPath returns the argument for a file or folder, even if its name starts with a dash.
func ShellPath(path string) string {
	if strings.HasPrefix(path, "-") {
		path = "./" + path
	}
	return Quote(path)
}
