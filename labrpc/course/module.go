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

// OwnModule returns advice if the go command's output shows that another go.mod hides a package of the course at root.
// Otherwise it returns "". The command "go mod init", which tutorials recommend, creates such a file.
func OwnModule(root, output string) string {
	for _, m := range unfound.FindAllStringSubmatch(output, -1) {
		for dir := path.Clean(m[1]); dir != "."; dir = path.Dir(dir) {
			if _, err := os.Stat(filepath.Join(root, filepath.FromSlash(dir), "go.mod")); err == nil {
				return fmt.Sprintf("Delete the file %s/go.mod. It makes Go treat this folder as separate from the "+
					"course, whose go.mod is in %s.", dir, root)
			}
		}
	}
	return ""
}
