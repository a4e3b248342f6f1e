package calendar

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

var digits = regexp.MustCompile(`\d+`)

// CompareNumbers orders names by the numbers in them, so "ada" and "ada (9)" come before "ada (10)".
func CompareNumbers(a, b string) int {
	byValue := func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }
	return slices.CompareFunc(digits.FindAllString(a, -1), digits.FindAllString(b, -1), byValue)
}

// IsNumberedBefore reports whether the name b continues a with a higher number, as "ada v2" does for "ada" and "ada v1".
func IsNumberedBefore(a, b string) bool {
	return strings.HasPrefix(digits.ReplaceAllString(b, ""), digits.ReplaceAllString(a, "")) && CompareNumbers(a, b) < 0
}
