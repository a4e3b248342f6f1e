package settings

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// maxFreeDays is more than any term has.
const maxFreeDays = 365

var wholeDays = regexp.MustCompile(`^(\d{1,3})(?: ?days?)?$`)

// days returns a whole number of days.
func (r *reader) days(e entry) int {
	text := r.text(e)
	if m := wholeDays.FindStringSubmatch(strings.ToLower(text)); m != nil {
		if n, _ := strconv.Atoi(m[1]); n <= maxFreeDays { // the pattern has checked it
			return n
		}
	}
	if text != "" {
		r.fail(e, "%s must be a whole number of days from 0 to %d, got %q", e.key, maxFreeDays, text)
	}
	return 0
}

// checkFreeDays checks that the deadlines have an order, and that a free day saves something.
func (p *parser) checkFreeDays(e entry, c *Course) {
	var undated, unruled []string
	for _, row := range c.Graded(p.table, nil) {
		lab := c.Lab(row.Dir)
		if lab.FreeLimit == 0 {
			continue
		}
		if slices.ContainsFunc(lab.assignments(row), func(a Assignment) bool { return a.Deadline.IsZero() }) {
			undated = append(undated, row.Dir)
		}
		if lab.Late == nil || lab.Late.PerDay == 0 && !lab.Late.All {
			unruled = append(unruled, row.Dir)
		}
	}
	if undated != nil {
		p.fail(e, "free_days needs a deadline for every part, because days are used in the order of the deadlines: "+
			"add the missing ones in %s", strings.Join(undated, ", "))
	}
	if unruled != nil {
		p.fail(e, `free_days needs a late penalty for %s: add a line such as "late: {per_day: 10%%}" or `+
			`"late: {per_day: all}"`, strings.Join(unruled, ", "))
	}
}

// Budget returns each student's free days for the term.
func (c *Course) Budget() int {
	if c == nil {
		return 0
	}
	return c.FreeDays
}
