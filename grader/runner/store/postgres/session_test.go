package postgres

import (
	"errors"
	"io"
	"net"
	"net/url"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// A transactionPool behaves like PgBouncer in transaction mode: a client has a connection to the server only during a
// transaction. It supports only simple queries.
type transactionPool struct {
	server string
	mu     sync.Mutex // protects the field below
	idle   []*pgconn.HijackedConn
}

func (p *transactionPool) take(t *testing.T) *pgconn.HijackedConn {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := len(p.idle); n > 0 {
		conn := p.idle[n-1]
		p.idle = p.idle[:n-1]
		return conn
	}
	direct, err := pgconn.Connect(t.Context(), p.server)
	if err != nil {
		t.Error(err)
		return nil
	}
	conn, err := direct.Hijack()
	if err != nil {
		t.Error(err)
		return nil
	}
	return conn
}

func (p *transactionPool) give(conn *pgconn.HijackedConn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = append(p.idle, conn)
}

// serve serves one client until it goes.
func (p *transactionPool) serve(t *testing.T, conn net.Conn) error {
	defer conn.Close()
	client := pgproto3.NewBackend(conn, conn)
	if _, err := client.ReceiveStartupMessage(); err != nil {
		return err
	}
	client.Send(&pgproto3.AuthenticationOk{})
	client.Send(&pgproto3.ParameterStatus{Name: "standard_conforming_strings", Value: "on"})
	client.Send(&pgproto3.ParameterStatus{Name: "client_encoding", Value: "UTF8"})
	client.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
	if err := client.Flush(); err != nil {
		return err
	}
	var server *pgconn.HijackedConn
	for {
		message, err := client.Receive()
		if err != nil {
			return err
		}
		query, is := message.(*pgproto3.Query)
		if !is {
			return nil // the client closes the connection
		}
		if server == nil {
			if server = p.take(t); server == nil {
				return nil
			}
		}
		server.Frontend.Send(query)
		if err := server.Frontend.Flush(); err != nil {
			return err
		}
		for ready := false; !ready; {
			answer, err := server.Frontend.Receive()
			if err != nil {
				return err
			}
			client.Send(answer)
			if end, is := answer.(*pgproto3.ReadyForQuery); is {
				if ready = true; end.TxStatus == 'I' {
					p.give(server)
					server = nil
				}
			}
		}
		if err := client.Flush(); err != nil {
			return err
		}
	}
}

// Open returns an error for a proxy that does not keep sessions.
func TestTransactionPool(t *testing.T) {
	pool := &transactionPool{server: storetest.Postgres(t).Address}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var clients sync.WaitGroup
	clients.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			clients.Go(func() {
				err := pool.serve(t, conn)
				closed := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, net.ErrClosed)
				if err != nil && !closed {
					t.Log(err)
				}
			})
		}
	})
	address := url.URL{
		Scheme:   "postgres",
		User:     url.User("grader"),
		Host:     listener.Addr().String(),
		Path:     "/postgres",
		RawQuery: "sslmode=disable",
	}
	_, err = store.Open(t.Context(), address.String(), store.Work)
	require.ErrorIs(t, err, errPooled)
	require.NoError(t, listener.Close())
	clients.Wait()
	for _, conn := range pool.idle {
		require.NoError(t, conn.Conn.Close())
	}
}
