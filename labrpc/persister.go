package labrpc

import "distlabs/labrpc/trace"

// A Persister is the disk of a node. It stores a state and a snapshot, which remain
// after a crash. See [Disk] for when a write is durable.
//
// Save does not block, so it may be called while a mutex is locked.
//
// All incarnations of a node share its disk. A crashed incarnation can no longer save,
// but its goroutines can still read, and will see what its successor has saved.
type Persister struct {
	disk *disk
	net  *Network     // nil for a disk made by MakePersister
	inc  *incarnation // nil if a test uses the disk

	insteadOfSave *func() // nil unless the disk comes from [WithoutSave]; a pointer keeps Persister comparable
}

// MakePersister returns an empty disk that belongs to no node.
func MakePersister() *Persister { return &Persister{disk: newDisk()} }

// Disk returns a node's disk for the test. It reads what would remain after a crash
// now. Save writes immediately, and should only be used while the node is down. It
// is not recorded in the trace.
func (n *Network) Disk(id NodeID) *Persister {
	var d *disk
	n.do(func() { d = n.node(id).disk })
	return &Persister{disk: d, net: n}
}

// WithoutSave returns an Env of the same node that can only read its disk, for a service whose Raft owns the disk. Its
// Save calls instead, and saves nothing.
func WithoutSave(e *Env, instead func()) *Env {
	view := e.Section(0, e.count)
	view.disk = new(*e.disk)
	view.disk.insteadOfSave = &instead
	return view
}

// Save replaces the state and the snapshot, both or neither. The caller may change
// the slices afterwards. A Save after a crash of the node has no effect.
func (p *Persister) Save(state, snapshot []byte) {
	if p.insteadOfSave != nil {
		(*p.insteadOfSave)()
		return
	}
	reads(state)
	reads(snapshot)
	last, _, _ := p.disk.read()
	image := last.next(state, snapshot)
	switch {
	case p.inc == nil:
		p.disk.put(image)
	case !p.disk.save(p.net, p.inc, image):
		p.net.record(p.inc, trace.Event{Kind: trace.Refused, Text: "saved after the crash"})
	}
}

// image returns the last Save of any incarnation, or for a test, the durable one.
func (p *Persister) image() (i *Image) {
	if p.inc == nil && p.net != nil {
		p.net.do(func() { _, i, _ = p.disk.read() }) // in the dispatcher, so that earlier Saves are complete
		return i
	}
	i, _, _ = p.disk.read()
	return i
}

// ReadRaftState returns the saved state, or nil.
func (p *Persister) ReadRaftState() []byte { return p.image().copyState() }

// ReadSnapshot returns the saved snapshot, or nil.
func (p *Persister) ReadSnapshot() []byte { return clone(p.image().snapshot) }

// RaftStateSize returns the length of the saved state in bytes.
func (p *Persister) RaftStateSize() int { return p.image().stateSize }

// SnapshotSize returns the length of the saved snapshot in bytes.
func (p *Persister) SnapshotSize() int { return len(p.image().snapshot) }

// Copy returns a new disk with the same contents, which belongs to no node.
func (p *Persister) Copy() *Persister {
	out := newDisk()
	out.put(p.image())
	return &Persister{disk: out}
}

// Saves returns the number of Saves, including those that were lost in a crash.
func (p *Persister) Saves() int64 {
	_, _, saves := p.disk.read()
	return saves
}
