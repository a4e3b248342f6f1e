package labrpc

import (
	"fmt"
	"unsafe"

	"distlabs/labrpc/trace"
)

// An Image holds the data of one Save. It is the payload of the events Save and
// Durable in the trace, and must not be changed.
type Image struct {
	// The trace keeps every image, and Raft saves its whole log whenever it appends an entry. Full copies would take
	// memory quadratic in the log's length, which counts against the student's limit. So an image shares each unchanged
	// block of its state, and an unchanged snapshot, with the previous image.
	blocks    [][]byte // the state; all but the last have blockSize bytes; nil if the state is nil
	stateSize int
	snapshot  []byte
	hash      uint64
}

// blockSize balances the list of blocks, which every image needs, against the first and last block, which usually
// change.
const blockSize = 2048

func newImage(state, snapshot []byte) *Image { return new(Image).next(state, snapshot) }

// next returns the image of the Save that follows i.
//
//go:norace
func (i *Image) next(state, snapshot []byte) *Image {
	next := &Image{
		stateSize: len(state),
		snapshot:  shareOrClone(i.snapshot, snapshot),
		hash:      trace.HashBytes(state, snapshot),
	}
	if state != nil {
		next.blocks = make([][]byte, (len(state)+blockSize-1)/blockSize)
	}
	for n := range next.blocks {
		var old []byte
		if n < len(i.blocks) {
			old = i.blocks[n]
		}
		next.blocks[n] = shareOrClone(old, state[n*blockSize:min((n+1)*blockSize, len(state))])
	}
	return next
}

// shareOrClone returns old if it has the same contents as data, and otherwise a copy of data.
//
//go:norace
func shareOrClone(old, data []byte) []byte {
	// Despite go:norace, the race detector would check every byte in bytes.Equal or in a conversion to a string.
	// Save has already reported its read of data.
	if len(data) > 0 && unsafe.String(unsafe.SliceData(old), len(old)) == unsafe.String(&data[0], len(data)) {
		return old
	}
	return clone(data)
}

// State returns the saved state.
func (i *Image) State() []byte {
	if len(i.blocks) == 1 {
		return i.blocks[0]
	}
	return i.copyState()
}

// copyState returns the saved state in a new slice.
//
//go:norace
func (i *Image) copyState() []byte {
	if i.blocks == nil {
		return nil
	}
	state := make([]byte, i.stateSize)
	for n, block := range i.blocks {
		copyHidden(state[n*blockSize:], block)
	}
	return state
}

// Snapshot returns the saved snapshot.
func (i *Image) Snapshot() []byte { return i.snapshot }

// Text returns the sizes, because only the lab can decode the contents.
func (i *Image) Text(int) string {
	return fmt.Sprintf("state %d bytes, snapshot %d bytes", i.stateSize, len(i.snapshot))
}

// Unmarshal returns an error, because only the lab can decode the contents.
func (i *Image) Unmarshal(any) error {
	return fmt.Errorf("only the lab can decode a saved image; use State and Snapshot")
}

// Hash returns a hash of the contents.
func (i *Image) Hash() uint64 { return i.hash }
