package attest

import (
	"crypto/hmac"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
)

// A Statement holds the results that a process has sent.
type Statement struct {
	Started bool     // the key has been read
	Records [][]byte // the results of the runs, as JSON
	Ended   bool     // all tests have ended
	Status  int      // the exit status, if Ended
}

// ErrForged is the error for a statement that this package has not written, or to which other code has added.
var ErrForged = errors.New("the statement was not written by the test process")

// maxMessage is the largest size of a message in bytes.
const maxMessage = 8 << 20

// Read reads a statement. If the process died, the statement is cut off, and Read
// returns the messages before that point without an error. The error is ErrForged
// or an error from reading.
func Read(from io.Reader, key []byte) (Statement, error) {
	var s Statement
	for count := uint64(0); ; count++ {
		head := make([]byte, 5)
		if _, err := io.ReadFull(from, head); err != nil {
			return s, cutShort(err)
		}
		length := binary.BigEndian.Uint32(head[1:])
		if length > maxMessage {
			return s, fmt.Errorf("%w: a message of %d bytes", ErrForged, length)
		}
		rest := make([]byte, int(length)+sumLength)
		if _, err := io.ReadFull(from, rest); err != nil {
			return s, cutShort(err)
		}
		body, code := rest[:length], rest[length:]
		if !hmac.Equal(code, sum(key, count, head, body)) {
			return s, fmt.Errorf("%w: message %d has the wrong authentication code", ErrForged, count)
		}
		switch kind := head[0]; {
		case kind == started && count == 0:
			s.Started = true
		case kind == recorded && s.Started && !s.Ended:
			s.Records = append(s.Records, body)
		case kind == ended && s.Started && !s.Ended && length == 1:
			s.Ended = true
			s.Status = int(body[0])
		default:
			return s, fmt.Errorf("%w: message %d is out of order", ErrForged, count)
		}
	}
}

// cutShort removes the errors that mean that the statement is cut off.
func cutShort(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	return err
}
