package skip

import (
	"regexp"
	"slices"
)

var testFunction = regexp.MustCompile(`(?m)^func (Test\w+)\(\w+ \*testing\.T\)`)

// selected returns the tests in a folder that an explicit -run selects, and -skip doesn't leave out.
func selected(dir, run, skip string) (names []string) {
	if run == "" {
		return nil
	}
	for _, m := range testFunction.FindAllSubmatch(readAll(dir, "*_test.go"), -1) {
		name := string(m[1])
		selects := func(levels []string) bool {
			matches, err := regexp.MatchString(levels[0], name)
			return err == nil && matches
		}
		selectsAll := func(levels []string) bool { return len(levels) == 1 && selects(levels) }
		isSkipped := skip != "" && slices.ContainsFunc(alternatives(skip), selectsAll)
		if slices.ContainsFunc(alternatives(run), selects) && !isSkipped {
			names = append(names, name)
		}
	}
	return names
}

// alternatives splits a pattern of go test at each "|" outside brackets, and then at each "/". The first regular
// expression of each alternative is for the test's name, and the others are for its subtests.
func alternatives(pattern string) (all [][]string) {
	var levels []string
	start, depth := 0, 0
	for i := 0; i < len(pattern); i++ {
		switch c := pattern[i]; {
		case c == '\\':
			i++
		case c == '(', c == '[':
			depth++
		case c == ')', c == ']':
			depth--
		case depth == 0 && (c == '/' || c == '|'):
			levels = append(levels, pattern[start:i])
			start = i + 1
			if c == '|' {
				all = append(all, levels)
				levels = nil
			}
		}
	}
	return append(all, append(levels, pattern[start:]))
}
