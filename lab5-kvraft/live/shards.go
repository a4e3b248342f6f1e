package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	kvraft "distlabs/lab5-kvraft"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
)

// inGroups changes the description of a server for a cluster with groups. Group 0 is the placement service.
func inGroups(s cluster.Server, group int, service *kvraft.KV) cluster.Server {
	saved := s.Saved
	s.Saved = func(state []byte) *control.Saved {
		d := saved(state)
		if d != nil {
			d.Servers = nil // they never change, and have other numbers in the group
		}
		return d
	}
	if group == 0 {
		s.Describe = func() control.Description {
			data := service.State().Data
			p := placements{Places: make([]place, kvapi.Shards)}
			for shard := range p.Places {
				p.Places[shard] = newPlace(data[kvapi.PlaceKey(shard)])
			}
			return control.Description{Page: p}
		}
	}
	return s
}

// placements are what a server of the placement service reports. The page shows them.
type placements struct{ Places []place } // by shard

// A place is the place of a shard, and its version.
type place struct {
	kvapi.Place
	Version kvapi.Version
}

func newPlace(v kvapi.Value) place { return place{kvapi.ParsePlace(v.Value), v.Version} }

// text describes the place of a shard.
func (p place) text(shard int) string {
	switch {
	case p.To == 0:
		return fmt.Sprintf("no group has shard %d", shard)
	case p.From == p.To:
		return fmt.Sprintf("shard %d is in group %d", shard, p.To)
	case p.From == 0:
		return fmt.Sprintf("shard %d is moving to group %d", shard, p.To)
	}
	return fmt.Sprintf("shard %d is moving from group %d to group %d", shard, p.From, p.To)
}

// placesOf returns the latest place of each shard that a server of the placement service has reported.
func placesOf(s control.Status) (latest [kvapi.Shards]place) {
	for _, node := range s.Services[0].Nodes {
		var p placements
		if text, err := json.Marshal(s.Nodes[node].Page); err != nil || json.Unmarshal(text, &p) != nil {
			continue
		}
		for shard, now := range p.Places {
			if shard < len(latest) && now.Version > latest[shard].Version {
				latest[shard] = now
			}
		}
	}
	return latest
}

// shards are the clerks of a client of a service with groups.
type shards struct {
	kvtest.ShardClerk
	placement clerk
	groups    int
}

// newShards returns new clerks of the student, or nil if the cluster has no groups.
func newShards(c *cluster.Client) *shards {
	if len(c.Services) == 1 {
		return nil
	}
	var servers []labrpc.NodeID
	for i := range c.Services[0].Peers() {
		servers = append(servers, labrpc.NodeID(i))
	}
	return &shards{
		ShardClerk: kvraft.MakeShardClerk(slices.Clone(c.Services)),
		placement:  clerkOf(c.Services[0], servers),
		groups:     len(c.Services) - 1,
	}
}

// place reads the place of a shard.
func (s *shards) place(shard int) place {
	r := s.placement(kvtest.Get(kvapi.PlaceKey(shard)))
	return newPlace(kvapi.Value{Value: r.Value, Version: r.Version})
}

// move moves a shard to a group.
func (s *shards) move(shard, group int) error {
	s.Move(shard, group)
	if p := s.place(shard); p.From == 0 {
		return fmt.Errorf("Move(%d, %d) returned, but %s. Moving shards requires part 5E: "+
			"lab test lab5-kvraft -part 5E",
			shard, group, p.text(shard))
	}
	return nil // another client may have moved it since
}

// distributeShards gives each shard that no group has to one. Each has its own client, because messages may be slow. It
// returns how many there were.
func distributeShards(client func() *shards) (count int, err error) {
	var all sync.WaitGroup
	var moved atomic.Int32
	errs := make([]error, kvapi.Shards)
	for shard := range kvapi.Shards {
		s := client()
		all.Go(func() {
			if s.place(shard).From > 0 {
				return
			}
			if errs[shard] = s.move(shard, 1+shard%s.groups); errs[shard] == nil {
				moved.Add(1)
			}
		})
	}
	all.Wait()
	return int(moved.Load()), cmp.Or(errs...) // all errors have the same reason
}

// print prints where the shards are.
func (s *shards) print(out io.Writer) {
	in := make([][]string, 1+s.groups)
	var others []string
	for shard := range kvapi.Shards {
		if p := s.place(shard); p.From == p.To && p.To > 0 && p.To <= s.groups {
			in[p.To] = append(in[p.To], strconv.Itoa(shard))
		} else {
			others = append(others, p.text(shard))
		}
	}
	for group, shards := range in[1:] {
		has := "no shards"
		if len(shards) > 0 {
			has = "shards " + strings.Join(shards, ", ")
		}
		fmt.Fprintf(out, "group %d: %s\n", group+1, has)
	}
	for _, text := range others {
		fmt.Fprintln(out, text)
	}
}

// distribute is the command that runs after each start of a cluster with groups.
func distribute(c *cluster.Client, _ []string) error {
	s := newShards(c)
	if s == nil {
		return errNoGroups
	}
	count, err := 0, error(nil)
	explained("The shards have not been distributed yet: %s.\n", func() string { return why(c, needsAll(c)) }, func() {
		count, err = distributeShards(func() *shards { return newShards(c) })
	})
	if count > 0 {
		var text strings.Builder // printed at once, because the nodes also print
		s.print(&text)
		fmt.Print("The shards have been distributed:\n", text.String())
	}
	return err
}

var errNoGroups = errors.New("this cluster has no groups; to start one with groups, run: " +
	"lab cluster lab5-kvraft -groups 2 -fresh")

// executeShards executes the command "shards" or "move".
func (s *service) executeShards(args []string) error {
	if s.shards == nil {
		return errNoGroups
	}
	if args[0] == "shards" {
		if len(args) > 1 {
			return errors.New(`"shards" has no arguments`)
		}
		s.wait(needs{shard: -1}, func() { s.shards.print(s.out) })
		return nil
	}
	if len(args) != 3 {
		return errors.New("move needs a shard and a group, for example: move 3 2")
	}
	shard, err := strconv.Atoi(args[1])
	if err != nil || shard < 0 || shard >= kvapi.Shards {
		return fmt.Errorf("there is no shard %s; the shards are 0 to %d", args[1], kvapi.Shards-1)
	}
	group, err := strconv.Atoi(args[2])
	if err != nil || group < 1 || group > s.shards.groups {
		return fmt.Errorf("there is no group %s; the groups are 1 to %d", args[2], s.shards.groups)
	}
	s.wait(needs{shard: shard, groups: []int{group}}, func() { err = s.shards.move(shard, group) })
	if err == nil {
		fmt.Fprintf(s.out, "shard %d is in group %d\n", shard, group)
	}
	return err
}
