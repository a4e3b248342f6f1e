package kvtest

import (
	"fmt"
	"maps"
	"slices"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// In part 5E, a cluster has several services with the same number of servers: the placement service
// and the groups. The placement service is group 0 here. Without groups there is only service 0.

// A ShardClerk is a client of a service with several groups.
type ShardClerk interface {
	Do(command kvapi.Command) kvapi.Result
	Move(shard, group int)
}

// Sharded adds the constructor of clerks for several groups.
func Sharded[C ShardClerk](made Made, clerk func(services []*labrpc.Env) C) Made {
	made.shardClerk = func(services []*labrpc.Env) ShardClerk { return clerk(services) }
	return made
}

// names returns the names of all servers.
func (o Options) names() (names []string) {
	if o.Groups == 0 {
		return simtest.Numbered("server", 0, o.Servers+o.More)
	}
	for service := range 1 + o.Groups {
		name := "placement"
		if service > 0 {
			name = fmt.Sprint("group ", service)
		}
		names = append(names, simtest.Numbered(name+", server", 0, o.Servers+o.More)...)
	}
	return names
}

// service returns the group of a server.
func (c *Cluster) service(p labrpc.NodeID) int {
	if c.o.Groups == 0 {
		return 0
	}
	return int(p) / (c.o.Servers + c.o.More)
}

// Group returns the servers of a group. Group 0 is the placement service.
func (c *Cluster) Group(group int) []labrpc.NodeID {
	size := len(c.nodes) / (1 + c.o.Groups)
	return c.Servers()[group*size : (group+1)*size]
}

// section returns an Env of the same node whose peers are the servers of a group.
func (c *Cluster) section(env *labrpc.Env, group int) *labrpc.Env {
	servers := c.Group(group)
	return env.Section(servers[0], len(servers))
}

// sections returns an Env for each group.
func (c *Cluster) sections(env *labrpc.Env) (envs []*labrpc.Env) {
	for group := range 1 + c.o.Groups {
		envs = append(envs, c.section(env, group))
	}
	return envs
}

// leaders returns the leader of each group that has one.
func (c *Cluster) leaders() (all []labrpc.NodeID) {
	for group := range 1 + c.o.Groups {
		if leader, ok := c.Leader(c.Group(group)...); ok {
			all = append(all, leader)
		}
	}
	return all
}

// KeyIn returns a key of a shard. Other names make other keys.
func KeyIn(shard int, name string) string {
	for i := 0; ; i++ {
		if key := fmt.Sprint(name, i); kvapi.ShardOf(key) == shard {
			return key
		}
	}
}

// placeShards gives the shards to the groups [HomeOf] them.
func (c *Cluster) placeShards() {
	if c.o.Groups == 0 {
		return
	}
	k := c.User(0)
	for shard := c.o.NoHome; shard < kvapi.Shards; shard++ {
		k.Move(shard, c.HomeOf(shard))
	}
}

// HomeOf returns the group that has a shard at the beginning.
func (c *Cluster) HomeOf(shard int) int { return 1 + shard%c.o.Groups }

// place returns the last place of a shard that a server of the placement service has, and its version.
func (c *Cluster) place(shard int) (place kvapi.Place, version kvapi.Version) {
	for _, p := range c.Group(0) {
		if v := c.stateOf(p).Data[kvapi.PlaceKey(shard)]; v.Version > version {
			place, version = kvapi.ParsePlace(v.Value), v.Version
		}
	}
	return place, version
}

// commitAll makes all services execute a new command, which also commits entries of earlier terms.
// (Raft §5.4.2)
func (c *Cluster) commitAll() {
	if c.o.Groups == 0 {
		c.User(0).Put("last", "x")
		return
	}
	c.send(0, 0, Put("last", "x"))
	k := c.User(0)
	for shard := range kvapi.Shards {
		k.Put(KeyIn(shard, "last"), "x")
	}
}

// expectForgotten fails the run if a server has a key of a shard that is in another group. All servers
// must have executed their logs.
func (c *Cluster) expectForgotten() {
	if c.o.Groups == 0 {
		return
	}
	for _, p := range c.Servers()[len(c.Group(0)):] {
		if !c.Up(p) {
			continue
		}
		for _, key := range slices.Sorted(maps.Keys(c.stateOf(p).Data)) {
			shard := kvapi.ShardOf(key)
			if now, _ := c.place(shard); now.From == now.To && now.To != c.service(p) {
				c.Fail(c.keyNotForgotten(p, key, now))
			}
		}
	}
}

// ExpectSmall fails the run with rule if a server of a group has more than limit bytes on its disk.
// although explains why it should have less.
func (c *Cluster) ExpectSmall(rule string, group, limit int, although string) {
	for _, p := range c.Group(group) {
		disk := c.Net().Disk(p)
		if disk.SnapshotSize()+disk.RaftStateSize() > limit {
			c.Fail(c.diskTooLarge(rule, p, limit, although))
		}
	}
}
