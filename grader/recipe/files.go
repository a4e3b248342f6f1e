package recipe

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/marks"
	"distlabs/grader/trial"
)

// A Location describes where a course stores one kind of file. An instructor's own files may also be in a deprecated
// place, from which they are read as well.
type Location struct {
	// Both are patterns for [fs.Glob], relative to the course. Only their last element may contain a *.
	pattern    string
	deprecated string
}

// MutantFiles returns the location of a lab's mutants.
func MutantFiles(lab *marks.Lab) Location {
	return Location{lab.Mutants() + "/*.mutant", "grader/mutants/" + lab.Dir + "/*.mutant"}
}

// VariantFiles returns the location of a lab's variants.
func VariantFiles(lab *marks.Lab) Location {
	return Location{lab.Variants() + "/*.variant", "grader/variants/" + lab.Dir + "/*.variant"}
}

// PartFiles returns the location of the recipes that remove a part from a lab's reference.
func PartFiles(lab *marks.Lab) Location {
	return Location{lab.Solution() + "/parts/*.without", "grader/parts/" + lab.Dir + "/*.without"}
}

// ReasonFiles returns the location of the reasons for statements of a lab's reference that no test needs.
func ReasonFiles(lab *marks.Lab) Location {
	return Location{lab.Solution() + "/reasons.tsv", "grader/reasons/" + lab.Dir + ".tsv"}
}

// ClassFiles returns the location of the recipes of a lab's sample class.
func ClassFiles(lab *marks.Lab) Location {
	return Location{"grader/samples/class/" + lab.Dir + "/*.txtar", "grader/testdata/class/" + lab.Dir + "/*.txtar"}
}

// AttackFiles returns the location of the attacks on the grader.
func AttackFiles() Location {
	return Location{"grader/samples/attacks/*.txtar", "grader/testdata/attacks/*.txtar"}
}

// String returns the pattern of the files, relative to the course.
func (l Location) String() string { return l.pattern }

// Find returns the absolute paths of the files, sorted by their base names. If both places contain a file of the same
// name, Find returns only the one in the deprecated place, which is the instructor's.
func (l Location) Find(c *trial.Course) ([]string, error) {
	byBase := make(map[string]string)
	for _, pattern := range []string{l.pattern, l.deprecated} {
		names, err := fs.Glob(os.DirFS(c.Root), pattern)
		if err != nil {
			return nil, fmt.Errorf("find %s: %w", pattern, err)
		}
		for _, name := range names {
			byBase[path.Base(name)] = c.Path(name)
		}
	}
	var paths []string
	for _, base := range slices.Sorted(maps.Keys(byBase)) {
		paths = append(paths, byBase[base])
	}
	return paths, nil
}

// Path returns the absolute path at which [Location.Find] finds the recipe with a name. The file may not exist.
func (l Location) Path(c *trial.Course, name string) string {
	if own := c.Path(strings.Replace(l.deprecated, "*", name, 1)); disk.Exists(own) {
		return own
	}
	return c.Path(strings.Replace(l.pattern, "*", name, 1))
}

// MoveAdvice returns one line with the shell command that moves all files of a course out of the deprecated places,
// or "" if there are none. The same recipes and reasons are in use before and after the command.
func MoveAdvice(c *trial.Course) string {
	var locations []Location
	for i := range c.Labs {
		lab := &c.Labs[i]
		locations = append(locations,
			MutantFiles(lab), VariantFiles(lab), PartFiles(lab), ReasonFiles(lab), ClassFiles(lab))
	}
	var commands []string
	for _, l := range append(locations, AttackFiles()) {
		commands = append(commands, l.moveCommands(c)...)
	}
	if commands == nil {
		return ""
	}
	return "some course files are in deprecated folders. They are still read; to move them, run: " +
		strings.Join(commands, " && ")
}

// moveCommands returns the shell commands that empty the deprecated place, or nil if it is empty.
func (l Location) moveCommands(c *trial.Course) []string {
	names, _ := fs.Glob(os.DirFS(c.Root), l.deprecated) // Find reports an invalid pattern
	if names == nil {
		return nil
	}
	if !strings.Contains(l.pattern, "*") { // the reasons: both files are read, so they are joined
		if disk.Exists(c.Path(l.pattern)) {
			return []string{"cat " + l.deprecated + " >>" + l.pattern, "git rm " + l.deprecated}
		}
		return []string{"git mv " + l.deprecated + " " + l.pattern}
	}
	var commands []string
	dir := path.Dir(l.pattern)
	if !disk.Exists(c.Path(dir)) {
		commands = append(commands, "mkdir -p "+dir)
	}
	move := "git mv "
	if slices.ContainsFunc(names, func(name string) bool { return disk.Exists(c.Path(dir + "/" + path.Base(name))) }) {
		move = "git mv -f "
	}
	return append(commands, move+l.deprecated+" "+dir)
}
