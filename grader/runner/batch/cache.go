package batch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"

	"distlabs/grader/runner/store"
)

// cacheSize is how many binaries a cache keeps.
const cacheSize = 16

// A cache keeps the most recently used binaries from the store.
type cache struct {
	dir string

	mu      sync.Mutex // also held while a binary is fetched
	digests []string   // protected by mu; least recently used first
}

// link creates a hard link at path to the binary with the given digest, and fetches the binary if necessary.
func (c *cache) link(ctx context.Context, s *store.Store, digest, path string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	cached := filepath.Join(c.dir, digest)
	if i := slices.Index(c.digests, digest); i >= 0 {
		c.digests = slices.Delete(c.digests, i, i+1)
	} else {
		data, err := s.Blob(ctx, digest)
		if err != nil {
			return fmt.Errorf("the binary: %w", err)
		}
		// A process that is being created would inherit the open file, and the binary couldn't be started meanwhile.
		syscall.ForkLock.RLock()
		err = os.WriteFile(cached, data, 0o755)
		syscall.ForkLock.RUnlock()
		if err != nil {
			return err
		}
	}
	c.digests = append(c.digests, digest)
	err := os.Link(cached, path)
	if len(c.digests) > cacheSize {
		err = errors.Join(err, os.Remove(filepath.Join(c.dir, c.digests[0])))
		c.digests = c.digests[1:]
	}
	return err
}
