package why

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestNothingFound(t *testing.T) {
	for want, tried := range map[string]Tried{
		"no public test depends on it. A hidden test might need it.":                                {},
		"no public test depends on it, and 20 random schedules passed. Another run may still fail.": {Schedules: 20},
		"3 runs of the public tests and 20 random schedules passed. Another run may still fail.": {
			Tests:     3,
			Schedules: 20,
		},
	} {
		a := Answer{Kind: Nothing, Tried: tried}
		require.Equal(t, "Without this line, no failure was found: "+want, a.Heading())
	}
	for want, tried := range map[string]Tried{
		"3 runs of the public tests passed, but there was no time left for 1 test.": {
			Tests:      3,
			Unfinished: 1,
		},
		"there was no time left for 5 tests. The computer is busy with other work.": {
			Unfinished: 5,
			Busy:       true,
		},
		"1 random schedule passed, but there was no time left for 5 tests. The computer is busy with other work.": {
			Schedules:  1,
			Unfinished: 5,
			Busy:       true,
		},
	} {
		a := Answer{Kind: Nothing, Tried: tried}
		require.Equal(t, "Without this line, the search is incomplete: "+want, a.Heading())
		require.Equal(t, "no time", a.Margin())
	}
}

func TestUnreached(t *testing.T) {
	a := Answer{Kind: Unreached}
	require.Equal(t, "No public test runs this line. A hidden test may need it.", a.Heading())
	a.Tried.Schedules = 20
	require.Equal(t, "No public test runs this line, and without it, no rule was violated in 20 random schedules. "+
		"A hidden test may need it.", a.Heading())
	a.Text = "OneVote"
	require.Contains(t, a.Heading(), "your program violates OneVote with or without this line")
}

func TestBusy(t *testing.T) {
	now := time.Now()
	for _, c := range []struct {
		ends  time.Duration
		spent time.Duration
		want  bool
	}{{-time.Second, time.Second, true}, {-time.Second, 3 * time.Second, false}, {time.Hour, 0, false}} {
		q := question{ends: now.Add(c.ends), limit: 4 * time.Second, spent: c.spent}
		require.Equal(t, c.want, q.isBusy())
	}
}
