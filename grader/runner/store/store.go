// Package store keeps the tasks of gradings, the outcomes of their runs and the files of failed runs in a
// database. On one computer this is an SQLite file. Several computers use a PostgreSQL server, which also
// stores the test binaries. Package postgres connects to it. A program that does not import this package
// can only open files, and compiles much faster.
//
// Each run has a key, and the first outcome that is recorded under a key is final. The queue of runs
// (queue.go) can be lost without harm: a grading adds the runs without an outcome again, and a run may be
// executed twice.
//
// Both databases get the same SQL. Times are milliseconds since 1970, booleans are 0 or 1, and
// structured values are JSON.
//
// Anyone with write access to the database can change grades, so submissions must not get its address.
package store

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	_ "modernc.org/sqlite"
)

// A Store is an open database. Its methods are safe for concurrent use.
type Store struct {
	db     *sql.DB
	server Server      // nil for SQLite
	local  *localQueue // nil for PostgreSQL
	unlock func()
}

// tables creates the grader's tables. On a server, River creates the queue's tables. Old SQLite files contain
// River's tables too, but they are unused.
const tables = `
CREATE TABLE IF NOT EXISTS grader_blobs (
	digest text PRIMARY KEY, -- the SHA-256 of the uncompressed data
	size bigint NOT NULL,    -- of the uncompressed data, in bytes
	data bytea NOT NULL      -- zstd
);
CREATE TABLE IF NOT EXISTS grader_tasks (
	task text PRIMARY KEY,
	suite text NOT NULL,
	spec text NOT NULL       -- JSON of the caller
);
CREATE TABLE IF NOT EXISTS grader_batches (
	batch text NOT NULL,
	task text NOT NULL,
	student text NOT NULL,
	planned bigint NOT NULL, -- runs
	PRIMARY KEY (batch, student, task)
);
CREATE TABLE IF NOT EXISTS grader_results (
	run_key text PRIMARY KEY,
	suite text NOT NULL,
	test text NOT NULL,
	run bigint NOT NULL,
	verdict text NOT NULL,
	cause text NOT NULL,     -- of the first failure, or empty
	rule text NOT NULL,      -- of the same failure
	outcome text NOT NULL,   -- JSON of the caller
	worker text NOT NULL,
	sandbox text NOT NULL,
	took_ms bigint NOT NULL,
	at_ms bigint NOT NULL
);
CREATE INDEX IF NOT EXISTS grader_results_by_suite ON grader_results (suite, test);
CREATE INDEX IF NOT EXISTS grader_batches_by_task ON grader_batches (task);
`

// An Access is the mode in which a database is opened.
type Access int

const (
	Work Access = iota // read and write; only one process at a time can open a file in this mode
	Look               // read only; the database must exist
)

// Open opens a PostgreSQL database if the address begins with postgres:// or postgresql://, and else
// an SQLite file, which it creates if necessary.
func Open(ctx context.Context, address string, access Access) (*Store, error) {
	s := &Store{unlock: func() {}}
	open := s.openFile
	if IsServer(address) {
		open = s.openServer
	}
	if err := open(ctx, address, access); err != nil {
		s.Close()
		return nil, fmt.Errorf("open %s: %w", Public(address), err)
	}
	return s, nil
}

func (s *Store) openServer(ctx context.Context, address string, access Access) (err error) {
	if servers == nil {
		return errOnlyFiles
	}
	s.db, s.server, err = servers.Open(ctx, address, access, tables)
	return err
}

// Shared reports whether several processes can work with the database.
func (s *Store) Shared() bool { return s.server != nil }

// Answers reports whether the database can still be reached.
func (s *Store) Answers() bool {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	return s.db.PingContext(ctx) == nil
}

// HasTables reports whether the grader's tables exist. Opening a database with [Look] doesn't create them.
func (s *Store) HasTables(ctx context.Context) (exist bool, err error) {
	query := "SELECT count(*) > 0 FROM sqlite_master WHERE name = 'grader_batches'"
	if s.Shared() {
		query = "SELECT to_regclass('grader_batches') IS NOT NULL"
	}
	err = s.db.QueryRowContext(ctx, query).Scan(&exist)
	return exist, err
}

// Close closes the database.
func (s *Store) Close() error {
	var err error
	if s.db != nil {
		err = s.db.Close()
	}
	if s.server != nil {
		s.server.Close()
	}
	s.unlock()
	return err
}

// each calls visit with each row of a query. visit must not use the store, which may have only one
// connection.
func (s *Store) each(ctx context.Context, visit func(rows *sql.Rows) error, query string, args ...any) error {
	rows, err := s.db.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := visit(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}
