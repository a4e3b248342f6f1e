package replicatest

import (
	"time"

	"distlabs/labrpc"
)

// badDelay is longer than any message takes on the [Bad] network, even a delayed copy of a delayed message.
const badDelay = 7 * time.Second

// Round begins a round of a script; see [blackbox.World.BeginRound]. It returns the servers in a random order, so that no
// design can rely on their numbers.
func (c *Cluster) Round() (p, q, r, s, u labrpc.NodeID) {
	c.BeginRound()
	ids := Group{0, 1, 2, 3, 4}
	c.Rand().Shuffle(Servers, func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids[0], ids[1], ids[2], ids[3], ids[4]
}

// A Storm is a period in which six clients use the keys x, y and z, and sometimes try another server.
type Storm struct {
	Calls    int
	Cuts     bool // about every 25 calls, a new random set of links is cut, some in only one direction
	Restarts bool // about every 15 calls, a server crashes or restarts
}

// Weather runs a storm, with pauses of up to 150 ms between its calls. Links stay cut and servers stay down afterwards.
func (c *Cluster) Weather(s Storm) {
	r := c.Rand()
	for range s.Calls {
		c.randomCall()
		if s.Cuts && r.IntN(25) == 0 {
			c.setLinks(randomLinks(r))
		}
		if id := labrpc.NodeID(r.IntN(Servers)); s.Restarts && r.IntN(15) == 0 {
			if c.Net().Up(id) && r.IntN(3) == 0 {
				c.Net().Crash(id)
			} else {
				c.Restart(id)
			}
		}
		c.Sleep(time.Duration(r.Int64N(int64(150 * ms))))
	}
}

func (c *Cluster) randomCall() {
	r := c.Rand()
	k := c.client(r.IntN(6))
	server := k.issuer
	if k.token == "" || r.IntN(4) == 0 {
		server = labrpc.NodeID(r.IntN(Servers))
	}
	switch dice := r.IntN(10); {
	case k.key == "" || dice < 2:
		c.Get(k.number, server, c.firstKeys(3)[r.IntN(3)])
	case dice < 5:
		c.Delete(k.number, server)
	default:
		c.Put(k.number, server)
	}
}

// Calm ends the faults of the [Bad] network, and waits until its delayed messages have arrived.
func (c *Cluster) Calm() {
	c.Net().SetLinks(Uneven)
	c.Sleep(badDelay)
}
