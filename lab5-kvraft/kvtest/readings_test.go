package kvtest

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadingOfAGet(t *testing.T) {
	over := reading{began: 1 * ms, returned: 5 * ms, index: 3, ok: true}
	shared := reading{began: 8 * ms, returned: 12 * ms, index: 4, ok: true}
	own := reading{began: 10 * ms, returned: 15 * ms, index: 6, ok: true}
	failed := reading{began: 10 * ms, returned: 15 * ms, index: 6}
	late := reading{began: 10 * ms, returned: 25 * ms, index: 7, ok: true}
	describe := func(all ...reading) string { return describeReading(all, "server 0", 10*ms, 20*ms) }

	require.Contains(t, describe(over, shared, own, late), "index 6")
	require.Contains(t, describe(over, shared, late), "index 4")
	require.Contains(t, describe(failed), "false")
	require.NotContains(t, describe(over, late), "index")
}
