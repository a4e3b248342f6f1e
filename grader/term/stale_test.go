package term

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/review"
)

func TestStalePointsAreHeld(t *testing.T) {
	couldSubmit := review.Standing{OpenUntil: day(15)}
	for name, tc := range map[string]struct {
		midterm bool
		student review.Standing
		now     time.Time
		renewal string // "" unless the student is held
	}{
		"closed at the grading":   {now: day(20)},
		"still open":              {student: couldSubmit, now: day(10), renewal: "After 2020-03-15"},
		"closed since":            {student: couldSubmit, now: day(20), renewal: "Get the latest"},
		"midterm, recent grading": {midterm: true, student: couldSubmit, now: day(10).Add(time.Hour)},
		"midterm, old grading":    {midterm: true, student: couldSubmit, now: day(12), renewal: "Get the latest"},
		"new extension":           {student: review.Standing{NewExtension: "line 2"}, now: day(20), renewal: "rename it"},
		"excused":                 {student: review.Standing{OpenUntil: day(15), Excused: true}, now: day(20)},
		"graded by hand":          {student: review.Standing{NewExtension: "line 2", ByHand: new(5.0)}, now: day(20)},
	} {
		t.Run(name, func(t *testing.T) {
			students := []review.Standing{tc.student}
			renewal := holdStale(tc.midterm, new(stateOf("out", "lab0-toy", day(10))), students, tc.now)
			require.Contains(t, renewal, tc.renewal)
			require.Equal(t, tc.renewal != "", renewal != "")
			require.Equal(t, tc.renewal != "", students[0].Open != "")
		})
	}
}
