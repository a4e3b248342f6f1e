package people

import (
	"slices"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// plainLetters holds the replacements for letters that have several, or that cannot be simplified by removing
// an accent.
var plainLetters = map[rune][]string{
	'ä': {"a", "ae"}, 'ö': {"o", "oe"}, 'ü': {"u", "ue"},
	'å': {"a", "aa"}, 'ø': {"o", "oe"}, 'æ': {"ae"}, 'œ': {"oe"},
	'ł': {"l"}, 'đ': {"d"}, 'ð': {"d"}, 'þ': {"th"}, 'ħ': {"h"}, 'ı': {"i"}, 'ё': {"е"},
	'أ': {"ا"}, 'إ': {"ا"}, 'آ': {"ا"}, 'ی': {"ي"}, 'ک': {"ك"}, // the last two are from Persian keyboards
}

// unaccented returns what people write for a letter if they leave out its accents, or nil if it has none.
func unaccented(r rune) []string {
	if all := plainLetters[r]; all != nil || r < 0x80 {
		return all
	}
	parts := []rune(norm.NFD.String(string(r)))
	if len(parts) > 1 && unicode.In(parts[0], unicode.Latin, unicode.Greek) {
		return []string{string(parts[0])}
	}
	return nil
}

// withoutAccents folds a text, and removes its accents and other marks.
func withoutAccents(s string) string {
	return string(slices.DeleteFunc([]rune(norm.NFD.String(Fold(s))), unicode.IsMark))
}
