// Package sync is package sync for the students' files: in some runs, time passes before a goroutine locks a mutex, and
// after it has unlocked one. See [labrpc.MayPause].
package sync

import (
	"sync"

	"distlabs/labrpc"
)

// These types contain no critical sections of the student's code, so they are aliases of the types in package sync.
type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

// NewCond is [sync.NewCond].
func NewCond(l Locker) *Cond { return sync.NewCond(l) }

// A Mutex is a [sync.Mutex].
type Mutex struct{ mu sync.Mutex }

func (m *Mutex) Lock()         { before(m.mu.Lock) }
func (m *Mutex) TryLock() bool { return try(m.mu.TryLock) }
func (m *Mutex) Unlock()       { after(m.mu.Unlock) }

// An RWMutex is a [sync.RWMutex].
type RWMutex struct{ mu sync.RWMutex }

func (m *RWMutex) Lock()          { before(m.mu.Lock) }
func (m *RWMutex) TryLock() bool  { return try(m.mu.TryLock) }
func (m *RWMutex) Unlock()        { after(m.mu.Unlock) }
func (m *RWMutex) RLock()         { before(m.mu.RLock) }
func (m *RWMutex) TryRLock() bool { return try(m.mu.TryRLock) }
func (m *RWMutex) RUnlock()       { after(m.mu.RUnlock) }

// RLocker is the method of [sync.RWMutex].
func (m *RWMutex) RLocker() Locker { return (*reader)(m) }

type reader RWMutex

func (r *reader) Lock()   { (*RWMutex)(r).RLock() }
func (r *reader) Unlock() { (*RWMutex)(r).RUnlock() }

func before(lock func()) {
	labrpc.MayPause("before Lock")
	lock()
	labrpc.Held(1)
}

func try(lock func() bool) bool {
	ok := lock()
	if ok {
		labrpc.Held(1)
	}
	return ok
}

func after(unlock func()) {
	labrpc.Held(-1)
	unlock()
	labrpc.MayPause("after Unlock")
}

// A Once is a [sync.Once]. While its function runs, other goroutines may wait as for a mutex.
type Once struct{ once sync.Once }

func (o *Once) Do(f func()) { o.once.Do(holding(f)) }

func holding(f func()) func() {
	return func() {
		labrpc.Held(1)
		defer labrpc.Held(-1)
		f()
	}
}

// OnceFunc is [sync.OnceFunc].
func OnceFunc(f func()) func() { return sync.OnceFunc(holding(f)) }

// OnceValue is [sync.OnceValue].
func OnceValue[T any](f func() T) func() T {
	return sync.OnceValue(func() (v T) {
		holding(func() { v = f() })()
		return v
	})
}

// OnceValues is [sync.OnceValues].
func OnceValues[T1, T2 any](f func() (T1, T2)) func() (T1, T2) {
	return sync.OnceValues(func() (v T1, w T2) {
		holding(func() { v, w = f() })()
		return v, w
	})
}
