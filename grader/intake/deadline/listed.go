package deadline

import (
	"slices"
	"strings"
)

// Cells holds a student's cells in the staff's lists. They are sorted, so the order of the rows does not matter. A record
// stores them as one string, such as "deadline 2 days; handed in 2026-11-30".
type Cells []cell

type cell struct{ heading, text string }

func (c cell) String() string { return c.heading + c.text }

const (
	deadlineHeading = "deadline "
	timeHeading     = "handed in "
	cellSeparator   = "; "
)

func (all *Cells) add(heading, text string) {
	*all = append(*all, cell{heading, text})
	slices.SortFunc(*all, func(a, b cell) int { return strings.Compare(a.String(), b.String()) })
	*all = slices.Compact(*all)
}

// Times returns the cells with submission times, each with its heading.
func (all Cells) Times() (times []string) {
	for _, c := range all {
		if c.heading == timeHeading {
			times = append(times, c.String())
		}
	}
	return times
}

// String returns the stored form, which is also part of some digests.
func (all Cells) String() string {
	var texts []string
	for _, c := range all {
		texts = append(texts, c.String())
	}
	return strings.Join(texts, cellSeparator)
}

// MarshalText returns the stored form.
func (all Cells) MarshalText() ([]byte, error) { return []byte(all.String()), nil }

// UnmarshalText reads the stored form.
func (all *Cells) UnmarshalText(stored []byte) error {
	*all = nil
	if len(stored) == 0 {
		return nil
	}
	for part := range strings.SplitSeq(string(stored), cellSeparator) {
		if text, found := strings.CutPrefix(part, timeHeading); found {
			*all = append(*all, cell{timeHeading, text})
		} else if text, found := strings.CutPrefix(part, deadlineHeading); found {
			*all = append(*all, cell{deadlineHeading, text})
		} else if n := len(*all); n > 0 { // the staff typed the separator
			(*all)[n-1].text += cellSeparator + part
		} else {
			*all = Cells{{text: part}}
		}
	}
	return nil
}
