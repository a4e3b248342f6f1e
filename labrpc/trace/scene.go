package trace

import "time"

// A Scene tells the explanation of a violation what the test knows about groups of servers that replicate a state. The
// history then follows the leaders, and leaves out the followers that only repeat their changes. It also shows what a
// new leader or a new group lacks. A scene affects no verdict, and isn't stored.
type Scene struct {
	Groups [][]int // the nodes of each group
	Terms  []Term  // in the order of the run
	Moves  []Move  // those that may matter, in the order of the run

	Focus []int         // the groups that the violation is about, the most relevant first; without any, there is no history
	Since time.Duration // when the calls began that it is about
	Words []string      // the names of these calls and their keys, which a variable may contain

	Reply   *Event // a reply whose line is worth quoting; may be nil
	Blocked []int  // the servers that have stopped executing their logs
	Unheard []int  // the servers whose handlers take longer than a call may

	GrewUntil time.Duration // if not 0, the state has grown too much between Since and this time
}

// A Term is the time in which a server leads its group. It lasts until the group's next term begins.
type Term struct {
	Group, Leader int
	Began         *Event
	Crashed       *Event // the leader's first crash since then, or nil
}

// A Move is a call that hands a part of one group's state to another group.
type Move struct {
	Name         string
	To           int    // the new group
	Began, Ended *Event // Ended is nil unless the call has returned
}
