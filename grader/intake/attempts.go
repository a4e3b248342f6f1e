package intake

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// attempt matches a name with a version suffix or prefix, such as "ada (1)", "ada_v2", "ada-final", "Copy of
// ada" and "ada_attempt_2026-11-30-22-10-00".
var attempt = regexp.MustCompile(`(?i)^(?:copy of |kopie von )?(.+?)((?:[ _-]*(?:` +
	`\(\d+\)|` +
	`[ _-](?:copy|kopie|final|new|neu|old|fixed)|` +
	`[ _-](?:v|version|attempt|versuch|try|submission|abgabe)[ _-]?\d[\d T:_-]*|` +
	`[ _-]\d{4}-\d\d-\d\d[\d T:_-]*` +
	`))*)$`)

// Attempts returns the names of submissions that count as different students, although they look like versions of one
// submission. A number alone is not enough: team (1) and team (2) are two teams.
func Attempts(all []Source) (groups [][]string) {
	by := make(map[string][]string)
	marked := make(map[string]bool) // by more than a number
	for _, h := range all {
		m := attempt.FindStringSubmatch(h.Student)
		if m == nil || len(h.Inside) > 0 {
			continue
		}
		name := strings.ToLower(m[1])
		by[name] = append(by[name], h.Student)
		marked[name] = marked[name] || m[2] == "" || strings.Trim(download.ReplaceAllString(m[2], ""), " _-") != ""
	}
	for _, name := range slices.Sorted(maps.Keys(by)) {
		if names := slices.Sorted(slices.Values(by[name])); len(names) > 1 && marked[name] {
			groups = append(groups, names)
		}
	}
	return groups
}

// areAttempts reports whether some names differ only in their versions, like "Version 1" and "Version 2", or "lab1.zip"
// and "lab1-fixed.zip".
func areAttempts(names []string) bool {
	bases := make(map[string]bool)
	for _, name := range names {
		if m := attempt.FindStringSubmatch("the " + stem(name)); m != nil { // the whole name may be a version
			bases[strings.ToLower(m[1])] = true
		}
	}
	return len(bases) == 1
}
