package disk

import (
	"path/filepath"
	"sync"
)

// An Op is a file operation that is about to happen.
type Op struct {
	Kind  Kind
	Path  string   // "" for Flush
	To    string   // only for Move
	Paths []string // only for Flush
}

// A Kind says what an [Op] does.
type Kind string

// The kinds of operations.
const (
	Mkdir  Kind = "mkdir"
	Write  Kind = "write" // the file already exists, and is empty
	Move   Kind = "rename"
	Remove Kind = "remove"
	Flush  Kind = "sync"
)

// interceptors maps folders to the functions that were passed to [Intercept].
var interceptors sync.Map

// Intercept is for tests. Until stop is called, it calls before ahead of each operation in or below dir, which must be an
// absolute path. If before returns an error, the operation fails with that error. Syncs there are reported but skipped,
// so that tests are quick.
func Intercept(dir string, before func(Op) error) (stop func()) {
	interceptors.Store(dir, before)
	return func() { interceptors.Delete(dir) }
}

// do carries out an operation, unless a test prevents it.
func do(op Op, run func() error) error {
	for dir, before := range interceptors.Range {
		if !op.isBelow(dir.(string)) {
			continue
		}
		if err := before.(func(Op) error)(op); err != nil || op.Kind == Flush {
			return err
		}
	}
	return run()
}

func (op Op) isBelow(dir string) bool {
	path := op.Path
	if op.Kind == Flush {
		path = op.Paths[len(op.Paths)-1]
	}
	path, err := filepath.Abs(path)
	return err == nil && IsBelow(dir, path)
}
