package source

import (
	"regexp"
	"slices"
	"strings"
)

var yourCode = regexp.MustCompile(`(?m)^\s*//\s*Your code here \(([^)\n]+)\)`)

// MarkedParts returns the parts named by the "Your code here" comments in text, sorted and without duplicates. The text
// can be a whole file, or a single comment including its slashes.
func MarkedParts(text string) (parts []string) {
	for _, comment := range yourCode.FindAllStringSubmatch(text, -1) {
		for part := range strings.SplitSeq(comment[1], ",") {
			parts = append(parts, strings.TrimSpace(part))
		}
	}
	slices.Sort(parts)
	return slices.Compact(parts)
}
