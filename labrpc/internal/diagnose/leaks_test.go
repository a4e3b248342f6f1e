package diagnose

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
)

func TestAdviceFitsWhatLeakedGoroutinesWaitFor(t *testing.T) {
	advice := map[string]string{
		"sleep":               endSleep,
		"chan receive":        endReceive,
		"chan send":           endSend,
		"sync.Cond.Wait":      endCond,
		"sync.WaitGroup.Wait": endGroup,
	}
	for state := range advice {
		left := goroutines.Parse("goroutine 7 [" + state + " (durable), synctest bubble 7]:\n" +
			"distlabs/lab2-election.(*Member).tick(0xc000116000)\n\t/course/lab2-election/member.go:139 +0x1\n")
		require.NotContains(t, whyLeaked(left, func(goroutines.Goroutine) bool { return true }), "Kill")
		why := whyLeaked(left, func(goroutines.Goroutine) bool { return false })
		for other, text := range advice {
			if other == state {
				require.Contains(t, why, text)
			} else {
				require.NotContains(t, why, text)
			}
		}
	}
}
