package solotest

// This file specifies snapshots (part 4D). See spec.go.

import "distlabs/lab4-raft/raftapi"

// onSnapshot is step 1: the service has called Snapshot with a log that it has executed. Freedom: the server may ignore
// the call while it is still sending commands to the service.
func (s *spec) onSnapshot(log *entry) {
	if s.applied.has(s.mayCommit.lastCommand()) {
		s.serviceSnapshot = log
		s.serviceSnapshotAt = s.now
	}
}

// promiseSnapshot: the snapshot is on disk when a later reply leaves. Freedom: it need not be saved before. A
// leader's replies are refusals that don't depend on its log, so it may wait until it next sends entries.
func (s *spec) promiseSnapshot() {
	if s.role != leader && s.now > s.serviceSnapshotAt+lag && !s.disk.snapshot.has(s.serviceSnapshot) {
		s.violates(logIsTrimmed, "the service called Snapshot with index %d, but the snapshot on the disk still ends "+
			"at index %d", s.serviceSnapshot.index, s.disk.snapshot.index)
	}
}

// savesSnapshot: each write includes the snapshot of the log up to base, which is committed and never decreases.
func (s *spec) savesSnapshot(base *entry, data []byte) {
	switch {
	case !s.mayCommit.has(base) && base.index <= s.mayCommit.index:
		s.violates(snapshotOfApplied, "your server saved a snapshot with LastIncludedIndex %d and LastIncludedTerm %d, "+
			"but the committed entry at that index has term %d",
			base.index, base.term, s.mayCommit.upTo(base.index).term)
	case !s.mayCommit.has(base):
		s.violates(snapshotOfApplied, "your server saved a snapshot up to index %d, but it has no evidence that the "+
			"log is committed beyond index %d", base.index, s.mayCommit.index)
	case string(data) != base.snapshot():
		s.violates(snapshotAndLogTogether, "your server saved a log that begins after index %d together with the "+
			"snapshot %q", base.index, data)
	case !base.has(s.disk.snapshot):
		s.violates(snapshotNeverGoesBack, "your server saved a snapshot up to index %d after saving one up to index %d",
			base.index, s.disk.snapshot.index)
	}
}

// onSendSnapshot is step 2: a leader sends a snapshot as a service has made it.
func (s *spec) onSendSnapshot(last *entry, data []byte) {
	if string(data) != last.snapshot() {
		s.violates(snapshotIsWhole, "your server sent the snapshot %q with LastIncludedIndex %d", data, last.index)
	}
}

// appliesSnapshot is steps 2 and 4 of the follower: the service receives a snapshot unchanged, and no old one.
func (s *spec) appliesSnapshot(a raftapi.ApplyMsg) {
	e := s.mayCommit.upTo(a.SnapshotIndex)
	switch {
	case e.index != a.SnapshotIndex || e.term != a.SnapshotTerm || e.snapshot() != string(a.Snapshot):
		s.violates(snapshotIsWhole, "the service received the snapshot %q with index %d and term %d",
			a.Snapshot, a.SnapshotIndex, a.SnapshotTerm)
	case !e.has(s.applied):
		s.violates(snapshotNeverGoesBack, "the service received a snapshot up to index %d after index %d",
			e.index, s.applied.index)
	}
	s.applied = e
}
