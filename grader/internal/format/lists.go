package format

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize/english"
)

// Series joins words as in "a, b and c".
func Series(words []string, conjunction string) string { return english.WordSeries(words, conjunction) }

// FirstFew returns at most the given number of items. If it leaves some out, it adds an item that counts them in the
// format rest, such as "and %d more lines".
func FirstFew(items []string, most int, rest string) []string {
	if len(items) <= most {
		return items
	}
	return append(items[:most:most], fmt.Sprintf(rest, len(items)-most))
}

// List joins the first few items with commas, as in "a, b, c" or "a, b, c and 4 more".
func List(items []string, most int) string {
	if len(items) <= most {
		return strings.Join(items, ", ")
	}
	return Series(FirstFew(items, most, "%d more"), "and")
}

// ShortList lists the first few of some names.
func ShortList(names []string) string {
	return Plain(strings.Join(FirstFew(names, 10, "and %d more"), "; "))
}
