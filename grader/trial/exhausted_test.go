package trial

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

// A program that exceeds its memory only under the race detector passes.
func TestAPlainRunDecidesAboutMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles many programs for the race detector")
	}
	for _, tc := range []struct {
		name, text string
		onlyRace   bool // there is no plain binary
		rule       string
	}{
		{name: "enough without the detector", text: keepsMemory},
		{name: "never enough", text: keepsAll, rule: "Memory"},
		{name: "no plain binary", text: keepsMemory, onlyRace: true, rule: "Memory"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			course := toyCourse(t)
			course.Labs[0].Limits.Memory = 128 << 20
			suite := suiteOf(t, course, "greet.go", tc.text)
			repeated := false
			s := Schedule{Slots: NewSlots(1)}
			s.Binary = func(ctx context.Context, race bool) (*Binary, error) {
				repeated = repeated || !race
				if !race && tc.onlyRace {
					return nil, errors.New("not built")
				}
				return suite.Binary(ctx, race)
			}
			runs := runsOf(marks.Shot{Race: true, Processors: 2}, "TestGreets0B")
			made, _, err := course.runNext(t.Context(), s, runs)
			require.NoError(t, err)
			require.Equal(t, tc.rule, made[0].Main().Rule)
			require.Equal(t, tc.rule == "", made[0].Verdict == marks.Pass)
			require.Equal(t, runs[0].Shot, made[0].Shot)
			require.True(t, repeated, "the run under the race detector had enough memory")
		})
	}
}
