package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/order"
)

// No test of a row begins if there are too many goroutines, but a test that has begun
// continues.
func TestCrowdedProcess(t *testing.T) {
	p := newProcess(order.Order{Mode: order.Row})
	leave := make(chan struct{})
	defer close(leave)
	require.False(t, p.crowded(t))
	for range crowd {
		go func() { <-leave }()
	}
	require.True(t, p.crowded(t))
	t.Run("subtest", func(t *testing.T) { require.False(t, p.crowded(t)) })
	p.placeOf(t)
	require.False(t, p.crowded(t))
	delete(p.places, t.Name())
	p.order.Mode = order.Single
	require.False(t, p.crowded(t))
}
