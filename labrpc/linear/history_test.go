package linear_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/linear"
)

// A counter adds its input and returns the sum.
var counter = linear.Model[int, int, int]{Step: func(sum, more int) (int, int) { return sum + more, sum + more }}

// Clients count concurrently in a synctest bubble, with and without a lock. The check
// takes no virtual time.
func TestManyClients(t *testing.T) {
	for _, locked := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			h := linear.NewHistory(counter, func() time.Duration { return time.Since(began) })
			var mu sync.Mutex
			sum := 0
			var busy sync.WaitGroup
			for number := range 20 {
				client := h.Client(number)
				busy.Go(func() {
					for range 50 {
						op := client.Begin("sum", 1)
						mu.Lock()
						old := sum
						if !locked {
							mu.Unlock()
							time.Sleep(time.Millisecond)
							mu.Lock()
						}
						sum = old + 1
						mu.Unlock()
						op.End(old + 1)
					}
				})
			}
			busy.Wait()
			before := time.Now()
			report := h.Check()
			require.Equal(t, before, time.Now())
			require.Equal(t, 1000, report.Calls)
			require.Equal(t, 1, report.Keys)
			if locked {
				require.Equal(t, linear.Legal, report.Verdict)
			} else {
				require.Equal(t, linear.Illegal, report.Verdict)
			}
		})
	}
}

func TestEndedTwice(t *testing.T) {
	h := linear.NewHistory(counter, func() time.Duration { return 0 })
	require.Same(t, h.Client(1), h.Client(1))
	op := h.Client(1).Begin("x", 1)
	op.End(1)
	require.PanicsWithValue(t, "linear: a call on x ended twice", func() { op.End(1) })
}

// Keys are checked separately. Of two keys that fail, the one that failed first is
// reported.
func TestKeys(t *testing.T) {
	h := linear.NewHistory(counter, func() time.Duration { return 0 })
	c := h.Client(1)
	c.Begin("a", 1).End(1)
	c.Begin("b", 1).End(1)
	require.Equal(t, linear.Legal, h.Check().Verdict)
	c.Begin("c", 2).End(7)
	c.Begin("a", 3).End(8)
	report := h.Check()
	require.Equal(t, linear.Illegal, report.Verdict)
	require.True(t, strings.HasPrefix(report.Breach.Text, "client 1's 2 returned 7"), report.Breach.Text)
	require.Contains(t, report.Breach.Text, "Expected 2.")
	require.Equal(t, 3, report.Keys)
	require.Equal(t, "illegal", report.Verdict.String())
}

// A stale result, which was right earlier, gets other lines than the remaining wrong results.
func TestExplain(t *testing.T) {
	for _, c := range []struct {
		name   string
		read   result
		called bool
	}{{"stale", is("a", 1), false}, {"a change was made twice", is("a", 3), true}} {
		t.Run(c.name, func(t *testing.T) {
			s := newScene()
			called := false
			s.Explain = func(key string, _ time.Duration) []string {
				called = true
				return []string{"about " + key}
			}
			s.ExplainStale = func(key string, _ time.Duration) []string { return []string{"stale " + key} }
			s.do(1, putX("a"), made(1))
			s.do(1, putX("b"), made(2))
			s.do(2, getX(), c.read)
			report := s.Check()
			require.Equal(t, linear.Illegal, report.Verdict)
			require.Equal(t, c.called, called)
			require.Equal(t, c.called, slices.Contains(report.Breach.Detail, "about x"))
			require.Equal(t, !c.called, report.Breach.Detail[0] == "stale x")
		})
	}
}
