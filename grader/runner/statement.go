package runner

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"distlabs/grader/internal/drain"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/result"
)

// A listener receives the statement of one test process; see package attest.
type listener struct {
	key       *os.File // the pipe from which the process reads its key
	pipe      *drain.Pipe
	statement attest.Statement // written before pipe.Finish returns
}

// lingering is how long the pipe of a process that has ended may stay open. The
// processes of a sandbox end one after the other, which takes seconds on a busy computer.
const lingering = 30 * time.Second

// listen adds the pipes for a statement to cmd, which must have no ExtraFiles, and starts to read the statement.
func listen(cmd *exec.Cmd) (*listener, error) {
	secret := make([]byte, attest.KeyLength)
	rand.Read(secret) // never fails
	key, err := sandbox.PipeOf(string(secret))
	if err != nil {
		return nil, err
	}
	l := &listener{key: key}
	l.pipe, err = drain.New(func(from io.Reader) (err error) {
		l.statement, err = attest.Read(from, secret)
		return err
	})
	if err != nil {
		return nil, errors.Join(err, key.Close())
	}
	cmd.ExtraFiles = []*os.File{l.pipe.Writer, key}
	cmd.Env = append(cmd.Env, attest.Variable+"=on")
	return l, nil
}

// end returns the statement of the process, which has ended, and why the statement
// cannot be trusted, or "".
func (l *listener) end() (statement attest.Statement, forged string) {
	l.key.Close()
	switch err := l.pipe.Finish(time.Now().Add(lingering)); {
	case errors.Is(err, drain.ErrStillOpen):
		return l.statement, "one of its child processes still has the grader's pipe open"
	case err != nil:
		return l.statement, err.Error()
	}
	return l.statement, ""
}

// recordsOf returns the results in a statement, one for each test and subtest. Their files get
// absolute paths, which must be below dir.
func recordsOf(s attest.Statement, dir string) (records []*result.Result, err error) {
	for i, text := range s.Records {
		name := fmt.Sprintf("record %d", i)
		var attested result.Attested
		if err := json.Unmarshal(text, &attested); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		r, err := result.Parse(attested.Result, name)
		if err != nil {
			return nil, err
		}
		for _, f := range []*result.Failure{r.Failure, r.Ignored} {
			if f == nil {
				continue
			}
			if rel, err := filepath.Rel(dir, attested.Dir); err != nil || !filepath.IsLocal(rel) {
				return nil, fmt.Errorf("%s refers to files in %s, which is outside the run's folder",
					name, attested.Dir)
			}
			if f.Trace != "" {
				f.Trace = result.HTMLFile
			}
			_ = f.MapFiles(func(name string) (string, error) {
				return filepath.Join(attested.Dir, filepath.Base(name)), nil
			})
		}
		records = append(records, r)
	}
	return records, nil
}
