// Package kvraft is lab 5: a replicated key-value service on the Raft of lab 4.
//
// A [KV] is one server. It replicates the commands of clients through the log of its Raft
// and executes them. A [Clerk] is a client. It finds the leader, and sends a command again
// until a server has executed it. Each command is executed only once, and to the clients
// the service behaves like a single server.
//
// The service has five parts: its core (5A), snapshots (5B), reads without a log entry (5C),
// replacing servers (5D) and keys in several groups (5E). Two more parts are about transactions
// across shards. 5T has its own [TxnServer] and [TxnClerk], and doesn't use Raft. In 5R, a
// [GroupServer] and a [GroupClerk] run them on replicated shards that move. You may add fields,
// functions and files.
package kvraft
