package clockstest

import (
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/trace"
)

// waitsUnset explains why Interval must not return wait before the first Sync.
func (c *Client) waitsUnset(wait time.Duration) *trace.RuleError {
	return broken(ResyncWhenDue, "before its first Sync, Interval of client %d returned %v", c.number, wait).
		Because("A clock whose error is clocksapi.UnknownError must be synchronised at once, " +
			"so Interval must return 0.")
}

// waitsTooLong explains why an Interval of wait is too long: the next reply may arrive after latest, and not after due.
func (c *Client) waitsTooLong(wait, latest, due time.Duration) *trace.RuleError {
	return broken(ResyncWhenDue, "Interval of client %d returned %v; "+
		"if its clock is slow and the exchange takes MaxRTT, the next reply arrives %v after the last one, "+
		"but it is due after %v",
		c.number, wait, latest, due).
		Because("Interval must allow for the error e of the last estimate, for the time of the next exchange, " +
			"and for a slow clock, which shows less time than has passed.")
}

// showReply adds the last reply of the time server that a client has received.
func (w *watcher) showReply(b *trace.RuleError, client int) {
	requests := w.Calls(0).Of("TimeServer.Read").From(client)
	last := requests.Where(func(c *trace.Call) bool { return c.Returned != nil }).Last()
	var reply clocksapi.ReadReply
	if last != nil && last.Replied.Payload.Unmarshal(&reply) == nil {
		b.Show(last.Replied,
			"client %d sent a request at %s; the server replied with the time %s at %s, and the reply arrived at %s",
			client, last.Time(), clock(reply.Time), last.Replied.Time(), last.Returned.Time())
	}
}
