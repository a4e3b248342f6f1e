package sandbox

import (
	"bytes"
	"fmt"
	"io"
	"sync"
	"time"
)

// A capped writer keeps the first and the last half of its limit. It accepts all data, so that a process that
// prints endlessly reaches its time limit and does not block.
type capped struct {
	limit int64 // immutable

	mu         sync.Mutex // protects the fields below
	head, tail bytes.Buffer
	dropped    int
}

func (c *capped) Write(data []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	half := int(c.limit / 2)
	first := min(max(0, half-c.head.Len()), len(data))
	c.head.Write(data[:first])
	c.tail.Write(data[first:])
	if over := c.tail.Len() - half; over > 0 {
		c.tail.Next(over)
		c.dropped += over
	}
	return len(data), nil
}

// String returns the kept output, with a note in the middle if some is missing.
func (c *capped) String() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.dropped == 0 {
		return c.head.String() + c.tail.String()
	}
	return fmt.Sprintf("%s\n[%d bytes left out]\n%s", c.head.String(), c.dropped, c.tail.String())
}

// A batching writer pauses after small writes, so that more output can collect in the pipe that feeds it. Many
// submissions still contain debug prints, and waking up for every line would cost a tenth of the run's CPU time.
type batching struct {
	to     io.Writer
	writes int
	bytes  int64
}

const (
	promptWrites = 200     // the first writes don't pause, so that quiet processes end without delay
	smallWrite   = 8 << 10 // bytes; after a larger write, a pause could fill the pipe and block the process
	batchPause   = 5 * time.Millisecond

	// After this many bytes there are no more pauses. They would slow down an endless loop that prints, so that it
	// would take minutes to use up its CPU time.
	batchedBytes = 4 << 20
)

func (b *batching) Write(data []byte) (int, error) {
	b.writes++
	b.bytes += int64(len(data))
	if b.writes > promptWrites && b.bytes < batchedBytes && len(data) < smallWrite {
		time.Sleep(batchPause)
	}
	return b.to.Write(data)
}
