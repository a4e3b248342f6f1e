package class

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

func TestOnlyAWholeNameMakesARepositoryAStudentsOwn(t *testing.T) {
	require.True(t, hasWords("lab1-Ada_Lee", "ada-lee"))
	require.False(t, hasWords("lab1-adam", "ada"))
}

// Moodle's delay counts from the deadline, 10 October at 23:59, and doesn't depend on the zone of the worksheet's time.
func TestTimeByDelay(t *testing.T) {
	for _, tc := range []struct {
		delay, shown string
		penalty      int // 0 if there is no doubt
	}{
		{"1 day 2 hours", "12 October 2025, 2:30 AM", 0},
		{"1 day 2 hours", "11 October 2025, 11:00 PM", 2},
		{"1 day", "11 October 2025, 9:30 PM", 2},
		{"22 hours 5 mins", "12 October 2025, 4:04 AM", 1},
		{"1 day 10 hours", "12 October 2025, 7:00 AM", 0}, // another zone, but the same day
		{"2 hours 1 min", "14 October 2025, 2:00 AM", 1},  // Moodle's due date is later
		{"3 days 2 hours", "12 October 2025, 2:00 AM", 0}, // the class got two more days in course.yaml
	} {
		row := people.Row{Status: "Submitted for grading - " + tc.delay + " late", Modified: "Sunday, " + tc.shown}
		c := &Class{Inputs: Inputs{
			Lab:   &marks.Lab{Late: marks.Late{PerDay: 1}},
			Dates: &deadline.Dates{CourseDeadline: "2025-10-10 23:59", Zone: "UTC"},
		}}
		e := &Entry{class: c, Team: people.Team{Rows: []people.Row{row}}}
		due, err := c.Dates.General()
		require.NoError(t, err)
		at := e.timeByDelay(intake.Source{At: row.Submitted(time.UTC), Deadline: due})
		require.Equal(t, tc.penalty, c.Lab.Late.Charge(marks.Timing{At: at, Deadline: due}).Cost, tc)
	}
}
