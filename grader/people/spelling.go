package people

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// A spelling is a name without the differences that a reader ignores: case, punctuation, invisible characters and
// remarks. Accents remain, because Hà and Hạ are two names; see [spelling.alike].
type spelling struct {
	text   []rune // letters, with a space or a hyphen between words
	remark string // in brackets or quotation marks, such as pronouns and nicknames
	full   bool   // it has several words, so it is not a login
}

// remarks matches text in brackets or quotation marks. Single ones can be apostrophes.
var remarks = regexp.MustCompile(`\p{Ps}[^\p{Ps}\p{Pe}]*\p{Pe}|"[^"]*"|[“”„«»][^“”„«»]*[“”„«»]`)

// spell returns the spelling of a name. It is empty for a text with digits or an @, which is an identifier or the
// name of a group.
func spell(name string) spelling {
	if strings.ContainsFunc(name, func(r rune) bool { return unicode.IsDigit(r) || r == '@' }) {
		return spelling{}
	}
	s := spelling{remark: letters(norm.NFKC.String(strings.Join(remarks.FindAllString(name, -1), " ")))}
	name = remarks.ReplaceAllString(name, " ")
	if strings.ContainsFunc(name, unspaced) {
		s.text, s.full = words(name), true // the last name is the first, also with a comma
	} else {
		s.text = words(inOrder(name))
		s.full = slices.Contains(s.text, ' ')
	}
	return s
}

// unspaced reports whether a letter belongs to a script in which spaces do not separate words, or only some writers
// use them.
func unspaced(r rune) bool {
	return unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana)
}

// words returns the letters of a name in lower case. Between them is a space, or a hyphen for punctuation without a
// space.
func words(name string) (text []rune) {
	name = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case unicode.IsPunct(r), unicode.IsSymbol(r), r >= 0x2b0 && r <= 0x2ff: // these letters look like apostrophes
			return '-'
		case unicode.In(r, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point),
			!unicode.IsLetter(r) && !unicode.IsMark(r):
			return -1 // it is invisible
		}
		return r
	}, norm.NFC.String(name))
	name = cases.Fold().String(norm.NFKC.String(name))
	name = strings.ReplaceAll(name, "i\u0307", "i") // the capital letter of the Turkish i
	between := rune(0)
	for _, r := range norm.NFC.String(name) {
		if r == ' ' || r == '-' {
			if between != ' ' {
				between = r
			}
			continue
		}
		if between != 0 && len(text) > 0 {
			needless := between == ' ' && unspaced(r) && unspaced(text[len(text)-1])
			if !needless {
				text = append(text, between)
			}
		}
		text = append(text, r)
		between = 0
	}
	return text
}

// together returns a text without spaces and hyphens.
func together(text []rune) []rune {
	return slices.DeleteFunc(slices.Clone(text), func(r rune) bool { return r == ' ' || r == '-' })
}

// alike reports whether a person reads two names as equal. An accent may be missing in one of them, but not differ.
// The same holds for remarks, and for punctuation inside a word. Two logins are never alike: joana is not joan.a.
func (s spelling) alike(other spelling) bool {
	sameRemark := s.remark == "" || other.remark == "" || s.remark == other.remark
	return (s.full || other.full) && sameRemark && same(s.text, other.text, false, false)
}

// same compares two texts. inA and inB report whether punctuation has been skipped in a and in b.
func same(a, b []rune, inA, inB bool) bool {
	if len(a) == 0 || len(b) == 0 {
		return len(a) == len(b)
	}
	between := func(r rune) bool { return r == ' ' || r == '-' }
	switch {
	case a[0] == b[0], between(a[0]) && between(b[0]):
		return same(a[1:], b[1:], inA, inB)
	case a[0] == '-' && !inB:
		return same(a[1:], b, true, false)
	case b[0] == '-' && !inA:
		return same(a, b[1:], false, true)
	}
	return samePlain(a, b, inA, inB) || samePlain(b, a, inB, inA)
}

// samePlain is like same, if b begins with a plain form of the first letter of a.
func samePlain(a, b []rune, inA, inB bool) bool {
	return slices.ContainsFunc(unaccented(a[0]), func(text string) bool {
		rest, found := strings.CutPrefix(string(b), text)
		return found && same(a[1:], []rune(rest), inA, inB)
	})
}

// key returns the same text for all names that are alike: the different letters without accents. It has no e, which can
// stand for an accent.
func (s spelling) key() string {
	var all []rune
	for _, r := range together(s.text) {
		if texts := unaccented(r); texts != nil {
			all = append(all, []rune(texts[0])...)
		} else {
			all = append(all, r)
		}
	}
	slices.Sort(all)
	return strings.ReplaceAll(string(slices.Compact(all)), "e", "")
}
