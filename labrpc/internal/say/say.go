// Package say formats lists, colours and wraps text for the messages that students read.
package say

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Count returns a number with its noun: "1 time", "3 times".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// Series joins items as in "a, b and c".
func Series(items []string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], ", ") + " and " + items[last]
}

// FirstFew returns at most the given number of items. If it leaves some out, it adds an item that counts them in the
// format rest, such as "%d more".
func FirstFew(items []string, most int, rest string) []string {
	if len(items) <= most {
		return items
	}
	return append(items[:most:most], fmt.Sprintf(rest, len(items)-most))
}

// Paint colours a text for a terminal. The colour is the parameter of an escape sequence, such as "1;31" for bold red.
func Paint(colour, text string) string { return "\x1b[" + colour + "m" + text + "\x1b[0m" }

// Span returns a length of time in one unit, such as "250ms", "1.5s" or "600s".
func Span(d time.Duration) string {
	if d = d.Round(time.Millisecond); d < time.Second {
		return d.String()
	}
	return strconv.FormatFloat(d.Seconds(), 'f', -1, 64) + "s"
}

// Sentence adds a capital letter and a full stop.
func Sentence(words string) string { return strings.ToUpper(words[:1]) + words[1:] + "." }

// NodesIn returns the nodes that a text names, by their names or as "node 3", in the order of the text.
func NodesIn(text string, names []string) (nodes []int) {
	positions := make(map[int]int)
	lower := strings.ToLower(text)
	for node, name := range names {
		numbered := fmt.Sprint("node ", node)
		if name == "" || !strings.Contains(lower, strings.ToLower(name)) && !strings.Contains(lower, numbered) {
			continue // a ring may have thousands of nodes
		}
		pattern := regexp.QuoteMeta(name)
		if !slices.Contains(names, numbered) {
			pattern += "|" + numbered
		}
		if at := regexp.MustCompile(`(?i)\b(?:` + pattern + `)\b`).FindStringIndex(text); at != nil {
			nodes = append(nodes, node)
			positions[node] = at[0]
		}
	}
	slices.SortStableFunc(nodes, func(a, b int) int { return cmp.Compare(positions[a], positions[b]) })
	return nodes
}
