// Package electiontest tests the processes of lab 2. It runs them on a simulated network
// and checks them from the outside: by their messages, by the process that each considers
// the coordinator, and by the times at which they hold the lock.
//
// [Clients] are a coordinator and the clients of its lock (2A), an [Electorate] is a group of
// processes that elect a coordinator (2B and 2C), and a [Group] is a group of members that
// share a lock and elect its coordinator (2D). Their methods run the steps of a test and end
// the run if a rule is violated. [AllRules] lists the rules.
//
// Checkers of safety rules observe every event of a run: [NewHolderChecker],
// [NewQueueChecker], [NewBullyChecker] and [NewRingChecker]. The last two are valid only if
// no message to a process that is up is lost or takes longer than the bound.
//
// The files check_*.go decide whether a rule is violated. The files cause*.go explain a violation after that.
package electiontest
