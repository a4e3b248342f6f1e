package figures_test

import (
	"fmt"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/solutions/plot/plottest"

	kvraft "distlabs/solutions/lab5-kvraft"
)

// The nodes of a move are a client and one server of each service.
var movers = []string{"client", "placement", "group 1", "group 2"}

// A client moves shard 3 from group 1 to group 2, with the commands in the table of the handout.
func TestHandoutMove(t *testing.T) {
	const client, first = labrpc.NodeID(0), labrpc.NodeID(1)
	s := &scene{t: t, names: movers}
	var began, ended time.Duration
	s.run(labrpc.Link{Delay: labrpc.Fixed(2 * ms)}, 100*ms, func() {
		far := labrpc.Link{Delay: labrpc.Fixed(7 * ms / 2)} // so that there is room for the places
		s.net.SetLink(client, first, far)
		s.net.SetLink(first, client, far)
		for service := range labrpc.NodeID(3) {
			s.net.Start(first+service, func(env *labrpc.Env) {
				serve(env.Section(first+service, 1), kvapi.Options{Sharded: service > 0})
			})
		}
		s.net.Start(client, func(env *labrpc.Env) { s.envs[client] = env })
		serial := int64(0)
		do := func(service int, op kvapi.Op, version kvapi.Version, value string) kvapi.Result {
			serial++
			command := kvapi.Command{
				Client: 1, Serial: serial, Op: op, Key: kvapi.PlaceKey(3), Version: version, Value: value,
			}
			for {
				var reply kvapi.DoReply
				server := s.envs[client].Peers()[int(first)+service]
				if server.Call("KV.Do", &kvapi.DoArgs{Command: command}, &reply) && reply.Status == kvapi.Done {
					return reply.Result
				}
			}
		}
		do(0, kvapi.CompareAndSwap, 0, "0>1")
		do(1, kvapi.Take, 1, "")
		do(0, kvapi.CompareAndSwap, 1, "1>1")
		began = s.net.Now()
		s.call(int(client), "Move(3, 2)", func(*kvraft.Clerk) any {
			place := do(0, kvapi.Get, 0, "")
			move := do(0, kvapi.CompareAndSwap, place.Version, "1>2").Version
			contents := do(1, kvapi.Freeze, move, "").Value
			do(2, kvapi.Take, move, contents)
			do(1, kvapi.Forget, move, "")
			return do(0, kvapi.CompareAndSwap, move, "2>2").OK
		})
		s.calls.Wait()
		ended = s.net.Now()
	})
	d := s.diagram("A client moves shard 3 from group 1 to group 2", began-ms, ended+ms, asking)
	dots := s.effects()
	var shown []string
	d.Label = func(e trace.Event) string {
		if calls(e) {
			return e.Value
		}
		if text := dots[e.ID]; text != "" {
			shown = append(shown, text)
		}
		return dots[e.ID]
	}
	svg := d.Draw(s.record.Events)
	want := []string{
		"1>1, version 2", "1>2, version 3", "2>2, version 4", "Freeze, move 3", "Forget, move 3",
		"Take, move 3",
	}
	require.Equal(t, want, shown, "in the order of the lanes")
	plottest.Figure(t, "lab5-kvraft", "lab5-move", svg)
}

var (
	swapped = regexp.MustCompile(`^CompareAndSwap\(shard\d, version (\d+), "(.*)"\)$`)
	step    = regexp.MustCompile(`^(\w+)\(shard\d, (move \d+)\)$`)
)

// effects returns what the executed commands of moves mean, by the numbers of their events: the place
// that the placement service has then, or the step that a group takes.
func (s *scene) effects() map[int64]string {
	texts, place := make(map[int64]string), ""
	for _, e := range s.record.Events {
		if e.Kind != trace.State || e.Key != "executes" {
			continue
		}
		if m := step.FindStringSubmatch(e.Value); m != nil {
			texts[e.ID] = m[1] + ", " + m[2]
			continue
		}
		if m := swapped.FindStringSubmatch(e.Value); m != nil {
			version, _ := strconv.Atoi(m[1])
			place = fmt.Sprintf("%s, version %d", m[2], version+1)
		}
		texts[e.ID] = place
	}
	return texts
}
