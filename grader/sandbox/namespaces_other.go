//go:build !linux

package sandbox

import (
	"errors"
	"os"
)

// Sandboxes need Linux.

var errNotLinux = errors.New("this system does not support namespaces")

func newBubblewrap() (Sandbox, error) { return nil, errNotLinux }

func newNamespaces() (Sandbox, error) { return nil, errNotLinux }

func keepDescriptors() error { return nil }

// Inherit does nothing on this system.
func Inherit(*os.File) error { return nil }

// BecomeInside does nothing on this system.
func BecomeInside() {}
