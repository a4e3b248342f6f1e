package people

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// IsUnlikeOwner reports whether an upload's name clearly isn't the name of the student whose ID it has. It returns false
// if the names can't be compared. absent lists the students without a submission.
//
// Canvas names a student's upload after the student, as in adlerada_7001_90001_raft.go. It names a group's upload after
// the group, but with one member's ID, and doesn't mention the other members. So the name is the only sign of a group.
func IsUnlikeOwner(upload string, owner Person, absent []Person) bool {
	named := []Team{{People: []Person{{Name: upload, Canvas: owner.Canvas}}}}
	isIdentifier := Person{Name: upload}.Is(owner) || upload == "user"+owner.Canvas
	if isIdentifier || len(Find(Row{Who: owner.Name}, named)) > 0 {
		return false
	}
	if strings.ContainsFunc(upload, unicode.IsDigit) && !strings.ContainsFunc(owner.Name, unicode.IsDigit) {
		return true
	}
	if isLatin(upload) != isLatin(owner.Name) { // one may be a transliteration of the other
		return false
	}
	words := groupWord.FindAllString(Fold(owner.Name), -1)
	plain := withoutAccents(upload)
	found, beginsAlike := 0, false
	for _, w := range words {
		if at := spellings(w).FindStringIndex(plain); at != nil {
			found++
			beginsAlike = beginsAlike || at[0] == 0
		}
	}
	if found >= min(2, len(words)) {
		return false
	}
	// The last name may be followed by a nickname, or by a partner's name.
	return !beginsAlike || slices.ContainsFunc(absent, func(p Person) bool { return endsInNameOf(plain, p) })
}

var groupWord = regexp.MustCompile(`[\pL\pM]{2,}|\p{Han}|\p{Hangul}|\d+`)

// spellings matches a word in a text without accents. Canvas may have dropped a Latin letter that isn't in ASCII, or
// replaced it by up to two others.
func spellings(word string) *regexp.Regexp {
	var pattern strings.Builder
	for _, r := range word {
		if r > unicode.MaxASCII && unicode.Is(unicode.Latin, r) {
			pattern.WriteString(`\pL{0,2}`)
		} else {
			pattern.WriteString(withoutAccents(string(r)))
		}
	}
	return regexp.MustCompile(strings.ReplaceAll(pattern.String(), "ss", "(ss)?")) // folding turns ß into ss
}

func endsInNameOf(upload string, p Person) bool {
	return slices.ContainsFunc(groupWord.FindAllString(withoutAccents(p.Name), -1), func(w string) bool {
		return len(w) > 2 && strings.HasSuffix(upload, w)
	})
}

func isLatin(name string) bool {
	return !strings.ContainsFunc(name, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) })
}
