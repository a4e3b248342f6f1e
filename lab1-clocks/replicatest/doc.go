// Package replicatest runs the five servers of part 1R on a simulated network. It knows none of their messages, so it
// checks every rule from outside. Get never waits, so the test can read all keys of a server at one instant, and it does
// so after every message.
//
// [Run] starts a [Cluster] and a script that acts on it. A client is just a number, and exists from its first call:
//
//	c.Write(1, 0, "x") // client 1 reads x at server 0, and replaces its values by a new one
//	c.Converge()       // all servers must get this write
//	c.Connect(0, 1)    // only the link between servers 0 and 1 works
//	c.Erase(2, 3, "x") // client 2 reads x at server 3, and deletes its values
//
// The rules are in rules.go, and every failure names one of them. history.go and verdict.go decide whether a server's
// values are legal, and cause.go only describes failures that have been decided.
package replicatest
