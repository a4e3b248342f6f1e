package cluster

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/labrpc/cluster/control"
)

const (
	// Measuring is the time for which a node measures after an order.
	Measuring = 5 * time.Second
	// measureEvery is how often it reports the results.
	measureEvery = 500 * time.Millisecond
	// readShare limits the processor time for describing the saved state, which may be large: after
	// it has taken a second, there is none for readShare seconds.
	readShare = 50
)

// A meter measures a node while a page shows the cluster.
type meter struct {
	servers int                               // nodes with larger numbers are clients
	saved   func(state []byte) *control.Saved // see [Server]
	states  func() map[string]string          // the latest values of Env.State
	state   atomic.Pointer[[]byte]            // what the node has saved last
	until   atomic.Int64                      // when to stop, as Unix time in nanoseconds
	on      atomic.Bool

	mu    sync.Mutex // protects the fields below
	count int        // the number of requests since the last result
	times [4096]time.Duration

	// Only the goroutine that calls read uses these fields.
	began  time.Time // the time of the last result
	result *control.Measured
	latest *control.Saved
	before map[string]string // the values of Env.State just before latest was read
	next   time.Time         // when the state may be read again
}

// extend makes the meter measure for some time.
func (m *meter) extend() { m.until.Store(time.Now().Add(Measuring).UnixNano()) }

// answered records a request that has been answered.
func (m *meter) answered(from int, took time.Duration) {
	if from < m.servers || !m.on.Load() {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.times[m.count%len(m.times)] = took
	m.count++
}

// take returns the number of requests since the last call, and how long the latest of them have taken.
func (m *meter) take() (count int, times []time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	count = m.count
	times = slices.Clone(m.times[:min(m.count, len(m.times))])
	m.count = 0
	return count, times
}

// read returns the latest result, or nil if no page shows the cluster. Each new result is a new pointer.
func (m *meter) read() *control.Measured {
	now := time.Now()
	on := now.UnixNano() < m.until.Load()
	was := m.on.Swap(on)
	passed := now.Sub(m.began)
	switch {
	case !on:
		m.result = nil
		return nil
	case was && passed < measureEvery:
		return m.result
	}
	m.began = now
	m.result = &control.Measured{Saved: m.describe(now)}
	if count, times := m.take(); was && count > 0 {
		slices.Sort(times)
		m.result.Requests = float64(count) / passed.Seconds()
		m.result.Median = times[len(times)/2]
		m.result.Most = times[len(times)*99/100]
	}
	return m.result
}

// readStates returns the values of Env.State. Next to a saved state, they must not be newer than it is, or a node would
// seem to have applied more entries than its log has.
func (m *meter) readStates() map[string]string {
	if m.result != nil && m.result.Saved != nil {
		return m.before
	}
	return m.states()
}

// describe describes the state that has been saved, or an earlier one if it is too early to read it again.
func (m *meter) describe(now time.Time) *control.Saved {
	if m.saved != nil && now.After(m.next) {
		m.before = m.states()
		m.latest = m.saved(*m.state.Load()) // even for the same state: its description may have changed
		m.next = now.Add(readShare * time.Since(now))
	}
	return m.latest
}
