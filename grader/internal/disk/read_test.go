package disk

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnlessStopped(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	n, err := UnlessStopped(ctx, func() (int, error) { return 1, nil })
	require.NoError(t, err)
	require.Equal(t, 1, n)

	_, err = UnlessStopped(ctx, func() (int, error) {
		stop()
		<-t.Context().Done()
		return 1, nil
	})
	require.ErrorIs(t, err, context.Canceled)
}
