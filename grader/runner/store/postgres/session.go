package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5/pgxpool"
)

// errPooled is returned if the address belongs to a proxy that may use a different server connection for each
// transaction. The queue needs locks and LISTEN, which belong to one connection.
var errPooled = errors.New("the address points to a proxy that does not preserve sessions, such as PgBouncer in " +
	"transaction mode; connect directly to the server, or use a pool in session mode")

// ownSession returns ErrPooled if connections do not keep their session. PostgreSQL has a process for each
// session. If two connections share a process, or if the process of one changes while the other is in a
// transaction, there is a proxy.
func ownSession(ctx context.Context, pool *pgxpool.Pool) error {
	first, err := pool.Acquire(ctx)
	if err != nil {
		return err
	}
	defer first.Release()
	second, err := pool.Acquire(ctx)
	if err != nil {
		return err
	}
	defer second.Release()
	var seen [3]string
	for i, step := range []struct {
		conn *pgxpool.Conn
		sql  string
	}{{first, ""}, {second, "BEGIN; "}, {first, ""}} {
		// This uses the simple protocol, because such a proxy may not support prepared statements.
		results, err := step.conn.Conn().PgConn().Exec(ctx, step.sql+"SELECT pg_backend_pid()").ReadAll()
		if err != nil {
			return err
		}
		last := results[len(results)-1]
		if len(last.Rows) != 1 {
			return fmt.Errorf("the server has no pg_backend_pid: is it PostgreSQL?")
		}
		seen[i] = string(last.Rows[0][0])
	}
	if _, err := second.Conn().PgConn().Exec(ctx, "COMMIT").ReadAll(); err != nil {
		return err
	}
	if seen[1] == seen[0] || seen[2] != seen[0] {
		return errPooled
	}
	return nil
}
