package people

import (
	"cmp"
	"regexp"
	"strings"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// A word is a number, or some letters in lower case and without accents.
type word struct {
	spellings [2]string // without the accents (muller), and with them written out (mueller)
	digits    int       // of a number, including the leading zeros that its spellings lack
	isApart   bool      // a space or punctuation separates it from the previous word
}

// text returns the word's usual spelling.
func (w word) text() string { return w.spellings[0] }

// wordPattern matches a number, one letter of a script without spaces, or a word that ends before the next capital.
var wordPattern = regexp.MustCompile(`\d+|[\p{Han}\p{Hangul}\p{Hiragana}\p{Katakana}]|\p{Lu}+\p{Ll}*|\p{Ll}+|[\p{Lo}\pM]+`)

// A phrase is a sequence of words.
type phrase []word

func wordsOf(text string) (all phrase) {
	text = norm.NFKC.String(text)
	end := -1
	for _, at := range wordPattern.FindAllStringIndex(text, -1) {
		w := newWord(text[at[0]:at[1]])
		w.isApart = at[0] != end
		all = append(all, w)
		end = at[1]
	}
	return all
}

func newWord(text string) (w word) {
	if '0' <= text[0] && text[0] <= '9' {
		number := cmp.Or(strings.TrimLeft(text, "0"), "0") // spreadsheets remove leading zeros
		return word{spellings: [2]string{number, number}, digits: len(text)}
	}
	for _, r := range cases.Fold().String(strings.ToLower(text)) {
		forms := unaccented(r)
		if forms == nil {
			forms = []string{string(r)}
		}
		w.spellings[0] += forms[0]
		w.spellings[1] += forms[len(forms)-1]
	}
	return w
}

// keys returns the phrase in both spellings. Letters are joined, because people write names together. A gap next to a
// number remains, so that a date doesn't become an ID, and the copy "bjones (2)" doesn't become the login bjones2.
func (p phrase) keys() (keys [2]string) {
	for i, w := range p {
		gap := ""
		if i > 0 && w.isApart && w.digits+p[i-1].digits > 0 {
			gap = " "
		}
		for n := range keys {
			keys[n] += gap + w.spellings[n]
		}
	}
	return keys
}

// isShortNumber reports whether the phrase is more likely to be a date, a time or a version than an ID.
func (p phrase) isShortNumber() bool {
	const fewestDigits = 5
	digits := 0
	for _, w := range p {
		if w.digits == 0 {
			return false
		}
		digits += w.digits
	}
	return digits < fewestDigits
}
