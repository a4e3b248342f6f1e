package chaos

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

// cluster is a cluster of five nodes without processes.
type cluster struct {
	mu     sync.Mutex
	down   [5]bool // guarded by mu, like the fields below
	paused [5]bool
	groups [][]int
	fails  bool

	services []control.Service
}

func (c *cluster) Status() (control.Status, error) {
	s := control.Status{Nodes: make([]control.Node, len(c.down)), Services: c.services}
	return s, nil
}

// set changes a field of a node that must be the opposite before.
func (c *cluster) set(field *[5]bool, node int, value bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if field[node] == value || c.fails {
		return fmt.Errorf("node %d is like that already", node)
	}
	field[node] = value
	return nil
}

func (c *cluster) Kill(node int) error   { return c.set(&c.down, node, true) }
func (c *cluster) Start(node int) error  { return c.set(&c.down, node, false) }
func (c *cluster) Pause(node int) error  { return c.set(&c.paused, node, true) }
func (c *cluster) Resume(node int) error { return c.set(&c.paused, node, false) }
func (c *cluster) Partition(groups ...[]int) error {
	c.groups = groups
	if len(groups) > 0 && len(slices.Concat(groups...)) != 5 {
		return errors.New("a partition must contain all nodes")
	}
	return nil
}

func quiet() (resume func()) { return func() {} }

// services returns one service, or two with three and two nodes. Node 3 is a leader.
func services(groups int) []control.Service {
	all := control.Divide(5, groups)
	all[groups].Leader = 3
	return all
}

// faults returns what happens in a minute with a seed.
func faults(t *testing.T, seed uint64, groups int) (story []string) {
	synctest.Test(t, func(t *testing.T) {
		c, began := &cluster{services: services(groups)}, time.Now()
		var mu sync.Mutex
		r := rand.New(rand.NewPCG(seed, 0))
		f := Faults{Cluster: c, Quiet: quiet, Rand: r, Report: func(node int, what string) {
			mu.Lock()
			defer mu.Unlock()
			story = append(story, fmt.Sprintf("%v %d %s", time.Since(began), node, what))
		}}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		require.NoError(t, f.Run(ctx))
		require.Equal(t, time.Minute, time.Since(began))
		require.Zero(t, c.down)
		require.Zero(t, c.paused)
		require.Empty(t, c.groups)
	})
	slices.Sort(story) // nodes are killed at the same time
	return story
}

func TestFaultsEnd(t *testing.T) {
	var all string
	for seed := range uint64(100) {
		groups := int(seed % 2)
		story := faults(t, seed, groups)
		require.Equal(t, story, faults(t, seed, groups))
		require.Greater(t, len(story), 20)
		all += strings.Join(story, "\n")
	}
	for _, what := range []string{"crash", "pause", "partition", "the leader is cut off"} {
		if what != "pause" || runtime.GOOS != "windows" {
			require.Contains(t, all, " "+what)
		}
	}
}

func TestErrorEndsFaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := Faults{
			Cluster: &cluster{fails: true, services: services(0)},
			Quiet:   quiet,
			Rand:    rand.New(rand.NewPCG(1, 0)),
			Report:  func(int, string) {},
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		require.Error(t, f.Run(ctx))
	})
}
