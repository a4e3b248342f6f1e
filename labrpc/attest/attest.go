// Package attest sends the results of a test process to the grader that has started
// it.
//
// Results are not read from standard output or from a file, because a submission could write them itself. Instead, the
// grader gives the process two pipes. From one of them this package reads a key and closes it, before any package that
// imports labrpc is initialised. To the other it writes a statement, which is a sequence of messages. Each message has
// a number and a code that is computed with the key. So without the key, messages cannot be forged, repeated, omitted
// or reordered. The last message reports that all tests have ended, and contains the exit status.
//
// # Limits
//
// The submission runs in the same process. Code that can read arbitrary memory or
// call any function can also read the key or call Record. This is possible with
// package unsafe, cgo, assembly, go:linkname and /proc/self/mem, and with a data
// race on a slice. Only the runs with the race detector find such a race, and a
// submission cannot find out which runs these are. So the statement relies on the
// check of imports and directives, and on the sandbox, which replaces /proc.
//
// On its own it guarantees that nothing that is printed, written to the pipe or
// stored in a file can turn a failure into a pass, and that a process that ends
// early has no result, whatever its exit status is.
//
// If no grader has started the process, this package does nothing.
package attest

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
)

// Variable is the name of an environment variable that the grader sets to "on".
// Descriptor 3 is then the pipe for the statement, and descriptor 4 the pipe with
// the key. The variable is removed when it has been read.
const Variable = "SIM_ATTEST"

// KeyLength is the length of a key, in bytes.
const KeyLength = 32

// The kinds of messages, in this order.
const (
	started  = 's' // the key has been read
	recorded = 'r' // the result of a run, as JSON
	ended    = 'e' // all tests have ended; contains the exit status in one byte
)

const sumLength = sha256.Size

// speaker writes the statement of this process. It is nil without a grader.
var speaker = open()

// A writer writes a statement.
type writer struct {
	mu    sync.Mutex // protects the fields below
	to    io.Writer
	key   []byte
	count uint64
	done  bool
}

// open reads the key. If this fails, it ends the process, because the grader would
// not accept its results.
func open() *writer {
	if os.Getenv(Variable) != "on" {
		return nil
	}
	os.Unsetenv(Variable)
	from := os.NewFile(4, "the grader's key")
	key := make([]byte, KeyLength)
	_, err := io.ReadFull(from, key)
	from.Close()
	w := &writer{to: os.NewFile(3, "the grader's statement"), key: key}
	keepFromChildren(3)
	if err == nil {
		err = w.send(started, nil)
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "attest: cannot reach the grader through descriptors 3 and 4: %v\n", err)
		os.Exit(exitBroken)
	}
	return w
}

// exitBroken is the exit status of a process that cannot write a statement.
const exitBroken = 70

// Record sends the result of a run.
func Record(result []byte) error {
	if speaker == nil {
		return nil
	}
	return speaker.send(recorded, result)
}

// End states that all tests have ended, and that the process will exit with the
// given status. It must be the last message.
func End(status int) error {
	if speaker == nil {
		return nil
	}
	return speaker.send(ended, []byte{byte(status)})
}

// send writes a message: kind, length, body and code.
func (w *writer) send(kind byte, body []byte) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.done {
		return errors.New("attest: the statement has ended")
	}
	w.done = kind == ended
	head := binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body)))
	message := append(append(head, body...), sum(w.key, w.count, head, body)...)
	w.count++
	if _, err := w.to.Write(message); err != nil {
		return fmt.Errorf("attest: %w", err)
	}
	return nil
}

// sum returns the code of a message with the given number.
func sum(key []byte, count uint64, head, body []byte) []byte {
	h := hmac.New(sha256.New, key)
	h.Write(binary.BigEndian.AppendUint64(nil, count))
	h.Write(head)
	h.Write(body)
	return h.Sum(nil)
}
