package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/lock"
)

// openFile opens an SQLite file. A commit does not wait for the disk. A power failure can lose the last
// results, and these runs are then repeated.
func (s *Store) openFile(ctx context.Context, path string, access Access) error {
	dir := filepath.Dir(path)
	if access == Look {
		if _, err := os.Stat(path); err != nil {
			return err
		}
		return s.lookAt(ctx, path, shared(dir))
	}
	if err := os.MkdirAll(dir, disk.FolderMode); err != nil {
		return err
	}
	return s.workOn(ctx, path, shared(dir))
}

// workOn opens a file for writing. SQLite's write-ahead log needs memory that all processes share. A network file
// system does not provide it, so there the process locks the whole file.
func (s *Store) workOn(ctx context.Context, path string, network bool) error {
	s.local = newLocalQueue()
	held, err := lock.File(path + ".lock")
	switch {
	case errors.Is(err, lock.ErrBusy):
		return errors.New("another grader is using it; wait until it has finished, or use a PostgreSQL database")
	case errors.Is(err, errors.ErrUnsupported):
		return fmt.Errorf("this file system does not support locks (%w); use -db to choose a file on a local disk", err)
	case err != nil:
		return err
	}
	s.unlock = func() { held.Close() }
	// SQLite would create the file without the group's permission to write, whatever the umask.
	if f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, disk.FileMode); err == nil {
		f.Close()
	}
	parameters := url.Values{
		"_pragma":       {"busy_timeout(20000)", "synchronous(NORMAL)"},
		"_journal_mode": {"WAL"},
		"_txlock":       {"immediate"},
	}
	if network {
		// The driver sets this before the journal mode, as SQLite requires.
		parameters.Add("_pragma", "locking_mode(EXCLUSIVE)")
	}
	if s.db, err = openSQLite(path, parameters); err != nil {
		return err
	}
	if _, err := s.db.ExecContext(ctx, tables); err != nil {
		return err
	}
	return s.compact(ctx)
}

// compact removes the binaries that an earlier version stored in a file. If more than half of the file is unused, it
// makes the file smaller. SQLite does this in one transaction, so killing the process does no harm.
func (s *Store) compact(ctx context.Context) error {
	if _, err := s.db.ExecContext(ctx, `DELETE FROM grader_blobs WHERE digest IN
		(SELECT spec ->> 'plain' FROM grader_tasks UNION SELECT spec ->> 'race' FROM grader_tasks)`); err != nil {
		return err
	}
	var pages, free, size int64
	if err := s.db.QueryRowContext(ctx, `SELECT page_count, freelist_count, page_size FROM
		pragma_page_count, pragma_freelist_count, pragma_page_size`).Scan(&pages, &free, &size); err != nil {
		return err
	}
	if free*size < 1<<20 || free < pages/2 {
		return nil
	}
	_, _ = s.db.ExecContext(ctx, `VACUUM`) // it fails on a full disk, and then the file stays as it is
	return nil
}

// lookAt opens a file for reading. SQLite writes into the folder of a file that has a write-ahead log, even to read it.
// If that is not possible, because of permissions or on a network file system, a file without a log is opened as
// immutable. Otherwise lookAt reads a copy of the file and its log.
func (s *Store) lookAt(ctx context.Context, path string, network bool) error {
	parameters := url.Values{"_pragma": {"busy_timeout(20000)"}}
	canWrite := writable(filepath.Dir(path)) && writable(path)
	switch {
	case !network && (canWrite || size(path+"-shm") > 0):
	case size(path+"-wal") == 0:
		parameters.Set("immutable", "1")
	default:
		dir, err := os.MkdirTemp("", "grader-db-")
		if err != nil {
			return err
		}
		s.unlock = func() { os.RemoveAll(dir) }
		if path, err = copyAtRest(path, dir); err != nil {
			return err
		}
	}
	var err error
	if s.db, err = openSQLite(path, parameters); err != nil {
		return err
	}
	var tables int
	// A ping would not read the file.
	return s.db.QueryRowContext(ctx, `SELECT count(*) FROM sqlite_schema`).Scan(&tables)
}

func openSQLite(path string, parameters url.Values) (*sql.DB, error) {
	at := url.URL{Scheme: "file", Opaque: (&url.URL{Path: path}).EscapedPath(), RawQuery: parameters.Encode()}
	db, err := sql.Open("sqlite", at.String())
	if err == nil {
		db.SetMaxOpenConns(1)
	}
	return db, err
}

// copyAtRest copies a database and its log into a folder. Writers only append to the log, until SQLite moves it into
// the database and starts a log with another header. The copies are consistent if this did not happen in the meantime.
func copyAtRest(path, dir string) (string, error) {
	copied := filepath.Join(dir, "grader.db")
	for range 5 {
		before, err := state(path)
		if err != nil {
			return "", err
		}
		for _, end := range []string{"", "-wal"} {
			if err := copyFile(path+end, copied+end); err != nil && !errors.Is(err, os.ErrNotExist) {
				return "", err
			}
		}
		if after, err := state(path); err != nil || after == before {
			return copied, err
		}
	}
	return "", fmt.Errorf("a grader is writing to it: try again later, or as a user with write access to %s",
		filepath.Dir(path))
}

// state returns a value that changes when SQLite moves the log into the database.
func state(path string) (string, error) {
	info, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	var head [32]byte
	if wal, err := os.Open(path + "-wal"); err == nil {
		defer wal.Close()
		_, _ = wal.Read(head[:]) // an empty log has no header
	} else if !errors.Is(err, os.ErrNotExist) {
		return "", err
	}
	return fmt.Sprint(info.Size(), info.ModTime().UnixNano(), head), nil
}

func copyFile(from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return errors.Join(err, os.RemoveAll(to)) // an earlier attempt may have left a copy
	}
	defer source.Close()
	target, err := os.Create(to)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Close())
}

// size returns the size of a file, or 0 if it does not exist.
func size(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return 0
	}
	return info.Size()
}
