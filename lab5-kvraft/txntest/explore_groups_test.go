package txntest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

func TestSchedulesKeepLinks(t *testing.T) {
	echo := labrpc.Link{Delay: Steady.Delay, Duplicate: 1, ReorderBy: labrpc.Fixed(45 * time.Second)}
	for _, link := range []labrpc.Link{{}, Steady, Uneven, Bad, echo, {Loss: 1}, {RepliesOnly: true}} {
		read, err := parseLink(linkText(link))
		require.NoError(t, err)
		require.Equal(t, link, read)
	}
	for _, text := range []string{"", "speed 3", "delay soon", "loss much"} {
		_, err := parseLink(text)
		require.Error(t, err, text)
	}
	require.LessOrEqual(t, longestDelay(Bad), BadDelay)
}
