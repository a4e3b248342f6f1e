package computer

import (
	"slices"
	"strings"
)

// compilerCrash separates the position from the reason in the compiler's message about its own crash.
const compilerCrash = ": internal compiler error: "

// isToolCrash reports whether the compiler or the linker crashed.
func isToolCrash(output string) bool {
	return containsAny(output, compilerCrash, "\tcmd/compile/", "\tcmd/link/")
}

// crashAdvice explains a crash of the compiler or the linker. The cause is either a partly damaged package in the build
// cache, or a bug in Go that some code triggers. The likelier cause comes first.
func crashAdvice(folder, output string) string {
	const rewrite = "in another way, for example with explicit type arguments or in smaller steps"
	for line := range strings.Lines(output) {
		position, reason, isCrash := strings.Cut(line, compilerCrash)
		isAboutCache := containsAny(reason, "decoding error", "export data", "EOF", "desync")
		if isCrash && !isAboutCache && showsLabFile(position, folder) {
			return "Go's compiler crashed at " + strings.TrimSpace(position) + ". This is probably a bug in Go, and " +
				"your code may well be valid. To avoid the crash, rewrite that line " + rewrite + ". If the crash " +
				"remains even without the line, run go clean -cache."
		}
	}
	return "Go crashed while building " + folder + ". A damaged build cache can cause this, so run go clean -cache " +
		"and try again. If Go still crashes, your code has triggered a bug in Go. To avoid it, rewrite your latest " +
		"change " + rewrite + "."
}

func containsAny(text string, pieces ...string) bool {
	return slices.ContainsFunc(pieces, func(piece string) bool { return strings.Contains(text, piece) })
}
