// Package drain reads everything that a process wrote to a pipe, even if one of its children keeps the pipe open.
//
// [exec.Cmd.WaitDelay] can't do this. It closes the pipe after a while, so on a busy computer, output that hasn't been
// read yet is lost. Here, a time limit ends only the wait for more output.
package drain

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"time"
)

// ErrStillOpen takes the place of [io.EOF] if another process still has the pipe open.
var ErrStillOpen = errors.New("another process still has the pipe open")

// A Pipe is read in the background.
type Pipe struct {
	Writer *os.File // the end for the process

	from *os.File
	done chan error
}

// New creates a pipe, and calls read in a new goroutine. The caller must call [Pipe.Finish].
func New(read func(io.Reader) error) (*Pipe, error) {
	from, to, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	p := &Pipe{Writer: to, from: from, done: make(chan error, 1)}
	go func() { p.done <- read(&reader{from: from}) }()
	return p, nil
}

// Finish returns the result of reading, once the process has ended. Other processes have until the deadline to close the
// pipe. Whatever was written before then is read, however long that takes.
func (p *Pipe) Finish(deadline time.Time) error {
	p.Writer.Close()
	defer p.from.Close()
	if p.from.SetReadDeadline(deadline) != nil { // without deadlines, as on Windows, reading fails instead
		defer time.AfterFunc(time.Until(deadline), func() { p.from.Close() }).Stop()
	}
	return <-p.done
}

// A reader reads a pipe until its deadline, and then returns the data that is left in it.
type reader struct {
	from *os.File
	left bytes.Buffer
	end  error // follows left; nil until the deadline has passed
}

func (r *reader) Read(data []byte) (int, error) {
	if r.end == nil {
		n, err := r.from.Read(data)
		if !errors.Is(err, os.ErrDeadlineExceeded) {
			return n, err
		}
		r.end = readBuffered(r.from, &r.left)
	}
	if r.left.Len() == 0 {
		return 0, r.end
	}
	return r.left.Read(data)
}

// Start starts a command and copies its output. After cmd.Wait, the caller must call finish, which is like [Pipe.Finish].
// If finish returns nil, the output is complete.
func Start(cmd *exec.Cmd, stdout, stderr io.Writer) (finish func(deadline time.Time) error, err error) {
	var pipes []*Pipe
	finish = func(deadline time.Time) (failed error) {
		for _, p := range pipes {
			if err := p.Finish(deadline); err != nil && err != ErrStillOpen {
				failed = fmt.Errorf("read the output: %w", err)
			}
		}
		return failed
	}
	for _, to := range []io.Writer{stdout, stderr} {
		p, err := New(func(from io.Reader) error {
			_, err := io.Copy(to, from)
			return err
		})
		if err != nil {
			finish(time.Now())
			return nil, err
		}
		pipes = append(pipes, p)
	}
	cmd.Stdout, cmd.Stderr = pipes[0].Writer, pipes[1].Writer
	if err := cmd.Start(); err != nil {
		finish(time.Now())
		return nil, err
	}
	return finish, nil
}
