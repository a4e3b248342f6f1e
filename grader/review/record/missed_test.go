package record

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/class"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

var missedAt = time.Date(2020, 10, 10, 23, 59, 0, 0, time.UTC)

// A timedWork describes a submission. Its times are in days after the deadline.
type timedWork struct {
	day       int
	firstDay  int // of the earliest commit with work, if it is not 0
	extension int
	isStubs   bool
	isUntimed bool
}

// recordOf returns the record after a grading, and its results. The students are numbered from first.
func recordOf(earlier *Record, first int, works ...timedWork) (*Record, []*marks.Grade) {
	lab := markstest.Toy()
	r := &Record{Submissions: make(map[string]class.Facts)}
	var grades []*marks.Grade
	for i, w := range works {
		name := fmt.Sprint("student ", first+i)
		g := marks.Score(lab, marks.Submitted{Student: name}, marks.Plan{}, nil, nil, nil)
		g.AllStubs = w.isStubs
		s := class.Facts{Deadline: deadline.Deadline{At: missedAt.AddDate(0, 0, w.extension)}}
		if !w.isUntimed {
			g.Lateness = &marks.Lateness{HandedIn: missedAt.AddDate(0, 0, w.day).Format(time.RFC3339)}
		}
		if w.firstDay != 0 {
			s.WorkAt = missedAt.AddDate(0, 0, w.firstDay)
		}
		r.Submissions[Key(g)] = s
		r.Students = append(r.Students, &Student{Name: name, Submission: Key(g)})
		grades = append(grades, g)
	}
	r.Continue(earlier)
	r.TrackWork(earlier, lab, grades)
	return r, grades
}

func TestMissedDeadline(t *testing.T) {
	late, untimed := timedWork{day: 8}, timedWork{isUntimed: true}
	stubs, extended := timedWork{day: -9, isStubs: true}, timedWork{day: 8, extension: 30}
	for name, c := range map[string]struct {
		until    time.Duration
		class    []timedWork
		isMissed bool
	}{
		"all too late":             {class: []timedWork{late, late, late}, isMissed: true},
		"too few":                  {class: []timedWork{late, late}},
		"too few with work":        {class: []timedWork{late, late, {day: 8, isStubs: true}}},
		"stubs on time":            {class: []timedWork{late, late, late, stubs}, isMissed: true},
		"one on the seventh day":   {class: []timedWork{late, late, late, {day: 7}}},
		"four in five":             {class: []timedWork{late, late, late, late, {day: -1}}, isMissed: true},
		"three in five":            {class: []timedWork{late, late, late, extended, {day: -1}}},
		"one with an early commit": {class: []timedWork{late, late, {day: 8, firstDay: -1}}},
		"a later closing time":     {until: 8 * 24 * time.Hour, class: []timedWork{late, late, late}},
		"an earlier closing time":  {until: 36 * time.Hour, class: []timedWork{{day: 2}, {day: 2}, {day: 3}}, isMissed: true},
		"one unknown time":         {class: []timedWork{late, late, late, untimed}, isMissed: true},
		"mostly unknown times":     {class: []timedWork{late, late, late, untimed, untimed, untimed}},
		"one extension":            {class: []timedWork{extended, late, late}, isMissed: true},
		"mostly extensions":        {class: []timedWork{late, extended, extended}},
	} {
		r, grades := recordOf(nil, 0, c.class...)
		missed := r.MissedDeadline(marks.Late{Until: c.until}, grades)
		require.Equal(t, c.isMissed, missed != nil, name)
		if c.isMissed {
			require.Equal(t, missedAt, missed.At, name)
		}
	}
}

func TestMissedDeadlineAfterEarlierGradings(t *testing.T) {
	late := timedWork{day: 8}
	isMissed := func(r *Record, grades []*marks.Grade) bool { return r.MissedDeadline(marks.Late{}, grades) != nil }
	onTime, _ := recordOf(nil, 0, timedWork{day: -1})
	require.False(t, isMissed(recordOf(onTime, 1, late, late, late)), "stragglers")
	require.False(t, isMissed(recordOf(onTime, 0, late, late, late)), "the on-time work was replaced")

	tooLate, _ := recordOf(nil, 0, late, late, late)
	require.True(t, isMissed(recordOf(tooLate, 3, late)), "a partial export doesn't settle the question")
	tooLate.ConfirmedDeadline = missedAt
	require.False(t, isMissed(recordOf(tooLate, 0, late, late, late, late)))
	tooLate.ConfirmedDeadline = missedAt.AddDate(0, 0, -1)
	require.True(t, isMissed(recordOf(tooLate, 0, late, late, late)), "another deadline was confirmed")
}
