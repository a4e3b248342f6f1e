package cluster

import (
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/trace"
)

const (
	// maxMessages is the number of messages of a node that the page can show.
	maxMessages = 12
	// maxText is the longest description of a message in bytes.
	maxText = 60
)

// messages holds the latest messages that a node has sent.
type messages struct {
	node int // immutable

	mu   sync.Mutex        // protects sent
	sent []control.Message // the newest first; replaced, never changed
}

func (m *messages) event(e trace.Event) {
	if e.Kind != trace.Send || e.From != m.node {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	newest := control.Message{Time: time.Now(), To: e.To, Text: e.Summary(maxText)}
	m.sent = slices.Concat([]control.Message{newest}, m.sent[:min(len(m.sent), maxMessages-1)])
}

func (m *messages) list() []control.Message {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sent
}
