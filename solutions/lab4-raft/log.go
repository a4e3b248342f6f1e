package raft

import (
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// A raftLog is Figure 2's log. Its methods take the paper's indexes, which start at 1 and
// stay the same when a snapshot replaces the first entries.
type raftLog struct {
	// lastIncluded stands just before the first entry. Without a snapshot, its index and
	// term are 0. Otherwise they belong to the snapshot's last entry (4D). Its Config is
	// the newest configuration up to this point, and is never nil.
	lastIncluded Entry
	entries      []Entry

	// configIndex is the newest configuration's index. If entries has no configuration, it is
	// at most lastIncluded.Index. (4E)
	configIndex raftapi.Index
}

// newLog returns an empty log whose configuration consists of the given servers.
func newLog(servers []labrpc.NodeID) raftLog {
	return raftLog{lastIncluded: Entry{Config: &raftapi.Config{Old: servers}}}
}

func (l *raftLog) lastIndex() raftapi.Index { return l.lastIncluded.Index + len(l.entries) }

func (l *raftLog) lastTerm() raftapi.Term { return l.at(l.lastIndex()).Term }

// has reports whether the log has the entry at index, which must be at least
// lastIncluded.Index.
func (l *raftLog) has(index raftapi.Index) bool { return index <= l.lastIndex() }

// at returns the entry at index, which the log must have.
func (l *raftLog) at(index raftapi.Index) *Entry {
	if index == l.lastIncluded.Index {
		return &l.lastIncluded
	}
	return &l.entries[index-l.lastIncluded.Index-1]
}

// from returns a copy of the entries from index to the end.
func (l *raftLog) from(index raftapi.Index) []Entry { return l.between(index, l.lastIndex()) }

// between returns a copy of the entries from index to last, inclusive.
func (l *raftLog) between(index, last raftapi.Index) []Entry {
	return append([]Entry(nil), l.entries[index-l.lastIncluded.Index-1:last-l.lastIncluded.Index]...)
}

func (l *raftLog) append(e Entry) {
	l.entries = append(l.entries, e)
	if e.Config != nil { // 4E
		l.configIndex = e.Index
	}
}

// truncateFrom removes the entry at index and all entries after it.
func (l *raftLog) truncateFrom(index raftapi.Index) {
	l.entries = l.between(l.lastIncluded.Index+1, index-1)
	if l.configIndex >= index { // 4E: fall back to the previous configuration
		l.configIndex = l.newestConfigIndex(index - 1)
	}
}

// discardUpTo removes the entries up to index, which a snapshot replaces. (4D)
func (l *raftLog) discardUpTo(index raftapi.Index) {
	config := l.at(l.newestConfigIndex(index)).Config
	last := Entry{Index: index, Term: l.at(index).Term, Config: config}
	l.entries, l.lastIncluded = l.from(index+1), last
}

// newestConfigIndex returns the index of the newest configuration up to last, or that
// of lastIncluded if the entries have none. (4E)
func (l *raftLog) newestConfigIndex(last raftapi.Index) raftapi.Index {
	for l.at(last).Config == nil { // lastIncluded has one
		last--
	}
	return last
}

// lastCommandIndex returns the index of the last command up to last, or that of lastIncluded
// if there is none. (5C)
func (l *raftLog) lastCommandIndex(last raftapi.Index) raftapi.Index {
	for last > l.lastIncluded.Index && l.at(last).Command == nil {
		last--
	}
	return last
}

// firstIndexOfSameTerm returns the first index of the entries that have the same term as the
// entry at index.
func (l *raftLog) firstIndexOfSameTerm(index raftapi.Index) raftapi.Index {
	for index > l.lastIncluded.Index+1 && l.at(index-1).Term == l.at(index).Term {
		index--
	}
	return index
}

// lastIndexOfTerm returns the last index of an entry of a term, or 0 if there is none.
func (l *raftLog) lastIndexOfTerm(term raftapi.Term) raftapi.Index {
	for i := l.lastIndex(); i > l.lastIncluded.Index; i-- {
		if l.at(i).Term == term {
			return i
		}
	}
	return 0
}
