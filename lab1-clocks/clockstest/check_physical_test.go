package clockstest

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/trace"
)

const ms = time.Millisecond

var noon = time.Date(2000, 1, 1, 12, 0, 0, 0, time.UTC)

// requireRule checks that err is the violation of a rule, or nil if rule is "".
func requireRule(t *testing.T, rule string, err error) {
	t.Helper()
	if rule == "" {
		require.NoError(t, err)
		return
	}
	var b *trace.RuleError
	require.True(t, errors.As(err, &b), "no violation of %s", rule)
	require.Equal(t, rule, b.Rule, b.Text)
	require.NotEmpty(t, b.Why)
}

// at returns a reading at a given true time after noon. shown and hardware are the
// differences of the two clocks from the true time.
func at(after, shown, hardware, bound time.Duration) Reading {
	now := noon.Add(after)
	return Reading{Client: 1, True: now, Shown: now.Add(shown), Hardware: now.Add(hardware), Bound: bound, Set: true}
}

// fresh returns a reading before the first exchange.
func fresh(after, shown, hardware, bound time.Duration) Reading {
	r := at(after, shown, hardware, bound)
	r.Set = false
	return r
}

func TestClockChecker(t *testing.T) {
	const unknown = clocksapi.UnknownError
	syncing := fresh(time.Second, 5*ms, 0, 9*ms)
	syncing.Syncing = true
	for _, x := range []struct {
		name     string
		rule     string
		readings []Reading
	}{
		{"never set", "", []Reading{fresh(0, 9*ms, 9*ms, unknown), fresh(time.Second, 9*ms, 9*ms, unknown)}},
		{"differs from its hardware clock", FreeRunning, []Reading{fresh(0, 0, 9*ms, unknown)}},
		{"has a bound before it was set", ErrorBound, []Reading{fresh(0, 9*ms, 9*ms, 20*ms)}},
		{"first exchange in progress", "", []Reading{fresh(0, 0, 0, unknown), syncing}},
		{"applies a correction", "",
			[]Reading{at(0, 100*ms, 0, 100*ms), at(time.Second, ms, 0, ms), at(2*time.Second, 0, 0, ms)}},
		{"slows down as much as it may", "", []Reading{at(0, 50*ms, 0, 50*ms), at(500*ms, 0, 0, 50*ms)}},
		{"steps back", Monotonic, []Reading{at(0, 100*ms, 0, 100*ms), at(50*ms, 0, 0, 100*ms)}},
		{"jumps ahead", SlewLimit, []Reading{at(0, -100*ms, 0, 100*ms), at(10*ms, 0, 0, 100*ms)}},
		{"slows down too much", SlewLimit, []Reading{at(0, 100*ms, 0, 100*ms), at(500*ms, 0, 0, 100*ms)}},
		{"drifts with its hardware", "", []Reading{at(0, 0, 0, ms), at(time.Second, 10*ms, 10*ms, 10*ms)}},
		{"drifts out of its bound", ErrorBound, []Reading{at(0, 0, 0, ms), at(time.Second, 10*ms, 10*ms, 9*ms)}},
		{"is slow by more than its bound", ErrorBound, []Reading{at(0, -2*ms, 0, ms)}},
	} {
		t.Run(x.name, func(t *testing.T) {
			c := ClockChecker{Slew: 0.1}
			var err error
			for _, r := range x.readings {
				require.NoError(t, err, "an earlier reading violated a rule")
				err = c.Observe(r)
			}
			requireRule(t, x.rule, err)
		})
	}
}

// Times that differ by years must not look nearly the same.
func TestTimesOfDifferentDaysHaveDates(t *testing.T) {
	a, b := clocks(noon, noon.Add(ms))
	require.Equal(t, []string{"12:00:00.000000", "12:00:00.001000"}, []string{a, b})
	a, b = clocks(noon.AddDate(-30, 0, 0), noon)
	require.Equal(t, []string{"1970-01-01 12:00:00.000000", "2000-01-01 12:00:00.000000"}, []string{a, b})
	a, _ = clocks(time.Time{}, noon)
	require.Equal(t, "the zero time", a)
}

func TestSkewChecker(t *testing.T) {
	c := SkewChecker{MaxSkew: ms}
	requireRule(t, "", c.Observe(nil))
	requireRule(t, "", c.Observe([]Reading{at(0, ms, 0, 0), at(0, 2*ms, 0, 0), at(0, ms+ms/2, 0, 0)}))
	require.Equal(t, ms, c.Worst)
	requireRule(t, SkewBound, c.Observe([]Reading{at(0, ms, 0, 0), at(0, 0, 0, 0), at(0, -ms/2, 0, 0)}))
	require.Equal(t, ms+ms/2, c.Worst)
}

func TestCheckExchange(t *testing.T) {
	d := clocksapi.Discipline{Drift: 1e-5, MinDelay: 5 * ms, MaxRTT: 100 * ms}
	exchange := func(took, off, stated time.Duration) Exchange {
		return Exchange{
			Client:   1,
			OK:       true,
			True:     noon,
			Took:     took,
			Estimate: clocksapi.Estimate{Time: noon.Add(off), Error: stated, RTT: took},
		}
	}
	failed := exchange(time.Second, 0, 0)
	failed.OK = false
	mismeasured := exchange(50*ms, 0, 20*ms)
	mismeasured.Estimate.RTT = 25 * ms
	for _, x := range []struct {
		name     string
		rule     string
		exchange Exchange
	}{
		{"right", "", exchange(50*ms, 0, 20*ms)},
		{"wrong by the whole bound", "", exchange(50*ms, -20*ms, 20*ms)},
		{"wrong by more", CristianBound, exchange(50*ms, -21*ms, 21*ms)},
		{"wrong by more than its Error", CristianBound, exchange(50*ms, 15*ms, 10*ms)},
		{"bound too large", CristianBound, exchange(50*ms, 0, 25*ms)},
		{"wrong RTT", CristianBound, mismeasured},
		{"just in time", "", exchange(100*ms, 0, 45*ms)},
		{"late", LateReply, exchange(101*ms, 0, 45*ms)},
		{"late and ignored", "", failed},
	} {
		t.Run(x.name, func(t *testing.T) { requireRule(t, x.rule, checkExchange(d, x.exchange, 0)) })
	}

	// A clock that loses 1 % measures 49.5 ms. The error of the estimate is 20.25 ms, and the
	// formula of the handout results in 20.245 ms.
	d.Drift = 0.01
	slow := exchange(50*ms, -20250*time.Microsecond, 20245*time.Microsecond)
	slow.Estimate.RTT = 49500 * time.Microsecond
	require.NoError(t, checkExchange(d, slow, 0))
}
