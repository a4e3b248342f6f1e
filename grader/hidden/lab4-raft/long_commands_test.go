package raft_test

import (
	"strings"
	"testing"

	"distlabs/labrpc/simtest"
)

// A follower was away while long and short commands were committed, and texts and numbers that are unusual. It must
// receive all of them in order, also from a leader that limits the size of its messages.
func TestLongAndShortCommands4B(t *testing.T) {
	run(t, tolerant(options{Servers: 3}), func(c *cluster) {
		c.Commit("first")
		away := c.Others(c.WaitForLeader())[0]
		c.Isolate(away)
		commands := []any{
			strings.Repeat("a", 600),
			strings.Repeat("b", 600),
			strings.Repeat("c", 600),
			strings.Repeat("d", 200_000),
		}
		for _, number := range simtest.Numbers() {
			commands = append(commands, number)
		}
		for _, text := range simtest.Texts() {
			commands = append(commands, text)
		}
		leader := c.WaitForLeaderAmong(c.Others(away))
		c.WaitForProposal(c.ProposeAt(leader, commands...), c.Others(away))
		c.Heal()
		c.Commit("last")
	})
}
