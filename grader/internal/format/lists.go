package format

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/dustin/go-humanize/english"
)

// series joins words as in "a, b and c".
func Series(words []string, conjunction string) string { return english.WordSeries(words, conjunction) }

// counted returns a number with a noun, such as "2 tests".
func Counted(n int, noun string) string { return fmt.Sprintf("%d %s", n, Plural(n, noun)) }

// agreeing returns the wording that agrees with a count.
func Agreeing(n int, singular, plural string) string { return english.PluralWord(n, singular, plural) }

// sentence capitalises a remark and ends it with a full stop.
func Sentence(remark string) string {
	letters := []rune(strings.TrimRight(remark, ".") + ".")
	letters[0] = unicode.ToUpper(letters[0])
	return string(letters)
}

// shortList lists the first few of some names.
func ShortList(names []string) string {
	return Plain(strings.Join(FirstFew(names, 10, "and %d more"), "; "))
}
