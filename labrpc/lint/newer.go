package lint

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// lacking matches a compiler error about something that another package does not have: a function
// such as slices.Sorted, or a method such as Go of sync.WaitGroup.
var lacking = regexp.MustCompile(`undefined: (\w+)\.(\w+)$|` +
	`undefined \(type \*?(\w+)\.(\w+) has no field or method (\w+)`)

// ExplainVersion returns a line about compiler errors that may mean that the program needs a newer version of Go, or no
// line. version is the grader's version of Go.
func ExplainVersion(errors []string, version string) []string {
	var names []string
	for _, line := range errors {
		m := lacking.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		standard := func(p string) bool { return !strings.HasPrefix(p, "distlabs/") && path.Base(p) == m[1]+m[3] }
		name := strings.Trim(strings.Join(m[1:], "."), ".")
		if slices.ContainsFunc(common, standard) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if names == nil {
		return nil
	}
	return []string{fmt.Sprintf("The grader compiles with %s, which does not have %s. "+
		"Rewrite any code that relies on a newer version of Go.", version, strings.Join(names, ", "))}
}
