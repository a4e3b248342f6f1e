package run

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

func TestASeedSelectsTheSubtestThatItCameFrom(t *testing.T) {
	short := &result.Result{Test: "TestA", Events: 10}
	long := &result.Result{Test: "TestA/slow", Events: 500}
	for _, c := range []struct {
		name        string
		short, long uint64
		want, other *result.Result
	}{
		{"no seed is given", order.DefaultSeed(short.Test), order.DefaultSeed(long.Test), short, long},
		{"the subtest's seed", order.DefaultSeed(long.Test), order.DefaultSeed(long.Test), long, short},
		{"another seed", 7, 7, short, long},
	} {
		short.Seed, long.Seed = c.short, c.long
		require.True(t, showsMore(c.want, c.other), c.name)
		require.False(t, showsMore(c.other, c.want), c.name)
	}
}
