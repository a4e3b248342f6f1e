package marks

import (
	"fmt"
	"strings"
)

// A Span is a number of days that may not be known exactly.
type Span struct {
	Least int `json:"least"`
	Most  int `json:"most"`
}

// Exactly returns the span for a known number.
func Exactly(days int) Span { return Span{days, days} }

// IsExact reports whether the number is known.
func (s Span) IsExact() bool { return s.Least == s.Most }

// Min returns the span of the smaller of two numbers.
func (s Span) Min(other Span) Span { return Span{min(s.Least, other.Least), min(s.Most, other.Most)} }

// Max returns the span of the larger of two numbers.
func (s Span) Max(other Span) Span { return Span{max(s.Least, other.Least), max(s.Most, other.Most)} }

// Or returns the span of a number that is in one of two spans.
func (s Span) Or(other Span) Span { return Span{min(s.Least, other.Least), max(s.Most, other.Most)} }

// Minus returns the days that remain after using some. They never fall below 0.
func (s Span) Minus(used Span) Span {
	return Span{max(0, s.Least-used.Most), max(0, s.Most-used.Least)}
}

// Covers reports whether every number in other is also in s.
func (s Span) Covers(other Span) bool { return s.Least <= other.Least && other.Most <= s.Most }

// Meets reports whether two spans have a number in common.
func (s Span) Meets(other Span) bool { return s.Least <= other.Most && other.Least <= s.Most }

// String returns a text such as "2" or "1 to 3".
func (s Span) String() string {
	if s.IsExact() {
		return fmt.Sprint(s.Most)
	}
	return fmt.Sprintf("%d to %d", s.Least, s.Most)
}

// A Balance says how many free days a student has at a deadline. Package term derives it from the other reports.
type Balance struct {
	Before Span   `json:"before"`        // what the earlier deadlines have left
	Why    string `json:"why,omitempty"` // why Before isn't exact, or ""; it names no student

	// Shared is what the student has used in the reports on this deadline's other parts. A deadline is charged only once.
	Shared Span `json:"shared,omitzero"`
}

// After returns the days that are left if a report on the deadline charges some.
func (b Balance) After(used int) Span { return b.Before.Minus(b.Shared.Max(Exactly(used))) }

// A DaysLeft holds the free days that one of a submission's authors has after its deadline.
type DaysLeft struct {
	Student string `json:"student"`
	Span

	Budget     int  `json:"budget,omitempty"`   // the free days for the whole term; 0 in old reports
	IsOutdated bool `json:"outdated,omitempty"` // the grading assumed other days than are now available, so Span is wrong
}

// DescribeDaysLeft returns a sentence about [Grade.DaysLeft], or "" if the course has no free days.
func (g *Grade) DescribeDaysLeft() string {
	var all []string
	for _, left := range g.DaysLeft {
		if left.IsOutdated {
			return "The free days that are available for this deadline have changed since this grading. The staff will " +
				"grade the work again, which settles the late penalty and the days that are left."
		}
		if left.IsExact() {
			all = append(all, fmt.Sprintf("%s has %d", left.Student, left.Most))
		} else {
			all = append(all, fmt.Sprintf("%s has at most %d, depending on grades that aren't final yet", left.Student, left.Most))
		}
	}
	if all == nil {
		return ""
	}
	text := "Free days left after this deadline: " + strings.Join(all, "; ") + "."
	if c := g.Charge(); len(all) > 1 && c.Days > c.Free {
		text += " Partners can use only the days that all of them have."
	}
	return text
}
