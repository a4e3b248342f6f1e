package cli

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks/markstest"
	"distlabs/grader/marks/settings"
	"distlabs/grader/release/changes"
)

func TestChangedTestsBringAWarningUntilTheClosingTime(t *testing.T) {
	const text = "zone: UTC\nlate: {per_day: 10%, until: 7 days}\nlabs:\n  lab0-toy: {deadline: 2020-01-10}\n"
	stated, err := settings.Parse([]byte(text), markstest.Toys(), nil)
	require.NoError(t, err)
	graded := stated.Apply(markstest.Toys(), nil)[0]
	warnsOn := func(day int, lab changes.Lab) bool {
		return warningsAboutReleased(stated, &graded, lab, time.Date(2020, 1, day, 12, 0, 0, 0, time.UTC)) != nil
	}
	lab := changes.Lab{Dir: graded.Dir, Lines: []string{"the late policy has changed"}}
	require.True(t, warnsOn(10, lab))
	require.False(t, warnsOn(11, lab))

	lab.HasOtherTests = true
	require.True(t, warnsOn(17, lab))
	require.False(t, warnsOn(18, lab))
}
