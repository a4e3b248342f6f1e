package course

import (
	"os"
	"path/filepath"
	"regexp"
)

// toolLine matches the command lab in go.mod, after "tool" or in a block of tools.
var toolLine = regexp.MustCompile(`(?m)^\s*(?:tool\s+)?distlabs/labrpc/cmd/lab\s*(?://.*)?$`)

// Command returns the command that starts the program lab in the course around a folder. This is "go tool lab", unless
// the course's go.mod lacks the line for it, as in a copy of an earlier release.
func Command(dir string) string {
	const short, long = "go tool lab", "go run ./labrpc/cmd/lab"
	dir, err := filepath.Abs(dir)
	if err != nil {
		return long
	}
	for {
		text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		switch {
		case err == nil && toolLine.Match(text):
			return short
		case err == nil, dir == filepath.Dir(dir):
			return long
		}
		dir = filepath.Dir(dir)
	}
}
