package screen

import (
	"fmt"
	"regexp"
	"slices"

	"distlabs/labrpc/result"
)

// mostAlternating is the largest number of different rows that are folded together, such as the replies of all peers.
const mostAlternating = 5

// Folded returns a history in which rows that keep repeating, alone or in turns, appear only at their last occurrence.
func Folded(history []result.Row) (rows []result.Row) {
	kinds := kindsOf(history)
	for start := 0; start < len(history); {
		end := start + max(1, repeating(kinds[start:]))
		first := len(rows)
		var shown []int // the kinds of rows[first:]
		for i := start; i < end; i++ {
			r := history[i]
			if at := slices.Index(shown, kinds[i]); at >= 0 {
				earlier := rows[first+at]
				r.Repeats += 1 + earlier.Repeats
				r.Rank = min(r.Rank, earlier.Rank)
				rows = slices.Delete(rows, first+at, first+at+1)
				shown = slices.Delete(shown, at, at+1)
			}
			rows, shown = append(rows, r), append(shown, kinds[i])
		}
		start = end
	}
	return rows
}

// repeating returns the length of the longest beginning of a history that has few kinds of rows, and each kind at least
// twice.
func repeating(kinds []int) (length int) {
	counts := make(map[int]int)
	single := 0
	for i, kind := range kinds {
		counts[kind]++
		switch {
		case len(counts) > mostAlternating:
			return length
		case counts[kind] == 1:
			single++
		case counts[kind] == 2:
			single--
		}
		if single == 0 {
			length = i + 1
		}
	}
	return length
}

// instant matches a time of the run in a text: "sent at 0.045s".
var instant = regexp.MustCompile(` *\b\d+\.\d{3}s\b`)

// kindsOf numbers the rows of a history. Rows get the same number if they read the same, apart from their times.
func kindsOf(history []result.Row) (kinds []int) {
	numbers := make(map[string]int)
	for _, r := range history {
		text := r.Text
		if r.IsStep() { // a time that the student prints may be the news
			text = instant.ReplaceAllString(text, " ")
		}
		key := fmt.Sprintln(text, r.Node, r.Place.Position(), r.Changes)
		if _, isKnown := numbers[key]; !isKnown {
			numbers[key] = len(numbers)
		}
		kinds = append(kinds, numbers[key])
	}
	return kinds
}
