package testprocess

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRepetition(t *testing.T) {
	errBroken := errors.New("broken")
	judgements := map[byte]Judgement{'.': Passed, 'F': Failed, 'S': FailedSlowly}
	for _, c := range []struct {
		runs   string // E is an error
		enough int
		want   Tally
		err    error
	}{
		{".....", 2, Tally{Failed: 0, Runs: 5}, nil},
		{"....F", 2, Tally{Failed: 1, Runs: 5}, nil},
		{".F.FF", 2, Tally{Failed: 2, Runs: 4}, nil},
		{"FFFFF", 0, Tally{Failed: 5, Runs: 5}, nil},
		{".SFFF", 2, Tally{Failed: 1, Runs: 2}, nil},
		{"F.E.F", 2, Tally{Failed: 1, Runs: 2}, errBroken},
	} {
		for parallel := range 4 {
			judged := ""
			tally, err := Repetition[byte]{
				Times:    len(c.runs),
				Enough:   c.enough,
				Parallel: parallel,
				Run: func(_ context.Context, number int) (byte, error) {
					if c.runs[number] == 'E' {
						return 0, errBroken
					}
					return c.runs[number], nil
				},
				Judge: func(run byte) Judgement {
					judged += string(run)
					return judgements[run]
				},
			}.Do(t.Context())
			require.Equal(t, c.err, err, c.runs)
			require.Equal(t, c.want, tally, c.runs)
			require.Equal(t, c.runs[:tally.Runs], judged)
		}
	}
}
