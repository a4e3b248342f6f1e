package people

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hbollon/go-edlib"
)

// Lookalikes returns the indexes of the teams that a row could mean although it doesn't match them: it may have a typo,
// only part of a name, or an address in another domain. The result is a reason to ask the staff, and never a match.
func Lookalikes(row Row, teams []Team) (found []int) {
	names := make([][]knownName, len(teams))
	teamsWith := make(map[string]int) // by word
	for i, team := range teams {
		names[i] = namesOf(team.Names, team.People...)
		for _, w := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(names[i]...)))) {
			teamsWith[w]++
		}
	}
	// Repositories often share a prefix, as in lab1-ada.
	isCommon := func(w string) bool { return teamsWith[w] > max(2, len(teams)*3/4) }
	written := namesOf([]string{row.Who, row.HandIn}, row.Person)
	for i, n := range written {
		if own := slices.DeleteFunc(slices.Clone(n), isCommon); len(own) > 0 {
			written[i] = own
		}
	}
	for i := range teams {
		if slices.ContainsFunc(written, func(n knownName) bool { return slices.ContainsFunc(names[i], n.resembles) }) {
			found = append(found, i)
		}
	}
	return found
}

// A knownName holds the words of a name or an identifier, without capitals, accents or a domain.
type knownName []string

var (
	nameWord = regexp.MustCompile(`[\pL\d]+`)
	domain   = regexp.MustCompile(`\b@[\pL\d.-]+`)
)

func namesOf(texts []string, persons ...Person) (all []knownName) {
	for _, p := range persons {
		texts = slices.Concat(texts, []string{p.Name, p.Email, p.Login, p.Number, p.Canvas, p.Moodle, p.MoodleFolder})
	}
	for _, text := range texts {
		plain := withoutAccents(text)
		if words := nameWord.FindAllString(domain.ReplaceAllString(plain, ""), -1); words != nil {
			all = append(all, words)
		}
	}
	return all
}

func (n knownName) resembles(known knownName) bool {
	if isTypo(strings.Join(n, ""), strings.Join(known, "")) {
		return true
	}
	for _, w := range n {
		allowsTypo := len(n) == 1 || len(w) >= 5 // many short first names differ by one letter
		for _, k := range known {
			if len(w) > 1 && w == k || allowsTypo && isTypo(w, k) || overlaps(w, k) {
				return true
			}
		}
	}
	return false
}

// overlaps reports whether one word begins or ends with the other, as ada and aadler do with adlerada.
func overlaps(written, known string) bool {
	return len(written) >= 3 && (strings.HasPrefix(known, written) || strings.HasSuffix(known, written)) ||
		len(written) >= 5 && strings.HasPrefix(known, written[1:]) ||
		len(known) >= 3 && strings.HasPrefix(written, known) ||
		len(known) >= 4 && strings.Contains(written, known)
}

// isTypo allows one slip, or two in a long name. Numbers get only one, because a class's numbers are close together.
func isTypo(a, b string) bool {
	x, y := utf8.RuneCountInString(a), utf8.RuneCountInString(b)
	if max(x, y)-min(x, y) > 2 { // saves most of the time
		return false
	}
	slips := edlib.OSADamerauLevenshteinDistance(a, b)
	switch {
	case max(x, y) < 3:
		return a == b
	case min(x, y) >= 8 && !strings.ContainsFunc(a, unicode.IsDigit):
		return slips <= 2
	}
	return slips <= 1
}
