package disk

import (
	"errors"
	"fmt"
	"io/fs"
)

// A DamageError means that a file that we wrote is empty, malformed or lost.
type DamageError struct {
	Path  string
	Cause error
}

func (e *DamageError) Error() string {
	if errors.Is(e.Cause, fs.ErrNotExist) {
		return e.Path + " is missing"
	}
	return fmt.Sprintf("%s is empty or damaged (%v)", e.Path, e.Cause)
}

func (e *DamageError) Unwrap() error { return e.Cause }

// IsDamaged reports whether err contains a [DamageError].
func IsDamaged(err error) bool { return errors.As(err, new(*DamageError)) }
