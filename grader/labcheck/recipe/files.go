package recipe

import (
	"fmt"
	"io/fs"
	"os"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// A Location describes where a course stores one kind of file. It is a pattern for [fs.Glob], relative to the course.
// Only its last element may contain a *.
type Location string

// MutantFiles returns the location of a lab's mutants.
func MutantFiles(lab *marks.Lab) Location { return Location(lab.Mutants() + "/*.mutant") }

// VariantFiles returns the location of a lab's variants.
func VariantFiles(lab *marks.Lab) Location { return Location(lab.Variants() + "/*.variant") }

// PartFiles returns the location of the recipes that remove a part from a lab's reference.
func PartFiles(lab *marks.Lab) Location { return Location(lab.Solution() + "/parts/*.without") }

// ReasonFiles returns the location of the reasons for statements of a lab's reference that no test needs.
func ReasonFiles(lab *marks.Lab) Location { return Location(lab.Solution() + "/reasons.tsv") }

// ClassFiles returns the location of the recipes of a lab's sample class.
func ClassFiles(lab *marks.Lab) Location {
	return Location("grader/samples/class/" + lab.Dir + "/*.txtar")
}

// AttackFiles returns the location of the attacks on the grader.
func AttackFiles() Location { return "grader/samples/attacks/*.txtar" }

// Find returns the sorted absolute paths of the files.
func (l Location) Find(c *runner.Course) ([]string, error) {
	names, err := fs.Glob(os.DirFS(c.Root), string(l))
	if err != nil {
		return nil, fmt.Errorf("find %s: %w", l, err)
	}
	for i, name := range names {
		names[i] = c.Path(name)
	}
	return names, nil
}

// Path returns the absolute path of the recipe with a name. The file may not exist.
func (l Location) Path(c *runner.Course, name string) string {
	return c.Path(strings.Replace(string(l), "*", name, 1))
}
