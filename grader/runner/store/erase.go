package store

import (
	"context"
	"database/sql"
	"errors"
	"regexp"
)

// digests matches the names of blobs in the JSON of tasks and outcomes.
var digests = regexp.MustCompile(`[0-9a-f]{64}`)

// Erase deletes the students' tasks, and all tasks, results and blobs that no current batch needs. These may
// belong to other students who are no longer in a batch. A later grading repeats such runs if it needs them.
// Erase returns the number of deleted results. It fails if a server's queue is not empty.
func (s *Store) Erase(ctx context.Context, students ...string) (results int64, err error) {
	waiting, running, err := s.Waiting(ctx)
	if err != nil {
		return 0, err
	}
	if len(waiting)+len(running) > 0 {
		return 0, errors.New("there are still runs in the queue: try again when they have finished")
	}
	for _, student := range students {
		if _, err := s.db.ExecContext(ctx, `DELETE FROM grader_batches WHERE student = $1`, storedName(student)); err != nil {
			return 0, err
		}
	}
	const unwanted = `DELETE FROM grader_tasks WHERE task NOT IN (SELECT task FROM grader_batches)`
	if _, err := s.db.ExecContext(ctx, unwanted); err != nil {
		return 0, err
	}
	done, err := s.db.ExecContext(ctx, `DELETE FROM grader_results WHERE suite NOT IN (SELECT suite FROM grader_tasks)`)
	if err != nil {
		return 0, err
	}
	if results, err = done.RowsAffected(); err != nil {
		return 0, err
	}
	used := make(map[string]bool)
	for _, query := range []string{`SELECT outcome FROM grader_results`, `SELECT spec FROM grader_tasks`} {
		if err := s.each(ctx, func(rows *sql.Rows) error {
			var text string
			err := rows.Scan(&text)
			for _, digest := range digests.FindAllString(text, -1) {
				used[digest] = true
			}
			return err
		}, query); err != nil {
			return 0, err
		}
	}
	var left []string
	if err := s.each(ctx, func(rows *sql.Rows) error {
		var digest string
		err := rows.Scan(&digest)
		if !used[digest] {
			left = append(left, digest)
		}
		return err
	}, `SELECT digest FROM grader_blobs`); err != nil {
		return 0, err
	}
	for _, digest := range left {
		if _, err := s.db.ExecContext(ctx, `DELETE FROM grader_blobs WHERE digest = $1`, digest); err != nil {
			return 0, err
		}
	}
	if s.server == nil { // an SQLite file keeps deleted data until VACUUM
		_, err = s.db.ExecContext(ctx, `VACUUM`)
	}
	return results, err
}
