// Package labrpc provides a simulated network for distributed-systems labs.
//
// A node gets an [Env] when it starts. The Env provides everything that a node needs:
//
//   - [Env.Peers] returns a connection to each node. Use [ClientEnd.Call] to call a method
//     of another node.
//   - [Env.Persister] returns the disk of the node, whose contents remain after a crash.
//   - [Env.Clock] returns its clock, and [Env.Rand] its random numbers.
//   - [Env.Sleep] waits, and returns false when the node has crashed.
//   - [Env.Logf] and [Env.State] write into the trace of the run.
//
// For example, this method requests the votes of all other nodes:
//
//	func (n *Node) requestVotes(args *VoteArgs) {
//		for id, peer := range n.env.Peers() {
//			if id == int(n.env.ID()) {
//				continue
//			}
//			go func() {
//				reply := new(VoteReply)
//				if peer.Call("Node.Vote", args, reply) {
//					n.count(reply) // the reply is valid
//				}
//			}()
//		}
//	}
//
// # Messages
//
// The network can delay, lose, duplicate and reorder messages. It does not change their
// contents or their sender.
//
// A Call that returns false may still have been executed: either the request or the reply
// was lost. Call always returns, at the latest after [Network.CallTimeout].
//
// Nodes share no memory. Arguments and replies are copied with the rules of encoding/gob:
// only fields whose names begin with a capital letter are sent, they are matched by name,
// and fields with the value zero are omitted.
//
// # The path of a call
//
// To read how the network works, follow one call through these files:
//
//  1. call.go: [ClientEnd.Call] copies the arguments, puts the call into the mailbox, and blocks.
//  2. dispatch.go: one goroutine, the dispatcher, owns the state of the network. It takes the call
//     from the mailbox.
//  3. message.go: sendRequest draws the request's delay and whether it is lost or duplicated, and
//     adds it to the pending events. When the [Scheduler] chooses the request, deliver hands it to
//     the receiver.
//  4. server.go: serve runs the receiver's method in another goroutine.
//  5. message.go again: sendReply sends the reply back in the same way, and finish wakes the
//     caller. If no reply arrives in time, expire makes the call return false.
//
// # Crashes and disks
//
// After a crash, a node keeps only the contents of its [Persister]. Its old goroutines cannot
// be stopped from outside, but what they send, save or apply is discarded and recorded in
// the trace.
//
// [Persister.Save] does not block. Messages that the node sends afterwards leave when the
// write is durable, so a node can save its state and then reply. A crash in between loses
// both.
//
// # Tests
//
// Tests run in virtual time with package simtest. A [Network] starts, crashes and restarts
// nodes, partitions them, and changes the conditions of each [Link]. [Network.CrashAt]
// crashes a node just before or after a certain Save or message. With [Network.Ends] a test
// sends messages for a node.
//
// All choices of the network depend only on the seed. "When a seed repeats a run" in
// handouts/testing.md states what else can change a run. Package racetest measures this.
//
// Labs that were written for the classic labrpc package work too; see [MakeNetwork].
package labrpc
