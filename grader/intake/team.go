package intake

import (
	"distlabs/grader/internal/calendar"
	"distlabs/grader/people"
)

// Teams returns the names and people by which a list can refer to each submission.
func Teams(sources []Source) []people.Team {
	all := make([]people.Team, len(sources))
	for i, h := range sources {
		all[i] = h.Team()
	}
	return all
}

// Team returns the names and people by which a list can refer to the submission.
func (h Source) Team() people.Team {
	return people.Team{Names: append([]string{h.Student}, h.Keys...), People: h.People}
}

// DaysLate returns the number of late days, rounded up. A late day ends when the clock shows the deadline's
// time of day again, so it can last 23 or 25 hours.
//
// In an export, both times can have a fixed offset. If these differ by up to an hour, the clocks have changed in
// between.
func (h Source) DaysLate() (days int) { return calendar.LateDays(h.At, h.Deadline) }
