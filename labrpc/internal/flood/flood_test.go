package flood

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

func TestDetector(t *testing.T) {
	every := func(pause time.Duration) func(*Detector, int) time.Duration {
		return func(_ *Detector, i int) time.Duration { return time.Duration(i) * pause }
	}
	for _, c := range []struct {
		name    string
		next    func(d *Detector, i int) time.Duration // returns the time of call i
		isFlood bool
	}{
		{name: "nanoseconds", next: every(50), isFlood: true},
		{name: "microseconds", next: every(50 * time.Microsecond), isFlood: true},
		{name: "a proper pause", next: every(tinyPause)},
		{name: "all at once", next: every(0)},
		{name: "timers that fire close together", next: func(_ *Detector, i int) time.Duration {
			return time.Duration(i/coincidences)*time.Millisecond + time.Duration(i)
		}},
		{name: "occasional bursts", next: func(_ *Detector, i int) time.Duration {
			return time.Duration(i/1000)*time.Second + time.Duration(i)
		}},
		{name: "prompted by messages", next: func(d *Detector, i int) time.Duration {
			d.Observe(&trace.Event{Kind: trace.Deliver, Node: 1, At: time.Duration(i)})
			return time.Duration(i)
		}},
		{name: "prompted by the test", next: func(d *Detector, i int) time.Duration {
			d.TestActed()
			return time.Duration(i)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var d Detector
			found := false
			for i := range 3 * limit {
				s := d.Add(Route{From: 1, To: 2, Method: "Node.Ping"}, c.next(&d, i))
				found = found || s != nil
			}
			require.Equal(t, c.isFlood, found)
		})
	}
}
