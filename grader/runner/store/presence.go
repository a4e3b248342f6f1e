package store

import "context"

// A Presence is a [Server] that can count the processes which use its queue.
type Presence interface {
	Attend(ctx context.Context, version string) error                 // see [Store.Attend]
	Connected(ctx context.Context, version string) (Connected, error) // see [Store.Connected]
}

// Connected counts the processes that are connected to a server.
type Connected struct {
	Workers      int // of one version of the grader
	OtherWorkers int // of other versions
	Gradings     int // of the same version as Workers; they may add more chunks
}

// Attend counts the caller among the [Connected] gradings of a version until ctx is done. It does nothing for a file.
func (s *Store) Attend(ctx context.Context, version string) error {
	if server, ok := s.server.(Presence); ok {
		return server.Attend(ctx, version)
	}
	return nil
}

// Connected counts the processes that use the queue of a version. For a file there are none.
func (s *Store) Connected(ctx context.Context, version string) (Connected, error) {
	if server, ok := s.server.(Presence); ok {
		return server.Connected(ctx, version)
	}
	return Connected{}, nil
}
