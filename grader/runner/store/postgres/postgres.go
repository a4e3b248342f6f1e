// Package postgres connects the store to a PostgreSQL server, which several computers can share. Importing the
// package registers it with package store.
package postgres

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"io"
	"net"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"

	"distlabs/grader/runner/store"
)

func init() { store.Use(servers{}) }

type servers struct{}

// A server is an open database.
type server struct {
	db   *sql.DB
	pool *pgxpool.Pool
}

// Open implements [store.Servers].
func (servers) Open(ctx context.Context, address string, access store.Access,
	tables string) (*sql.DB, store.Server, error) {
	config, err := pgxpool.ParseConfig(address)
	if err != nil {
		return nil, nil, err
	}
	if config.MaxConns < 2 && access != store.Look { // one connection holds locks, so queries would wait forever
		return nil, nil, errors.New("pool_max_conns must be at least 2")
	}
	config.AfterConnect = limitSilence
	// The pool closes an unused connection before the server ends it and logs an error.
	config.MaxConnIdleTime = longestSilence / 2
	config.HealthCheckPeriod = longestSilence / 4
	pool, err := pgxpool.NewWithConfig(ctx, config)
	if err != nil {
		return nil, nil, err
	}
	s := &server{stdlib.OpenDBFromPool(pool), pool}
	if access == store.Look {
		err = s.db.PingContext(ctx)
	} else {
		err = s.create(ctx, tables)
	}
	return s.db, s, err // the store closes both, also after an error
}

// Close implements [store.Server].
func (s *server) Close() { s.pool.Close() }

// migration is the key of the advisory lock that is held while the tables are created.
const migration = 7_238_411

// create creates the missing tables.
func (s *server) create(ctx context.Context, tables string) (err error) {
	if err := ownSession(ctx, s.pool); err != nil {
		return err
	}
	guard, err := s.db.Conn(ctx)
	if err != nil {
		return err
	}
	defer guard.Close()
	if _, err := guard.ExecContext(ctx, "SELECT pg_advisory_lock($1)", migration); err != nil {
		return err
	}
	defer func() {
		_, unlocked := guard.ExecContext(context.WithoutCancel(ctx), "SELECT pg_advisory_unlock($1)", migration)
		err = errors.Join(err, unlocked)
	}()
	if _, err := guard.ExecContext(ctx, tables); err != nil {
		return err
	}
	return s.migrateQueue(ctx)
}

// Lost implements [store.Servers].
func (servers) Lost(err error) bool { return lost(err) }

func lost(err error) bool {
	if reply := new(pgconn.PgError); errors.As(err, &reply) {
		// Connection exceptions, and the codes of a server that stops, starts, has too many clients, or has ended a
		// silent session.
		unavailable := []string{"57P01", "57P02", "57P03", "53300", "57P05", "25P03"}
		return strings.HasPrefix(reply.Code, "08") || slices.Contains(unavailable, reply.Code)
	}
	var noConnection *pgconn.ConnectError
	var network net.Error
	closed := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) ||
		errors.Is(err, net.ErrClosed) || errors.Is(err, driver.ErrBadConn)
	return closed || errors.As(err, &noConnection) || errors.As(err, &network) || pgconn.SafeToRetry(err)
}
