// Package clockstest tests the clocks of lab 1. It runs them on a simulated
// network and checks them from the outside, by their methods and messages only.
//
// A [Site] is a time server and its clients (1A), a [Group] is an averager and its
// machines (1B), and a [Cast] is a group of processes with Lamport clocks (1C) or
// vector clocks (1D). Their methods run the steps of a test and end the run if a
// rule is violated. [AllRules] lists the rules.
//
// The clocks under test have access neither to the true time nor to the order of the
// events. The tests do: [NewLamportChecker] and [NewVectorChecker] find out what
// happened before what by following every chain of messages in the trace. They do not
// use the timestamps for this.
//
// The files check_*.go decide whether a rule is violated. The files cause*.go explain a violation after that.
package clockstest
