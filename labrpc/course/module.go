package course

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
)

// unfound matches what the go command prints about a package of the course that it does not find.
var unfound = regexp.MustCompile(`(?:does not contain package|: package) distlabs/(\S+)`)

// OwnModule returns what to do if the output of the go command shows that it does not find a
// package in the course at root because of another go.mod, and otherwise "". The command "go mod
// init", which tutorials recommend, creates one.
func OwnModule(root, output string) string {
	for _, m := range unfound.FindAllStringSubmatch(output, -1) {
		for dir := path.Clean(m[1]); dir != "."; dir = path.Dir(dir) {
			if _, err := os.Stat(filepath.Join(root, filepath.FromSlash(dir), "go.mod")); err == nil {
				return fmt.Sprintf("Delete the file %s/go.mod. "+
					"Because of it, this folder does not belong to the course, whose go.mod is in %s.", dir, root)
			}
		}
	}
	return ""
}
