// Package clocks contains the clocks of lab 1: physical clocks, which show
// nearly the same time on all machines, and logical clocks, which order events.
//
// The only source of time is the hardware clock of the machine, env.Clock().
package clocks

import (
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc"
)

// A TimeServer returns the time of its hardware clock to other machines.
type TimeServer struct {
	// Your fields here (1A).
}

// NewTimeServer returns the time server of a machine.
func NewTimeServer(env *labrpc.Env) *TimeServer {
	// Your code here (1A).
	return &TimeServer{}
}

// Read sets reply.Time to the time of the server's hardware clock.
func (s *TimeServer) Read(args *clocksapi.ReadArgs, reply *clocksapi.ReadReply) {
	// Your code here (1A).
}

// A Client has a clock that it keeps close to the time of a time server.
//
// Several goroutines may call its methods at the same time. Only Sync may wait
// for the network.
type Client struct {
	// Your fields here (1A).
}

// NewClient returns a client whose clock shows the time of the hardware clock
// until the first successful Sync. d.Slew is less than 1.
func NewClient(env *labrpc.Env, d clocksapi.Discipline) *Client {
	// Your code here (1A).
	return &Client{}
}

// Now returns the time of the client's clock.
//
// The clock must not go backwards or jump. A correction is applied as fast as Slew
// allows: the clock runs at 1+Slew or 1-Slew times the rate of the hardware clock.
// Otherwise it runs at the same rate as the hardware clock.
func (c *Client) Now() time.Time {
	// Your code here (1A).
	return time.Time{}
}

// Bound returns how far Now may be ahead of or behind the true time at this
// moment. Before the first successful Sync it returns clocksapi.UnknownError.
func (c *Client) Bound() time.Duration {
	// Your code here (1A).
	return 0
}

// Sync sends one request to the time server, estimates the true time from the
// reply, and starts to correct the clock. The new correction replaces the rest
// of an earlier one.
//
// If no reply arrives, or if the exchange takes longer than MaxRTT, Sync returns
// false and does not change the clock.
func (c *Client) Sync() (clocksapi.Estimate, bool) {
	// Your code here (1A).
	return clocksapi.Estimate{}, false
}

// Interval returns how long the client may wait between the reply of the last
// successful Sync and the start of the next Sync, measured by its hardware clock.
//
// Even if the hardware clock is slow and the next exchange takes MaxRTT, the next
// reply must arrive within ResyncInterval of true time after the last one.
// Interval must not be shorter than necessary. It returns 0 before the first
// successful Sync, and if there is no time to wait.
func (c *Client) Interval() time.Duration {
	// Your code here (1A).
	return 0
}

// ResyncInterval returns how much true time may pass between two corrections so
// that two clocks never differ by more than skew. After a correction each clock
// may be wrong by residual, and then it gains or loses up to drift seconds a
// second. ResyncInterval returns 0 if no interval is short enough. drift is
// positive.
func ResyncInterval(skew, residual time.Duration, drift float64) time.Duration {
	// Your code here (1A).
	return 0
}
