package terminal

import (
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

// Quote returns an argument as one word of a command.
func Quote(arg string) string { return quoteFor(runtime.GOOS, arg) }

// QuotePath is like [Quote] for a path. It uses slashes even on Windows, because Git Bash removes backslashes.
func QuotePath(path string) string { return Quote(filepath.ToSlash(path)) }

// beforeQuote matches backslashes that a program on Windows would read as half as many.
var beforeQuote = regexp.MustCompile(`(\\*)("|$)`)

// quoteFor quotes for the shells of a system. Those of Windows have only double quotes in common.
func quoteFor(system, arg string) string {
	if system == "windows" {
		if arg != "" && !strings.ContainsAny(arg, " \t\n'\"$`|&;,<>()[]{}@#^%*?!") {
			return arg
		}
		arg = beforeQuote.ReplaceAllString(arg, "$1$1$2")
		return `"` + strings.ReplaceAll(arg, `"`, `\"`) + `"`
	}
	if arg != "" && !strings.ContainsAny(arg, " \t\n'\"\\$`|&;<>()[]{}*?!#~") {
		return arg
	}
	return "'" + strings.ReplaceAll(arg, "'", `'\''`) + "'"
}
