package rafttest

import (
	"errors"

	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe messages and saved states that the view cannot decode.

func unreadableSave(e *trace.Event, err error) *trace.RuleError {
	var g gap
	if errors.As(err, &g) && g.index > 0 {
		return Rules.BrokenAt(LogMatching, e, "server %d saved a log in which the entry after index %d has index %d",
			e.Node, about.Value(e.Node, "index", g.after), about.Value(e.Node, "next index", g.index)).
			Because("Log entries must have consecutive indexes.")
	}
	return Rules.BrokenAt(SavedIsReadable, e, "the state that server %d saved cannot be decoded: %v", e.Node, err)
}

func unreadableRequest(e *trace.Event, r *request, err error) *trace.RuleError {
	if g := (gap{}); errors.As(err, &g) {
		return Rules.BrokenAt(MessageIsReadable, e,
			"the %v from server %d to server %d has PrevLogIndex %d, but contains an entry with index %d where index %d should be",
			r.kind, e.From, e.To, r.index, g.index, g.after+1).
			Because("The entries in an AppendEntries must follow PrevLogIndex without a gap.")
	}
	return Rules.BrokenAt(MessageIsReadable, e, "the %v from server %d to server %d cannot be decoded: %v",
		r.kind, e.From, e.To, err)
}
