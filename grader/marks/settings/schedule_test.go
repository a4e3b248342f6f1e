package settings

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

func worth(points int) []marks.Test { return []marks.Test{{Points: points}} }

// ladder is a course in which each part builds on the previous one.
var ladder = []marks.Lab{
	{Dir: "lab1-a", Parts: []marks.Part{
		{Name: "1A", Tests: worth(1)},
		{Name: "1B", Tests: worth(2), On: []string{"1A"}},
		{Name: "1C", Tests: worth(4), On: []string{"1B"}},
	}},
	{Dir: "lab2-b", On: []string{"lab1-a"}, Parts: []marks.Part{{Name: "2A", Tests: worth(8), On: []string{"1C"}}}},
}

func TestSchedule(t *testing.T) {
	for _, tc := range []struct {
		name, labs string
		schedule   []string
		last       string // lab 1's last deadline
		warnings   int
	}{
		{name: "no deadlines", labs: "lab1-a: {}", last: "0001-01-01"},
		{
			name:     "one time in two spellings",
			labs:     "lab1-a: {deadline: 2030-01-09, parts: {1A: {}, 1B: {deadline: 2030-01-09 23:59, bonus: true}}}",
			schedule: []string{"2030-01-09 [1A 1B] 1+2"},
			last:     "2030-01-09",
		},
		{
			name:     "a part without a deadline",
			labs:     "lab1-a: {parts: {1A: {}, 1B: {deadline: 2030-01-02}}}",
			schedule: []string{"2030-01-02 [1B] 2+0", " [1A] 1+0"},
			last:     "2030-01-02",
		},
		{
			name:     "prerequisites without points",
			labs:     "lab1-a: {deadline: 2030-01-09, parts: {1C: {deadline: 2030-01-02}}}",
			schedule: []string{"2030-01-02 [1C] 4+0"},
			last:     "2030-01-02",
		},
		{
			name:     "due before an indirect prerequisite",
			labs:     "lab1-a: {deadline: 2030-01-02, parts: {1A: {deadline: 2030-01-09}, 1C: {}}}",
			schedule: []string{"2030-01-02 [1C] 4+0", "2030-01-09 [1A] 1+0"},
			last:     "2030-01-09",
			warnings: 1,
		},
		{
			name:     "due before another lab",
			labs:     "lab1-a: {deadline: 2030-01-09}, lab2-b: {deadline: 2030-01-02}",
			schedule: []string{"2030-01-02 [2A] 8+0", "2030-01-09 [1A 1B 1C] 7+0"},
			last:     "2030-01-09",
			warnings: 1,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c, err := Parse([]byte("zone: UTC\nlabs: {"+tc.labs+"}"), ladder, nil)
			require.NoError(t, err)
			var schedule []string
			for _, a := range c.Schedule(WithPrerequisites(ladder, c.Graded(ladder, nil), c.LabNames())...) {
				schedule = append(schedule, fmt.Sprintf("%s %v %d+%d", a.Due, a.Parts, a.Points, a.Bonus))
			}
			require.Equal(t, tc.schedule, schedule)
			require.Equal(t, tc.last, c.Lab("lab1-a").LastDeadline().Format("2006-01-02"))
			require.Len(t, append(c.OrderWarnings(ladder, "lab1-a"), c.OrderWarnings(ladder, "lab2-b")...), tc.warnings)
		})
	}
}

func TestAPartsDeadlineNeedsAZone(t *testing.T) {
	_, err := Parse([]byte("labs: {lab1-a: {parts: {1A: {deadline: 2030-01-02}}}}"), ladder, nil)
	require.ErrorContains(t, err, "needs a time zone")
}
