// Package clocks contains the clocks of lab 1: physical clocks, which show
// nearly the same time on all machines, and logical clocks, which order events.
//
// The only source of time is the hardware clock of the machine, env.Clock().
package clocks

import (
	"math"
	"sync"
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc"
)

// A TimeServer returns the time of its hardware clock to other machines.
type TimeServer struct {
	clock *labrpc.Clock
}

// NewTimeServer returns the time server of a machine.
func NewTimeServer(env *labrpc.Env) *TimeServer {
	return &TimeServer{clock: env.Clock()}
}

// Read sets reply.Time to the time of the server's hardware clock.
func (s *TimeServer) Read(args *clocksapi.ReadArgs, reply *clocksapi.ReadReply) {
	reply.Time = s.clock.Now()
}

// A Client has a clock that it keeps close to the time of a time server.
//
// Several goroutines may call its methods at the same time. Only Sync may wait
// for the network.
type Client struct {
	hardware *labrpc.Clock        // immutable
	server   *labrpc.ClientEnd    // immutable
	d        clocksapi.Discipline // immutable

	mu sync.Mutex
	// mu guards:
	clock    slewedClock
	set      bool          // a Sync has succeeded
	residual time.Duration // the error of the last estimate
}

// NewClient returns a client whose clock shows the time of the hardware clock
// until the first successful Sync. d.Slew is less than 1.
func NewClient(env *labrpc.Env, d clocksapi.Discipline) *Client {
	now := env.Clock().Now()
	return &Client{
		hardware: env.Clock(),
		server:   env.Peers()[d.Server],
		d:        d,
		clock:    slewedClock{slew: d.Slew, since: now, shown: now},
	}
}

// Now returns the time of the client's clock.
//
// The clock must not go backwards or jump. A correction is applied as fast as Slew
// allows: the clock runs at 1+Slew or 1-Slew times the rate of the hardware clock.
// Otherwise it runs at the same rate as the hardware clock.
func (c *Client) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	shown, _ := c.clock.at(c.hardware.Now())
	return shown
}

// Bound returns how far Now may be ahead of or behind the true time at this
// moment. Before the first successful Sync it returns clocksapi.UnknownError.
func (c *Client) Bound() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.set {
		return clocksapi.UnknownError
	}
	now := c.hardware.Now()
	_, left := c.clock.at(now)
	return c.residual + c.drift(now.Sub(c.clock.since)) + left.Abs()
}

// Sync sends one request to the time server, estimates the true time from the
// reply, and starts to correct the clock. The new correction replaces the rest
// of an earlier one.
//
// If no reply arrives, or if the exchange takes longer than MaxRTT, Sync returns
// false and does not change the clock.
func (c *Client) Sync() (clocksapi.Estimate, bool) {
	sent := c.hardware.Now()
	var reply clocksapi.ReadReply
	if !c.server.Call("TimeServer.Read", &clocksapi.ReadArgs{}, &reply) {
		return clocksapi.Estimate{}, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	received := c.hardware.Now()
	rtt := received.Sub(sent)
	if rtt > c.d.MaxRTT {
		return clocksapi.Estimate{}, false
	}
	// The reply took at least MinDelay and at most rtt - MinDelay. The middle has
	// the smallest possible error. (Cristian 1989)
	estimate := clocksapi.Estimate{
		Time:  reply.Time.Add(rtt / 2),
		Error: rtt - rtt/2 - c.d.MinDelay + c.drift(rtt),
		RTT:   rtt,
	}
	c.clock.correct(estimate.Time, received)
	c.set, c.residual = true, estimate.Error
	return estimate, true
}

// Interval returns how long the client may wait between the reply of the last
// successful Sync and the start of the next Sync, measured by its hardware clock.
//
// Even if the hardware clock is slow and the next exchange takes MaxRTT, the next
// reply must arrive within ResyncInterval of true time after the last one.
// Interval must not be shorter than necessary. It returns 0 before the first
// successful Sync, and if there is no time to wait.
func (c *Client) Interval() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.set {
		return 0
	}
	wait := ResyncInterval(c.d.MaxSkew, c.residual, c.d.Drift) - c.d.MaxRTT
	// A slow clock takes longer to show that this time has passed.
	return max(0, time.Duration(float64(wait)*(1-c.d.Drift)))
}

// drift returns the largest error of a duration d that a hardware clock measured.
func (c *Client) drift(d time.Duration) time.Duration {
	return time.Duration(math.Ceil(float64(d) * c.d.Drift / (1 - c.d.Drift)))
}

// ResyncInterval returns how much true time may pass between two corrections so
// that two clocks never differ by more than skew. After a correction each clock
// may be wrong by residual, and then it gains or loses up to drift seconds a
// second. ResyncInterval returns 0 if no interval is short enough. drift is
// positive.
func ResyncInterval(skew, residual time.Duration, drift float64) time.Duration {
	return max(0, time.Duration(math.Round((float64(skew)-2*float64(residual))/(2*drift))))
}

// A slewedClock shows the time of a hardware clock plus corrections, each of
// which is applied gradually.
type slewedClock struct {
	slew  float64       // as in clocksapi.Discipline
	since time.Time     // hardware time at the start of the last correction
	shown time.Time     // time of this clock at that moment
	size  time.Duration // of that correction
}

// at returns the time that the clock shows at hardware time hw, and the part of
// the correction that has not been applied by then.
func (s *slewedClock) at(hw time.Time) (shown time.Time, left time.Duration) {
	passed := hw.Sub(s.since)
	most := time.Duration(s.slew * float64(passed))
	applied := min(max(s.size, -most), most)
	return s.shown.Add(passed + applied), s.size - applied
}

// correct starts a correction at hardware time hw, when the true time is t.
func (s *slewedClock) correct(t, hw time.Time) {
	s.shown, _ = s.at(hw)
	s.since, s.size = hw, t.Sub(s.shown)
}
