// Package linear checks whether the results that clients got from a service are
// linearizable: whether they could come from a single server that executes one
// call after the other.
//
// A test records the calls of each client in a [History], which checks them when
// the run is over:
//
//	h := linear.NewHistory(model, w.Now)
//	h.Watch(w)
//
//	client := h.Client(3)
//	op := client.Begin("x", command)
//	op.End(clerk.Do(command))
//
// A [Model] describes one object, such as a key of a store. Each object is checked
// on its own. This finds the same violations as checking all of them together and
// is much faster, because linearizability is a local property (Herlihy and Wing,
// "Linearizability: A Correctness Condition for Concurrent Objects", 1990).
//
// The result is [Legal], [Illegal] or [Unknown]. It is Illegal only if there is no valid order, and Unknown if there
// are too many orders to try. The tests compare the results with brute force and with porcupine, for registers, sets,
// queues and random state machines.
//
// A violation comes with a table of calls. Starting from the state that the table gives, these calls have no valid
// order, and adding any of the omitted calls doesn't change that. If the table is too short for all the calls that this
// takes, it says so, and [Report.Picture] shows them.
//
// A call that never returns may or may not have taken effect. Therefore the history
// of a service that never replies is legal, and a test must check separately that
// calls return.
package linear
