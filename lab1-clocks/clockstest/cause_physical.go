package clockstest

import (
	"time"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/trace"
)

// waitsUnset explains why Interval must not return wait before the first Sync.
func (c *Client) waitsUnset(wait time.Duration) *trace.RuleError {
	return broken(ResyncWhenDue, "before its first Sync, Interval on client %d returned %v",
		c.number, measured(c.number, "Interval", wait)).
		Because("If a clock's error is clocksapi.UnknownError, it needs to be synchronised immediately, so Interval " +
			"must return 0.")
}

// waitsTooLong explains why an Interval of wait is too long: the next reply may arrive after latest, and not after due.
func (c *Client) waitsTooLong(wait, latest, due time.Duration) *trace.RuleError {
	return broken(ResyncWhenDue, "Interval on client %d returned %v; if its clock is slow and the exchange takes "+
		"MaxRTT, the next reply will arrive %v after the last one, but it is due within %v",
		c.number, measured(c.number, "Interval", wait), measured(c.number, "next reply after", latest),
		measured(c.number, "due after", due)).
		Because("Interval must allow for the last estimate's error e, the duration of the next exchange, and the " +
			"chance that the clock is running slow.")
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
