package cluster

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

// Only requests of clients count, and only while a page asks for them.
func TestMeter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		describe := func(state []byte) *control.Saved {
			return &control.Saved{Name: "state", Text: string(state)}
		}
		m := &meter{servers: 3, saved: describe, states: new(states).read}
		state := []byte("x")
		m.state.Store(&state)
		m.answered(3, time.Second)
		require.Nil(t, m.read())

		m.extend()
		require.Equal(t, &control.Measured{Saved: describe(state)}, m.read())
		for i := range 100 {
			m.answered(3, time.Duration(i)*time.Millisecond)
			m.answered(2, time.Hour)
		}
		time.Sleep(measureEvery)
		want := &control.Measured{
			Requests: 200,
			Median:   50 * time.Millisecond,
			Most:     99 * time.Millisecond,
			Saved:    describe(state),
		}
		require.Equal(t, want, m.read())
		time.Sleep(Measuring)
		require.Nil(t, m.read())
		m.answered(3, time.Second)
		m.extend()
		require.Zero(t, m.read().Requests)
	})
}

func TestStatesAreNoNewerThanTheSavedState(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		applied := "1"
		m := &meter{
			saved:  func([]byte) *control.Saved { return new(control.Saved) },
			states: func() map[string]string { return map[string]string{"applied": applied} },
		}
		m.state.Store(new([]byte))
		shown := func() string {
			m.read()
			return m.readStates()["applied"]
		}
		m.extend()
		require.Equal(t, "1", shown())
		applied = "2"
		require.Equal(t, "1", shown())
		time.Sleep(measureEvery)
		require.Equal(t, "2", shown())
		applied = "3"
		time.Sleep(Measuring)
		require.Equal(t, "3", shown())
	})
}
