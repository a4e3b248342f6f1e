package postgres

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"time"

	"github.com/jackc/pgx/v5"

	"distlabs/grader/runner/store"
)

// Workers and gradings hold advisory locks as long as they run. The server releases the locks when their session ends:
// immediately if the process dies, and after longestSilence if it sleeps or loses its network.

const (
	// checkInterval is how often a process uses the session that holds its locks.
	checkInterval = 3 * time.Second

	// longestSilence is the time after which the server ends an unused session.
	longestSilence = time.Minute
)

// limitSilence lets the server end a session after longestSilence, unless a shorter limit is set. This also applies
// within a transaction, whose locks would block other workers. Before version 14, PostgreSQL has only that limit.
func limitSilence(ctx context.Context, conn *pgx.Conn) error {
	// A proxy may support only the simple protocol; see ownSession.
	_, err := conn.Exec(ctx, `SELECT set_config(name, $1::text, false) FROM pg_settings
		WHERE CASE WHEN name IN ('idle_session_timeout', 'idle_in_transaction_session_timeout')
			THEN setting::bigint NOT BETWEEN 1 AND $1::bigint END`,
		pgx.QueryExecModeSimpleProtocol, longestSilence.Milliseconds())
	return err
}

// A lock is a shared advisory lock. Its key consists of the kind and a hash of the name.
type lock struct {
	kind int
	name string
}

// The kinds of locks.
const (
	alive   = 7_238_412 // named by a worker's id
	working = 7_238_413 // named by a worker's version
	grading = 7_238_414 // named by a grading's version
)

// heldLocks is the part of a query, after FROM, that selects the advisory locks in this database.
const heldLocks = `pg_locks WHERE locktype = 'advisory'
	AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`

// hold returns a connection that holds locks. The caller must pass it to keepAlive.
func (s *server) hold(ctx context.Context, locks ...lock) (*sql.Conn, error) {
	conn, err := s.db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	for _, l := range locks {
		if _, err := conn.ExecContext(ctx, `SELECT pg_advisory_lock_shared($1, hashtext($2))`, l.kind, l.name); err != nil {
			endSession(conn)
			return nil, err
		}
	}
	return conn, nil
}

// keepAlive executes a statement every checkInterval, until it fails or ctx is done. It then ends the session.
func keepAlive(ctx context.Context, conn *sql.Conn, statement string, args ...any) error {
	defer endSession(conn)
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	for {
		limited, cancel := context.WithTimeout(ctx, longestSilence) // without a network, there is no reply
		_, err := conn.ExecContext(limited, statement, args...)
		cancel()
		if err != nil && ctx.Err() == nil {
			return err
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return nil
		}
	}
}

// endSession closes a connection, which releases its locks. Close alone would return it to the pool.
func endSession(conn *sql.Conn) {
	_ = conn.Raw(func(driverConn any) error {
		if c, ok := driverConn.(interface{ Conn() *pgx.Conn }); ok {
			_ = c.Conn().Close(context.Background()) // it may be lost already
		}
		return driver.ErrBadConn
	})
	_ = conn.Close()
}

// Attend implements [store.Presence].
func (s *server) Attend(ctx context.Context, version string) error {
	conn, err := s.hold(ctx, lock{grading, version})
	if err != nil {
		return err
	}
	go func() {
		// The session ends if the computer sleeps. If the server is lost, the grading's next query fails.
		for keepAlive(ctx, conn, `SELECT 1`) != nil {
			var err error
			if conn, err = s.hold(ctx, lock{grading, version}); err != nil {
				return
			}
		}
	}()
	return nil
}

// Connected implements [store.Presence].
func (s *server) Connected(ctx context.Context, version string) (c store.Connected, err error) {
	var allWorkers int
	err = s.db.QueryRowContext(ctx, `SELECT
		count(*) FILTER (WHERE classid = $1),
		count(*) FILTER (WHERE classid = $2 AND objid::bigint = hashtext($4)::bigint & 4294967295),
		count(*) FILTER (WHERE classid = $3 AND objid::bigint = hashtext($4)::bigint & 4294967295)
		FROM `+heldLocks, alive, working, grading, version).Scan(&allWorkers, &c.Workers, &c.Gradings)
	c.OtherWorkers = allWorkers - c.Workers
	return c, err
}
