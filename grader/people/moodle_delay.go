package people

import (
	"regexp"
	"slices"
	"strconv"
	"time"
)

var amount = regexp.MustCompile(`(\d+)[\pZ\s]*(\pL+)`)

// A delayUnit is one of the units of a delay, with its first letters in the languages of the worksheets.
type delayUnit struct {
	word   *regexp.Regexp
	length time.Duration
}

// delayUnits lists the units, the largest first.
var delayUnits = []delayUnit{
	{regexp.MustCompile(`(?i)^(y|ja|a|г|л)`), 365 * 24 * time.Hour},
	{regexp.MustCompile(`(?i)^(d|t|jo|gi|д)`), 24 * time.Hour},
	{regexp.MustCompile(`(?i)^(h|st|or|u|ч)`), time.Hour},
	{regexp.MustCompile(`(?i)^[mм]`), time.Minute},
	{regexp.MustCompile(`(?i)^[sс]`), time.Second},
}

// Delay returns the range of the delay in a status such as "Submitted for grading - 1 day 2 hours late". Moodle states the
// largest unit and the next one, and drops the rest. Both results are 0 if the row isn't late or its delay can't be read.
func (r Row) Delay() (least, most time.Duration) {
	if !r.IsLate() {
		return 0, 0
	}
	var precision time.Duration
	for _, m := range amount.FindAllStringSubmatch(r.Status, 2) {
		i := slices.IndexFunc(delayUnits, func(u delayUnit) bool { return u.word.MatchString(m[2]) })
		n, err := strconv.Atoi(m[1])
		if i < 0 || err != nil || i == 0 && n > 100 {
			return 0, 0
		}
		least += time.Duration(n) * delayUnits[i].length
		precision = max(precision, delayUnits[min(i+1, len(delayUnits)-1)].length)
	}
	return least, least + precision
}
