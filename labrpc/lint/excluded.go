package lint

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// checkNames warns of files that other systems leave out because of their names.
func (k *checker) checkNames() {
	for _, f := range k.Syntax {
		name := path.Base(k.Set.File(f.FileStart).Name())
		if system := source.SystemOf(name); system != "" {
			k.add(ruleSystem, f.Package, "Go compiles %s only on %s, because its name ends in _%[2]s", name, system)
		}
	}
}

// The grader does not compile all .go files in the folder of a lab. If one of the others declares
// what the student's files use, the public tests may compile, and the submission does not.

// undefined matches compiler errors about names that are not declared.
var undefined = regexp.MustCompile(`undefined: (\w+)$|` +
	`undefined \(type \*?(\w+)(?:\[.*\])? has no field or method (\w+)`)

// Explain returns a line for each name that the compiler errors report as undefined and that an excluded file declares.
// excluded holds the texts of such files.
func Explain(errors []string, excluded map[string][]byte) (lines []string) {
	for _, name := range slices.Sorted(maps.Keys(excluded)) {
		declared := source.Declared(excluded[name])
		var missing []string
		for _, line := range errors {
			m := undefined.FindStringSubmatch(strings.TrimSpace(line))
			if m == nil {
				continue
			}
			symbol := m[1]
			if symbol == "" {
				symbol = m[2] + "." + m[3]
			}
			if slices.Contains(declared, symbol) && !slices.Contains(missing, symbol) {
				missing = append(missing, symbol)
			}
		}
		if missing != nil {
			lines = append(lines, fmt.Sprintf("%s declares %s, but the file isn't compiled because %s. "+
				"Move the declaration to another file, or rename this file.",
				name, strings.Join(missing, ", "), source.Excluded(name, excluded[name])))
		}
	}
	return lines
}
