package format

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// spellingMarks are invisible, but belong to names in Persian, Sinhala, Hebrew, Mongolian and other scripts. They
// affect only the letters beside them.
const spellingMarks = "\u200c\u200d\u200e\u200f\u061c\u180e"

func isHidden(r rune) bool {
	return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) && !strings.ContainsRune(spellingMarks, r)
}

// Plain makes a user's text safe for a terminal or a page: it returns one line, in which hidden characters and invalid
// bytes are spelled out, as in \x1b or \u202e.
func Plain(s string) string {
	return spellOut(s, func(hidden string) string {
		if hidden == "\n" || hidden == "\t" {
			return " "
		}
		return inGo(hidden)
	})
}

// Lines is like [Plain], but keeps line breaks and tabs.
func Lines(s string) string {
	return spellOut(strings.ReplaceAll(s, "\r\n", "\n"), func(hidden string) string {
		if hidden == "\n" || hidden == "\t" {
			return hidden
		}
		return inGo(hidden)
	})
}

func inGo(s string) string { return strings.Trim(strconv.QuoteToASCII(s), `"`) }

// spellOut replaces each hidden character and each invalid byte.
func spellOut(s string, spell func(hidden string) string) string {
	if utf8.ValidString(s) && !strings.ContainsFunc(s, isHidden) {
		return s
	}
	var b strings.Builder
	for char := range strings.SplitSeq(s, "") {
		if !utf8.ValidString(char) || strings.ContainsFunc(char, isHidden) {
			char = spell(char)
		}
		b.WriteString(char)
	}
	return b.String()
}

// Quote returns a text as one word of a command for bash or zsh. [Plain] doesn't change the result.
func Quote(s string) string {
	special := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_./", r)
	}
	if s != "" && !strings.ContainsFunc(s, special) && s[0] != '-' {
		return s
	}
	return "'" + spellOut(strings.ReplaceAll(s, "'", `'\''`), func(hidden string) string {
		octal := ""
		for _, b := range []byte(hidden) { // the bash in macOS doesn't know \u
			octal += fmt.Sprintf(`\%03o`, b)
		}
		return "'$'" + octal + "''"
	}) + "'"
}

// IsFormula reports whether a spreadsheet may take a cell of a CSV file for a formula.
func IsFormula(cell string) bool { return strings.IndexAny(cell, "=+-@\t\r\n|%＝＋－＠") == 0 }

// Cell makes s safe for a CSV file that people open in a spreadsheet: it puts an apostrophe before a formula, and
// replaces invalid UTF-8. Moodle and Canvas would keep that apostrophe, so don't use Cell for a value that they read.
func Cell(s string) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	if IsFormula(s) {
		return "'" + s
	}
	return s
}

// FromCell undoes [Cell].
func FromCell(cell string) string {
	if text, isMarked := strings.CutPrefix(cell, "'"); isMarked && IsFormula(text) {
		return text
	}
	return cell
}
