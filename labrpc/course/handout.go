package course

import (
	"regexp"
	"strconv"
)

// RaceCostMark precedes the percentage of a part's points that data races cost, in a page of the folder handouts. It
// is a comment, so readers do not see it, and the sentence around it can have any wording.
const RaceCostMark = "<!-- race-cost -->"

// FreeRacesMark is added to a released page if data races cost nothing. A 0 after [RaceCostMark] isn't enough, because
// it can also mean that a test with a race earns no points.
const FreeRacesMark = "<!-- free-races -->"

var markedRaceCost = regexp.MustCompile(regexp.QuoteMeta(RaceCostMark) + `(\d{1,3})`)

// RaceCost returns the number after [RaceCostMark] in a page, or 0 if there is none.
func RaceCost(page []byte) int {
	m := markedRaceCost.FindSubmatch(page)
	if m == nil {
		return 0
	}
	percent, _ := strconv.Atoi(string(m[1])) // the pattern has checked it
	return percent
}

// WithRaceCost returns a text with another number after each [RaceCostMark].
func WithRaceCost(text string, percent int) string {
	return markedRaceCost.ReplaceAllLiteralString(text, RaceCostMark+strconv.Itoa(percent))
}
