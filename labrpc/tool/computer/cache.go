package computer

import (
	"os"
	"slices"
	"strings"
)

// damagedCache is the only fault that Go can report at a position in the code, namely at an import.
var damagedCache = kind{advice: "Go's build cache is damaged. Run go clean -cache and try again."}

// showsDamagedCache reports whether a line of a build's output is about an unreadable file in Go's cache. The cache
// holds compiled packages, and an index of each package's source files.
func showsDamagedCache(line string) bool {
	message := strings.TrimSpace(line)
	if _, afterFile, hasPosition := strings.Cut(message, ".go:"); hasPosition {
		_, message, _ = strings.Cut(afterFile, " ")
	} else if importPath, rest, _ := strings.Cut(message, ": "); strings.Contains(importPath, "/") {
		message = rest
	}
	return message == "corrupt index" || isDamagedImport(message) || isWronglyMissing(message)
}

// isDamagedImport reports whether a compiler error says that the compiled form of an imported package is invalid.
func isDamagedImport(message string) bool {
	rest, isImport := strings.CutPrefix(message, "could not import ")
	_, reason, _ := strings.Cut(rest, " (")
	reasons := []string{
		"can't find export data", "not the start of an archive file", "not a package file", "not a go object file",
		"expected $$ marker", "unexpected export format", "unknown export", "EOF", "unexpected EOF",
	}
	return isImport && slices.ContainsFunc(reasons, func(r string) bool { return strings.HasPrefix(reason, r) })
}

// isWronglyMissing reports whether an error says that a standard package doesn't exist, although the folder that
// it names has Go files. Go says this when it can't read the package's index.
func isWronglyMissing(message string) bool {
	rest, isAboutPackage := strings.CutPrefix(message, "package ")
	importPath, folder, isMissing := strings.Cut(rest, " is not in std (")
	isMisspelt := importPath != strings.ToLower(importPath) // macOS and Windows would still find the folder
	if !isAboutPackage || !isMissing || isMisspelt {
		return false
	}
	files, _ := os.ReadDir(strings.TrimSuffix(folder, ")")) // if there is no such folder, Go is right
	return slices.ContainsFunc(files, func(file os.DirEntry) bool { return strings.HasSuffix(file.Name(), ".go") })
}
