package people

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/internal/calendar"
)

// Moodle writes times in the language of the teacher:
//
//	Monday, 30 November 2026, 11:10 PM
//	Monday, November 30, 2026, 11:10 PM
//	segunda-feira, 30 de novembro de 2026 às 23:10
//	segunda, 30 nov. 2026, 23:10
const clockPattern = `(?P<year>\d{4})\D+(?P<hour>\d{1,2})(?::| ?h ?)(?P<minute>\d\d)(?::\d\d)? ?(?P<half>[\p{L}. ]*)`

var moodleTimes = []*regexp.Regexp{
	regexp.MustCompile(`\b(?P<day>\d{1,2})(?:\.|º|er)? (?:de )?(?P<month>\p{L}+)[.,]* (?:del? )?` + clockPattern),
	regexp.MustCompile(`(?P<month>\p{L}+)\.? (?P<day>\d{1,2}),? ` + clockPattern),
}

// Words after a time of day.
var (
	morning      = regexp.MustCompile(`^(a\.? ?m\b|до полудня|vorm\.)`)
	afternoon    = regexp.MustCompile(`^(p\.? ?m\b|после полудня|nachm\.)`)
	oClock       = regexp.MustCompile(`^(h|hs|hrs|uhr|uur)\b`)
	abbreviation = regexp.MustCompile(`^\p{L}{1,3}($|[. ])`)
)

// months are the beginnings of the names of the months in the languages of the worksheets, in lower case.
var months = [...]string{
	"jan jän ene gen янв", "feb fév fev фев", "mar mär mrz maa mrt мар", "apr avr abr апр",
	"may mai mag mei мая май", "jun juin giu июн", "jul juil lug июл", "aug aoû aou ago авг",
	"sep set сен", "oct okt ott out окт", "nov ноя", "dec dez déc dic дек",
}

// readMoodleTime returns the time in a cell of a grading worksheet, or the zero time.
func readMoodleTime(text string, zone *time.Location) time.Time {
	text = strings.ToLower(strings.Join(strings.Fields(text), " ")) // there can be non-breaking spaces
	for _, pattern := range moodleTimes {
		if m := pattern.FindStringSubmatch(text); m != nil {
			return timeOf(func(name string) string { return m[pattern.SubexpIndex(name)] }, zone)
		}
	}
	return time.Time{}
}

// timeOf returns the time with the parts that a pattern has found, or the zero time if there is no such time.
func timeOf(part func(name string) string, zone *time.Location) time.Time {
	number := func(name string) int {
		n, _ := strconv.Atoi(part(name)) // digits
		return n
	}
	begins := func(name string) bool { return strings.HasPrefix(part("month"), name) }
	month := slices.IndexFunc(months[:], func(names string) bool {
		return slices.ContainsFunc(strings.Fields(names), begins)
	})
	hour := number("hour")
	if month < 0 || hour > 23 || number("minute") > 59 {
		return time.Time{}
	}
	switch half := part("half"); {
	case morning.MatchString(half):
		hour %= 12
	case afternoon.MatchString(half):
		hour = hour%12 + 12
	case hour <= 12 && abbreviation.MatchString(half) && !oClock.MatchString(half):
		return time.Time{} // it may mean the afternoon
	}
	at := time.Date(number("year"), time.Month(month+1), number("day"), hour, number("minute"), 0, 0, zone)
	if at.Day() != number("day") {
		return time.Time{}
	}
	return calendar.Clamp(at)
}
