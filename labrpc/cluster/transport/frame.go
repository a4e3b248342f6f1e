package transport

import (
	"bufio"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"runtime"
	"sync"
	"time"

	"distlabs/labgob/wire"
)

// A frame is a request or its answer.
type frame struct {
	number  uint64 // the number of the request
	lost    bool   // for an answer: there is none
	from    int    // for a request
	method  string // for a request
	message wire.Message
}

// A queue holds the frames that have not been written yet. All frames that are added during a write leave with the next
// one.
type queue struct {
	wake chan struct{} // has a buffer for one token

	mu     sync.Mutex // protects the fields below
	types  wire.Writer
	buf    []byte
	closed bool
}

func newQueue() *queue { return &queue{wake: make(chan struct{}, 1)} }

// put adds a frame: its length in 4 bytes, the number, whether it is lost, from, the length of the
// method, the method, and the message. It returns false if the queue is closed or has more than max
// bytes.
func (q *queue) put(f frame, max int) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed || len(q.buf) > max {
		return false
	}
	start := len(q.buf)
	b := append(q.buf, 0, 0, 0, 0)
	b = binary.AppendUvarint(b, f.number)
	lost := byte(0)
	if f.lost {
		lost = 1
	}
	b = append(b, lost)
	b = binary.AppendVarint(b, int64(f.from))
	b = binary.AppendUvarint(b, uint64(len(f.method)))
	b = append(b, f.method...)
	b = q.types.Append(b, f.message)
	binary.LittleEndian.PutUint32(b[start:], uint32(len(b)-start-4))
	q.buf = b
	q.signal()
	return true
}

func (q *queue) signal() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

func (q *queue) close() {
	q.mu.Lock()
	q.closed = true
	q.buf = nil
	q.mu.Unlock()
	q.signal()
}

// writeTo writes the frames until the queue is closed or an error occurs.
func (q *queue) writeTo(conn net.Conn) error {
	var spare []byte
	for range q.wake {
		runtime.Gosched() // other goroutines may add more frames
		q.mu.Lock()
		b, closed := q.buf, q.closed
		q.buf = spare[:0]
		q.mu.Unlock()
		if closed {
			return net.ErrClosed
		}
		for from := 0; from < len(b); from += piece {
			conn.SetWriteDeadline(time.Now().Add(silence))
			if _, err := conn.Write(b[from:min(from+piece, len(b))]); err != nil {
				return err
			}
		}
		if spare = b; cap(b) > 1<<20 {
			spare = nil
		}
	}
	return nil
}

// A reader reads frames.
type reader struct {
	r       *bufio.Reader
	types   wire.Reader
	methods map[string]string // so that each name is stored once
}

var errFrame = errors.New("the other process sent a corrupt message")

func (r *reader) read() (f frame, err error) {
	var head [4]byte
	if _, err := io.ReadFull(r.r, head[:]); err != nil {
		return f, err
	}
	length := binary.LittleEndian.Uint32(head[:])
	if length > maxFrame {
		return f, errFrame
	}
	b := make([]byte, length) // the message keeps it
	if _, err := io.ReadFull(r.r, b); err != nil {
		return f, err
	}
	ok := true
	next := func(n int) {
		if ok = ok && n > 0 && n <= len(b); ok {
			b = b[n:]
		}
	}
	number, n := binary.Uvarint(b)
	next(n)
	f.number = number
	f.lost = len(b) > 0 && b[0] != 0
	next(1)
	from, n := binary.Varint(b)
	next(n)
	size, n := binary.Uvarint(b)
	next(n)
	if !ok || size > uint64(len(b)) {
		return f, errFrame
	}
	f.from = int(from)
	name, known := r.methods[string(b[:size])]
	if !known {
		name = string(b[:size])
		r.methods[name] = name
	}
	f.method = name
	f.message, err = r.types.Read(b[size:])
	return f, err
}
