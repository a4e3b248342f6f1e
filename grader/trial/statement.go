package trial

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/simtest"
)

// A listener receives the statement of one test process; see package attest.
type listener struct {
	key       []byte
	from      *os.File
	theirs    []*os.File // the pipe ends of the process
	received  chan struct{}
	statement attest.Statement // written before received is closed
	err       error            // written before received is closed
}

// lingering is how long the pipe of a process that has ended may stay open. The
// processes of a sandbox end one after the other, which takes seconds on a busy computer.
const lingering = 30 * time.Second

// listen adds the pipes for a statement to cmd, which must have no ExtraFiles, and starts to read the statement.
func listen(cmd *exec.Cmd) (*listener, error) {
	l := &listener{key: make([]byte, attest.KeyLength), received: make(chan struct{})}
	rand.Read(l.key) // never fails
	key, err := sandbox.PipeOf(string(l.key))
	if err != nil {
		return nil, err
	}
	from, to, err := os.Pipe()
	if err != nil {
		return nil, errors.Join(err, key.Close())
	}
	l.from = from
	l.theirs = []*os.File{to, key}
	cmd.ExtraFiles = l.theirs
	cmd.Env = append(cmd.Env, attest.Variable+"=on")
	go func() {
		defer close(l.received)
		l.statement, l.err = attest.Read(l.from, l.key)
	}()
	return l, nil
}

// end returns the statement of the process, which has ended, and why the statement
// cannot be trusted, or "".
func (l *listener) end() (statement attest.Statement, forged string) {
	for _, f := range l.theirs {
		f.Close()
	}
	_ = l.from.SetReadDeadline(time.Now().Add(lingering)) // another process may keep the pipe open
	<-l.received
	l.from.Close()
	switch {
	case errors.Is(l.err, os.ErrDeadlineExceeded):
		return l.statement, "one of its child processes still has the grader's pipe open"
	case l.err != nil:
		return l.statement, l.err.Error()
	}
	return l.statement, ""
}

// recordsOf returns the results in a statement, one for each test and subtest. Their files get
// absolute paths, which must be below dir.
func recordsOf(s attest.Statement, dir string) (records []*simtest.Result, err error) {
	for i, text := range s.Records {
		name := fmt.Sprintf("record %d", i)
		var attested simtest.Attested
		if err := json.Unmarshal(text, &attested); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		r, err := simtest.ParseResult(attested.Result, name)
		if err != nil {
			return nil, err
		}
		for _, f := range []*simtest.Failure{r.Failure, r.Ignored} {
			if f == nil {
				continue
			}
			if rel, err := filepath.Rel(dir, attested.Dir); err != nil || !filepath.IsLocal(rel) {
				return nil, fmt.Errorf("%s refers to files in %s, which is outside the run's folder",
					name, attested.Dir)
			}
			if f.Trace != "" {
				f.Trace = simtest.HTMLFile
			}
			_ = f.MapFiles(func(name string) (string, error) {
				return filepath.Join(attested.Dir, filepath.Base(name)), nil
			})
		}
		records = append(records, r)
	}
	return records, nil
}
