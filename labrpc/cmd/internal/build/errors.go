package build

import (
	"path/filepath"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// cleanBuildOutput removes the go command's headings, and changes each path of an overlay back to the file that it
// replaces. If the folder of a lab is a module of its own, this is the only error.
func cleanBuildOutput(out string, l lab.Lab, overlay string) string {
	if advice := course.OwnModule(l.Root, out); advice != "" {
		return advice
	}
	replaced, _ := source.ReadOverlay(overlay, l.Root) // go has reported an error
	out = strings.ReplaceAll(out, "distlabs/labrpc/fmt", "fmt")
	var pairs []string
	for to, from := range replaced {
		if from == "" || strings.HasSuffix(from, "_test.go") { // the path of a test stays
			continue
		}
		for _, p := range spellings(l, from) {
			pairs = append(pairs, p+":", l.Rel(to)+":")
		}
	}
	out = strings.NewReplacer(pairs...).Replace(out)
	var lines []string
	for line := range strings.SplitSeq(strings.TrimSpace(out), "\n") {
		if strings.HasPrefix(line, "# ") {
			continue
		}
		lines = append(lines, strings.TrimPrefix(line, "./"))
	}
	return strings.Join(lines, "\n")
}

// spellings returns the ways in which the go command may print an absolute path: as it is or relative to the course,
// and with slashes or Windows' backslashes.
func spellings(l lab.Lab, path string) (all []string) {
	forms := []string{path}
	if rel, err := filepath.Rel(l.Root, path); err == nil {
		forms = append(forms, "./"+rel, rel)
	}
	for _, form := range forms {
		form = filepath.ToSlash(form)
		all = append(all, form, strings.ReplaceAll(form, "/", `\`))
	}
	return all
}
