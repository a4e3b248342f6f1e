package electiontest

import (
	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
)

// A PlayedProcess takes part in bully elections, but the test decides which messages it
// sends. It acknowledges all messages that it receives.
type PlayedProcess struct {
	c  *Electorate
	id labrpc.NodeID
}

// Play returns a process that [Election].Played names.
func (c *Electorate) Play(p labrpc.NodeID) *PlayedProcess { return c.players[p] }

// run starts the process.
func (b *PlayedProcess) run(env *labrpc.Env) {
	type Bully struct{ *PlayedProcess } // the name of the type is the name of the RPC service
	env.Serve(Bully{b})
}

// Election acknowledges an ELECTION.
func (b *PlayedProcess) Election(args *electionapi.ElectionArgs, reply *electionapi.Ack) {}

// TakeOver acknowledges a TAKE-OVER.
func (b *PlayedProcess) TakeOver(args *electionapi.TakeOverArgs, reply *electionapi.Ack) {}

// Victory acknowledges a VICTORY.
func (b *PlayedProcess) Victory(args *electionapi.VictoryArgs, reply *electionapi.Ack) {}

// Got returns how many messages of a kind have arrived. The kind is "ELECTION", "TAKE-OVER"
// or "VICTORY".
func (b *PlayedProcess) Got(kind string) (n int) {
	for _, m := range b.c.record.Calls(0) {
		if m.To == int(b.id) && nameOf(m.Method) == kind && m.Arrived != nil {
			n++
		}
	}
	return n
}

// WaitFor waits until a message of a kind has arrived. It ends the run with a violation of
// rule if that takes too long.
func (b *PlayedProcess) WaitFor(rule, kind string) {
	limit := 8 * b.c.quiet
	if !b.c.Await(limit, func() bool { return b.Got(kind) > 0 }) {
		b.c.Fail(b.notReceived(rule, kind, limit))
	}
}

// SayTakeOver sends a TAKE-OVER.
func (b *PlayedProcess) SayTakeOver(to labrpc.NodeID) {
	b.say(to, "Bully.TakeOver", &electionapi.TakeOverArgs{From: b.id})
}

// SayVictory sends a VICTORY.
func (b *PlayedProcess) SayVictory(to labrpc.NodeID) {
	b.say(to, "Bully.Victory", &electionapi.VictoryArgs{From: b.id})
}

func (b *PlayedProcess) say(to labrpc.NodeID, method string, args any) {
	b.c.Net().Ends(b.id)[to].Call(method, args, &electionapi.Ack{})
}
