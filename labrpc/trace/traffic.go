package trace

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
)

// busy is the smallest number of messages that Traffic reports.
const busy = 1000

// Traffic describes the messages of a run that has not ended: "20,000 messages so far, most of them
// Torrent.Have". It returns "" if there are few.
func (t Trace) Traffic() string {
	counts, total := make(map[string]int), 0
	for i := range t.Events {
		if e := &t.Events[i]; e.Kind == Send {
			counts[e.Method]++
			total++
		}
	}
	if total < busy {
		return ""
	}
	methods := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return counts[b] - counts[a] })
	more, most := "", "most of them "+methods[0]
	if t.Events[0].ID > 1 { // older ones are missing
		more = "more than "
	}
	if 2*counts[methods[0]] <= total {
		most = fmt.Sprintf("%d%% of them %s", 100*counts[methods[0]]/total, methods[0])
	}
	return fmt.Sprintf("%s%s messages so far, %s", more, thousands(total), most)
}

// thousands returns a number with commas: "20,000".
func thousands(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
