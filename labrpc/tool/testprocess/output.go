package testprocess

import (
	"bytes"
	"strconv"
	"sync"
)

// An Output is a writer that keeps the beginning and the end of a process's output. The end shows why the process
// failed.
type Output struct {
	mu         sync.Mutex // protects the fields below
	head, tail []byte
	dropped    int
	lines      int // including those that were dropped
}

// keptBytes is the size of the head, and the minimum size of the tail once bytes have been dropped.
const keptBytes = 512 << 10

// Write implements [io.Writer].
func (o *Output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	n := len(p)
	o.lines += bytes.Count(p, []byte("\n"))
	if room := keptBytes - len(o.head); room > 0 {
		k := min(room, len(p))
		o.head = append(o.head, p[:k]...)
		p = p[k:]
	}
	o.tail = append(o.tail, p...)
	if over := len(o.tail) - keptBytes; over > keptBytes { // not at each write
		o.dropped += over
		o.tail = append(o.tail[:0], o.tail[over:]...)
	}
	return n, nil
}

// Lines returns the number of lines that were written.
func (o *Output) Lines() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.lines
}

// String returns the output. If bytes were dropped, a line with their number replaces them.
func (o *Output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	text := string(o.head)
	if o.dropped > 0 {
		text += "\n… " + strconv.Itoa(o.dropped) + " bytes omitted …\n"
	}
	return text + string(o.tail)
}
