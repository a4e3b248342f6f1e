package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// No test of a row begins if there are too many goroutines, but a test that has begun
// continues.
func TestCrowdedProcess(t *testing.T) {
	defer func(file string) { *rowFlag = file }(*rowFlag)
	defer func(was bool) { abandoned = was }(abandoned)
	abandoned = false
	leave := make(chan struct{})
	defer close(leave)
	*rowFlag = "a file"
	require.False(t, crowded(t))
	for range crowd {
		go func() { <-leave }()
	}
	require.True(t, crowded(t))
	t.Run("subtest", func(t *testing.T) { require.False(t, crowded(t)) })
	placeOf(t)
	require.False(t, crowded(t))
	delete(places, t.Name())
	*rowFlag = ""
	require.False(t, crowded(t))
}
