package cli

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/settings"
)

func TestEarlySolutions(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2030, 3, n, 12, 0, 0, 0, time.UTC) }
	parts := []settings.Part{{Name: "4A", Deadline: day(1)}, {Name: "4B", Deadline: day(10)}}
	course := &settings.Course{Labs: []settings.Lab{
		{Dir: "closes", Parts: parts, Late: &settings.Late{Until: 7 * 24 * time.Hour}},
		{Dir: "due", Parts: parts},
		{Dir: "released", Parts: parts},
		{Dir: "undated"},
	}}
	labs := append(course.LabNames(), "unused")
	isNew := func(lab string) bool { return lab != "released" }
	for today, want := range map[int][]string{9: {"closes .*03-17", "due .*03-10"}, 16: {"closes"}, 18: nil} {
		warnings := earlySolutions(course, labs, isNew, day(today))
		require.Len(t, warnings, len(want))
		for i := range want {
			require.Regexp(t, want[i], warnings[i])
		}
	}
	require.Empty(t, earlySolutions(nil, labs, isNew, day(1)))
}
