package kvtest

import (
	"slices"
	"time"

	"distlabs/lab5-kvraft/kvapi"
)

// searches is how often the limit of a call is extended while the clerk searches the leader.
const searches = 10

// searching reports whether the clerk still sends requests for its running call, but no leader
// has had one for long enough to execute it. A clerk that selects servers at random, with pauses,
// may need much longer than others to find the leader.
func (k *User) searching(limit time.Duration) bool {
	now, c := k.call.Load(), k.c
	leaders := c.leaders()
	if now == nil || len(leaders) == 0 {
		return false
	}
	tries, recent := false, c.Now()-limit/2
	requests := c.requested(k, now)
	doneRecently := func(x *exchange) bool { return x.status == kvapi.Done && x.At > recent }
	if now.shard >= 0 && slices.ContainsFunc(requests, doneRecently) {
		return false // Move has found the leader, and needs only a few requests
	}
	for _, x := range unanswered(requests) {
		atLeader := slices.Contains(leaders, x.to) && x.status != kvapi.NotLeader
		if atLeader && c.Now()-limit < x.At && x.At < recent {
			return false
		}
		tries = tries || x.At > recent
	}
	return tries
}

// requested returns the requests that the node of a client has sent for its running call. Another
// client of the same node may have sent the same command with another id.
func (c *Cluster) requested(k *User, now *call) []*exchange {
	return c.journal.exchanges(func(x *exchange) bool {
		return x.from == k.host && x.At >= now.since && now.needs(x.command)
	})
}

// unanswered returns the requests for commands whose result no clerk has accepted: there was no
// result, or the clerk has sent the command again afterwards.
func unanswered(all []*exchange) (open []*exchange) {
	last := make(map[kvapi.Command]int64) // the event of the last request
	for _, x := range all {
		last[x.command] = x.ID
	}
	returned := make(map[kvapi.Command]int64) // the event in which the first result arrived
	for _, x := range all {
		if x.status == kvapi.Done && x.Returned != nil && returned[x.command] == 0 {
			returned[x.command] = x.Returned.ID
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(x *exchange) bool { return returned[x.command] > last[x.command] })
}

// needs reports whether a clerk sends a command, without regard to its id, because of this call.
func (c *call) needs(command kvapi.Command) bool {
	if c.shard >= 0 {
		return command.Key == kvapi.PlaceKey(c.shard)
	}
	return unidentified(command) == c.command
}

// unidentified returns a command without its id.
func unidentified(c kvapi.Command) kvapi.Command {
	c.Client, c.Serial = 0, 0
	return c
}
