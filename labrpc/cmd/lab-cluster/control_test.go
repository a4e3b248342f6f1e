package main

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

// A fake cluster records the requests. It has no node 1.
type fake struct {
	controller
	starts bool // not all nodes have been started
	killed []int
	groups [][]int
	hangs  chan struct{} // if not nil, Kill returns when it is closed
}

func (f *fake) MeasuredStatus() control.Status { return f.Status() }

func (f *fake) Status() control.Status {
	return control.Status{Lab: "lab", Starting: f.starts, Nodes: []control.Node{
		{Up: true, Leader: true, Term: 2},
		{Up: true, Leader: true, Term: 3},
	}}
}

func (f *fake) Kill(node int) error {
	if f.hangs != nil {
		<-f.hangs
	}
	if f.killed = append(f.killed, node); node == 1 {
		return errors.New("there is no node 1")
	}
	return nil
}

func (f *fake) Partition(groups ...[]int) error {
	f.groups = groups
	return nil
}

func TestClientReachesTheController(t *testing.T) {
	f := &fake{starts: true}
	s := httptest.NewServer(controls(f, "key"))
	defer s.Close()
	dir := filepath.Join(t.TempDir(), "course [2026]", "lab") // no pattern
	require.NoError(t, os.MkdirAll(dir, 0o700))
	_, err := control.Open(dir)
	require.ErrorIs(t, err, control.ErrNone)
	require.NoError(t, control.Publish(dir, s.Listener.Addr().String(), "key"))
	_, err = control.Find(filepath.Dir(dir))
	require.ErrorIs(t, err, control.ErrStarting)
	f.starts = false
	c, err := control.Find(filepath.Dir(dir))
	require.NoError(t, err)
	status, err := c.Status()
	require.NoError(t, err)
	require.Equal(t, 1, status.Leader(), "the leader with the highest term")
	require.NoError(t, c.Kill(0))
	require.ErrorContains(t, c.Kill(1), "there is no node 1")
	require.Equal(t, []int{0, 1}, f.killed)
	require.NoError(t, c.Partition([]int{0}, []int{1, 2}))
	require.Equal(t, [][]int{{0}, {1, 2}}, f.groups)
	require.NoError(t, control.Withdraw(dir))
	_, err = control.Find(filepath.Dir(dir))
	require.ErrorIs(t, err, control.ErrNone)
}

// A command that hangs gets a reply nevertheless.
func TestCommandsAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := &fake{hangs: make(chan struct{})}
		r := httptest.NewRequest(http.MethodPost, "http://127.0.0.1:80/kill?key=key", strings.NewReader("{}"))
		w := httptest.NewRecorder()
		controls(f, "key").ServeHTTP(w, r)
		require.Equal(t, http.StatusInternalServerError, w.Code)
		require.Contains(t, w.Body.String(), "kill took more than")
		close(f.hangs)
	})
}
