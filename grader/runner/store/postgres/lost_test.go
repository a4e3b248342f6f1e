package postgres

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// lines receives what is written to a log.
type lines chan string

func (l lines) Write(text []byte) (int, error) {
	l <- string(text)
	return len(text), nil
}

// await reads lines until one begins with a text.
func (l lines) await(t *testing.T, text string) {
	t.Helper()
	for limit := time.After(time.Minute); ; {
		select {
		case line := <-l:
			t.Log(line)
			if strings.HasPrefix(line, text) {
				return
			}
		case <-limit:
			require.Fail(t, "no line begins with "+text)
		}
	}
}

// A worker waits for a server that starts later. If the server restarts, the worker continues with the chunk that
// it had not finished.
func TestWorkerOutlivesTheServer(t *testing.T) {
	server := storetest.Postgres(t)
	server.Die()
	log := make(lines, 1000)
	opened := make(chan *store.Store, 1)
	go func() {
		s, err := store.OpenPatiently(t.Context(), server.Address, log)
		if err != nil {
			t.Error(err)
		}
		opened <- s
	}()
	log.await(t, "waiting for the database: open postgres://")
	server.Start()
	s := <-opened
	require.NotNil(t, s)
	defer s.Close()

	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	started := make(lines, 1000)
	ended := make(chan error, 1)
	go func() {
		before := make(map[string]bool)
		desk := store.Desk{Name: "w", Places: 1, Longest: time.Minute, Log: log}
		ended <- s.Work(ctx, "v", desk, func(ctx context.Context, c store.Chunk, _ int) (bool, error) {
			started <- c.Task
			if !before[c.Task] {
				before[c.Task] = true
				<-ctx.Done()
			}
			return false, ctx.Err()
		})
	}()
	q, err := s.Queue("v")
	require.NoError(t, err)
	require.NoError(t, q.Add(t.Context(), []store.Chunk{{Task: "task"}}))
	started.await(t, "task")
	server.Die()
	log.await(t, "waiting for the database: the queue: the connection was lost")
	server.Start()
	started.await(t, "task")
	stop()
	require.NoError(t, <-ended)
}

// Waiting does not help against errors that a restart of the server does not cause.
func TestLost(t *testing.T) {
	for _, code := range []string{"57P01", "57P03", "08006", "53300", "57P05"} {
		require.True(t, lost(fmt.Errorf("the queue: %w", &pgconn.PgError{Code: code})), code)
	}
	for _, code := range []string{"28P01", "3D000", "42P01"} {
		require.False(t, lost(&pgconn.PgError{Code: code}), code)
	}
	for err, want := range map[error]bool{
		nil:                 false,
		errPooled:           false,
		errors.New("other"): false,
		context.Canceled:    false,
		io.ErrUnexpectedEOF: true,
		driver.ErrBadConn:   true,
	} {
		require.Equal(t, want, lost(err), err)
	}
	_, err := store.OpenPatiently(t.Context(), "postgres://grader@127.0.0.1:none/", io.Discard)
	require.ErrorContains(t, err, "invalid port")
}
