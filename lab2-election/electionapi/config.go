package electionapi

import "time"

// A Config contains what every process knows about the others and the network.
type Config struct {
	// Weights are the weights of the processes, by their numbers. The heaviest process
	// that is up should be the coordinator. If two processes have the same weight, the
	// one with the larger number counts as heavier.
	Weights []int

	// Bound is the longest time that a message can take. A message to a process that is
	// up is never lost, but it may be delivered twice.
	Bound time.Duration
}

// CallTimeout is the time after which a Call returns false. A Call to a process that is
// up returns true before that: a message and its acknowledgement take at most 2*Bound.
func (c Config) CallTimeout() time.Duration { return 5 * c.Bound / 2 }

// T1 is how long a process waits for a TAKE-OVER after it has sent ELECTION. It is longer
// than CallTimeout, so that each Call has returned by then.
func (c Config) T1() time.Duration { return 3 * c.Bound }

// T2 is how long a process waits for a VICTORY after it has received a TAKE-OVER. In this
// time the heaviest process can receive an ELECTION, wait for T1, and send its VICTORY.
func (c Config) T2() time.Duration { return c.T1() + 3*c.Bound }

// Turn is the longest time that a message takes once around the ring if no process crashes
// in the meantime. Each attempt to reach a process that is down takes CallTimeout.
func (c Config) Turn() time.Duration {
	return time.Duration(len(c.Weights)+1) * c.CallTimeout()
}
