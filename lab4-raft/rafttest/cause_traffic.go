package rafttest

import "slices"

// The functions in this file describe the wrong numbers of messages that traffic.go has found.

func (c *Cluster) failTooMany(w cause, rule string, got, limit int64, what string) {
	c.fail(w, rule, "%d %s; expected at most %d", got, what, limit)
}

func (c *Cluster) failTooFew(rule string, got, limit int64, what string) {
	var w cause
	if rule == CandidateAsksAll || rule == HeartbeatRate {
		w.Why = "Send these requests once per Options.Heartbeat."
		if slices.ContainsFunc(c.calls(), func(m *call) bool { return m.Returned == nil }) {
			w.Why += " An unanswered Call takes a second to return, so the next request must not wait for it."
		}
	}
	c.fail(w, rule, "%d %s; expected at least %d", got, what, limit)
}

// firstSurplus describes the first request that was not necessary. With a limit of 0, none was.
func (c *Cluster) firstSurplus(limit int64) cause {
	if limit == 0 {
		return c.firstRequest(c.unscripted(), 0)
	}
	return c.firstRepeat(0)
}
