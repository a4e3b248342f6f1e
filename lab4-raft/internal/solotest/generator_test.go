package solotest

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	raft "distlabs/solutions/lab4-raft"
)

// reference returns the configuration for our solution.
func reference(part string) Config {
	return Config{
		Part: part,
		Make: func(env *labrpc.Env, o raftapi.Options, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
			return raft.MakeWith(env, o, applyCh)
		},
		Decode: func(state []byte) (saved raftapi.Saved, err error) {
			err = labgob.NewDecoder(bytes.NewReader(state)).Decode(&saved)
			return saved, err
		},
		Options: func(servers int) simtest.Options { return simtest.Options{Nodes: servers} },
	}
}

// A census counts the inputs of runs by their class.
type census struct {
	*run
	counts map[string]int
}

func (c census) violates(rule, format string, args ...any) {
	narrator{c.run}.violates(rule, format, args...)
}

func (c census) count(class string, is bool) {
	if is {
		c.counts[class]++
	}
}

// tell receives each input before the specification does.
func (c census) tell(format string, args ...any) {
	narrator{c.run}.tell(format, args...)
	switch format {
	case tellRequest:
		m, log := args[1].(request), c.logs[0]
		fits := m.method != requestVote && m.term >= c.term && log.has(m.prev)
		c.count("a request of an old term", m.term < c.term)
		c.count("a candidate with an older log", m.method == requestVote && log.newer(m.last))
		c.count("entries that do not fit", m.method == appendEntries && m.term >= c.term && !fits)
		c.count("a conflict", fits && !log.has(m.last) && !m.last.has(log))
		c.count("a snapshot within the log", fits && m.method == installSnapshot && m.last.index < log.index)
		c.count("a request to a leader", c.role == leader)
	case tellAnswer:
		r, m := args[1].(reply), args[2].(request)
		c.count("a reply with a larger term", r.term > c.term)
		c.count("a reply of an earlier term", m.term < c.term)
		c.count("a refusal of entries", m.method == appendEntries && r.term == m.term && !r.yes)
		c.count("a reply to InstallSnapshot", m.method == installSnapshot)
	}
}

// The reference passes, and no class of inputs is so rare that a short search would miss it.
func TestInputsAreFrequent(t *testing.T) {
	const steps, least = 8000, 40
	counts := make(map[string]int)
	counting := func(seed uint64) simtest.Generated {
		c, r := reference(partD), rand.New(rand.NewPCG(seed, 0))
		u, steps := newSetup(r, c.Part), newSteps(r, c.Part)
		count := func(w *simtest.World, plot *simtest.Plot) {
			h := newRun(c, u, w, plot)
			h.reporter = census{h, counts}
			play(h, seed, steps)
		}
		return simtest.Generated{Options: c.Options(u.servers), Steps: firstStep + len(steps), Play: count}
	}
	simtest.Generate(t, steps, counting)
	if labrpc.RaceEnabled {
		return // there was only one run
	}
	assert.Len(t, counts, 10)
	for class, count := range counts {
		assert.GreaterOrEqual(t, count, least, class)
	}
	t.Log(counts)
}
