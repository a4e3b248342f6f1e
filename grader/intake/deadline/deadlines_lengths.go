package deadline

import (
	"fmt"
	"time"

	"distlabs/grader/internal/sheet"
)

// If a student has two extensions of "2 days" and "1 day", the second may replace the first or come on top of it. The
// longer one is applied, and the sum is left to the staff.

// A length is a row that gives extra time.
type length struct {
	entry
	person int // the index among the team's people, or -1 if the row is about the whole team
}

// noteLength remembers a row about the students with an index, if it gives extra time.
func (d *deadlineResolver) noteLength(e entry, i int) {
	if e.more != nil {
		_, person := e.Student(d.students[i])
		d.lengths[i] = append(d.lengths[i], length{entry: e, person: person})
	}
}

// askAboutSums adds an unmatched row for each team that would have more time if one student's lengths were added.
func (d *deadlineResolver) askAboutSums() {
	for i, general := range d.general {
		var rows []entry
		latest := d.Of[i].At
		for _, l := range d.lengths[i] {
			if end, own := d.sumOfLengths(i, l.person); !general.IsZero() && len(own) > 1 && end.After(latest) {
				latest, rows = end, own
			}
		}
		if rows == nil {
			continue
		}
		first, other := rows[0], rows[1]
		problem := fmt.Sprintf("it is unclear whether its %q should be added to the %q on line %d",
			first.Deadline, other.Deadline, other.Line)
		if other.file != first.file {
			problem += " of the roster"
		}
		first.Commit = ""
		isInRoster := first.file != d.dates.Extensions
		obstacle := sheet.Obstacle{Problem: problem, Students: []int{i}, IsSum: true, IsInRoster: isInRoster}
		d.addUnmatched(entry{Row: first.Row, until: latest}, obstacle)
	}
}

// sumOfLengths returns the deadline if all of one person's lengths are added, and the rows that give them.
func (d *deadlineResolver) sumOfLengths(i, person int) (end time.Time, rows []entry) {
	end = d.general[i]
	for _, l := range d.lengths[i] {
		if l.person == person || l.person < 0 {
			end = l.more.After(end, d.zone)
			rows = append(rows, l.entry)
		}
	}
	return end, rows
}
