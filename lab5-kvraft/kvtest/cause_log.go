package kvtest

import (
	"fmt"
	"slices"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc/about"
)

// The functions in this file describe the scripted Raft of a server for a failure.

// recordReplaced describes the entries after the first keep ones that have other commands in
// the log of a new leader. l.mu must be held.
func (l *Log) recordReplaced(keep int, by []entry) {
	for i, old := range l.entries[min(keep, len(l.entries)):] {
		now := "no entry"
		if i < len(by) {
			if by[i].Term == old.Term {
				continue
			}
			now = "an entry with no client command"
			for _, c := range commandsIn(by[i].Command) {
				now = identified(c)
			}
		}
		for _, c := range commandsIn(old.Command) {
			index := l.base + keep + 1 + i
			line := fmt.Sprintf("server %d's log, index %d: %s was replaced by %s", l.id, index, identified(c), now)
			l.replaced = append(l.replaced, line)
		}
	}
}

// whyNoRead returns the reason why the server could not answer a read that arrived at this
// time, for the end of a sentence.
func (l *Log) whyNoRead(arrived time.Duration) about.Phrase {
	executed := l.s.State(l.id).Index
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range l.readings {
		switch {
		case r.began < arrived:
		case !r.ok:
			return about.Say("ReadIndex returned false")
		default:
			return about.Say("ReadIndex returned index %d and the server's State returns index %d",
				about.Entry(l.id, r.index), executed)
		}
	}
	return about.Say("no ReadIndex call made after the read arrived has returned yet")
}

// describe describes the snapshot, if there is one, entries that were replaced, and the
// entries with commands that match. It omits the earliest.
func (l *Log) describe(match func(kvapi.Command) bool) (lines []string) {
	const most = 3
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, e := range l.entries {
		index, state := l.base+1+i, "not committed"
		switch {
		case index <= l.taken:
			state = "received by the service"
		case index <= l.committed:
			state = "committed, but not received by the service"
		}
		for _, c := range commandsIn(e.Command) {
			if match(c) {
				line := fmt.Sprintf("server %d's log, index %d: %s, %s", l.id, index, identified(c), state)
				lines = append(lines, line)
			}
		}
	}
	lines = append(slices.Clone(l.replaced), lines...)
	lines = lines[max(0, len(lines)-most):]
	if l.base > 0 {
		snapshot := fmt.Sprintf("server %d's log: a snapshot replaced the entries up to index %d", l.id, l.base)
		if l.raft.maxState == 0 {
			snapshot += ", and this server's MaxState is 0"
		}
		lines = append([]string{snapshot}, lines...)
	}
	return lines
}

// untaken describes a message that the service has not received, for the end of a
// sentence. It returns "" if there is none.
func (l *Log) untaken() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.taken < l.handed {
		return fmt.Sprintf(" and has not received index %d from applyCh", l.handed)
	}
	return ""
}
