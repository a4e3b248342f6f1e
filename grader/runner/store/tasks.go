package store

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"
)

// A Task describes the planned runs of a submission.
type Task struct {
	Key   string
	Suite string // the key under which its results are stored; several tasks may share it
	Spec  []byte // JSON that the caller defines
}

// PutTask stores a task, and records that the batch needs it for the student. planned is the task's number of runs.
func (s *Store) PutTask(ctx context.Context, batch, student string, t Task, planned int) error {
	if _, err := s.db.ExecContext(ctx, `INSERT INTO grader_tasks (task, suite, spec) VALUES ($1, $2, $3)
		ON CONFLICT (task) DO UPDATE SET spec = excluded.spec`, t.Key, t.Suite, string(t.Spec)); err != nil {
		return err
	}
	_, err := s.db.ExecContext(ctx, `INSERT INTO grader_batches (batch, task, student, planned) VALUES ($1, $2, $3, $4)
		ON CONFLICT (batch, student, task) DO UPDATE SET planned = excluded.planned`, batch, t.Key, storedName(student), planned)
	return err
}

// storedName replaces the invalid UTF-8 in a student's name, as JSON does in the report. A folder's name can contain any
// bytes, but PostgreSQL would reject them.
func storedName(student string) string { return string([]rune(student)) }

// Task returns a task. found reports whether it exists, and wanted whether a batch still needs it.
func (s *Store) Task(ctx context.Context, key string) (t Task, found, wanted bool, err error) {
	var spec string
	err = s.db.QueryRowContext(ctx, `SELECT suite, spec,
		EXISTS (SELECT 1 FROM grader_batches b WHERE b.task = grader_tasks.task)
		FROM grader_tasks WHERE task = $1`, key).Scan(&t.Suite, &spec, &wanted)
	if errors.Is(err, sql.ErrNoRows) {
		return t, false, false, nil
	}
	t.Key = key
	t.Spec = []byte(spec)
	return t, err == nil, wanted, err
}

// Begin starts a batch. Tasks of an earlier batch with the same name are no longer needed.
func (s *Store) Begin(ctx context.Context, batch string) error {
	_, err := s.db.ExecContext(ctx, `DELETE FROM grader_batches WHERE batch = $1`, batch)
	return err
}

// Renew starts a batch for some students. The tasks of an earlier batch with the same name are no longer needed if they
// belong to other students. The others remain until [Store.Replace], so that workers can continue with them.
func (s *Store) Renew(ctx context.Context, batch string, students []string) error {
	var others []string
	err := s.each(ctx, func(rows *sql.Rows) error {
		var student string
		err := rows.Scan(&student)
		if !slices.ContainsFunc(students, func(name string) bool { return storedName(name) == student }) {
			others = append(others, student)
		}
		return err
	}, `SELECT DISTINCT student FROM grader_batches WHERE batch = $1`, batch)
	for _, student := range others {
		err = errors.Join(err, s.Replace(ctx, batch, student, ""))
	}
	return err
}

// Replace records that a batch no longer needs its tasks for a student, unless one of them has the key task.
func (s *Store) Replace(ctx context.Context, batch, student, task string) error {
	_, err := s.db.ExecContext(ctx, `DELETE FROM grader_batches WHERE batch = $1 AND student = $2
		AND NOT EXISTS (SELECT 1 FROM grader_batches WHERE batch = $1 AND student = $2 AND task = $3)`,
		batch, storedName(student), task)
	return err
}

// Made returns the number of recorded runs for each suite of a batch.
func (s *Store) Made(ctx context.Context, batch string) (made map[string]int, err error) {
	made = make(map[string]int)
	err = s.each(ctx, func(rows *sql.Rows) error {
		var suite string
		var n int
		err := rows.Scan(&suite, &n)
		made[suite] = n
		return err
	}, `SELECT suite, count(*) FROM grader_results WHERE suite IN
		(SELECT t.suite FROM grader_batches b JOIN grader_tasks t ON t.task = b.task WHERE b.batch = $1)
		GROUP BY suite`, batch)
	return made, err
}

// A Need is a student's task in a batch.
type Need struct {
	Batch, Student string
	Task
	Planned int // the number of runs
}

// Needs returns the tasks of all batches, by batch and student.
func (s *Store) Needs(ctx context.Context) (all []Need, err error) {
	err = s.each(ctx, func(rows *sql.Rows) error {
		var n Need
		var spec string
		err := rows.Scan(&n.Batch, &n.Student, &n.Key, &n.Suite, &spec, &n.Planned)
		n.Spec = []byte(spec)
		all = append(all, n)
		return err
	}, `SELECT b.batch, b.student, t.task, t.suite, t.spec, b.planned
		FROM grader_batches b JOIN grader_tasks t ON t.task = b.task ORDER BY b.batch, b.student, b.task`)
	return all, err
}

// A Worker is a process that has executed runs.
type Worker struct {
	Name string
	Made int       // the number of runs that it has recorded
	Last time.Time // the time of its last recorded run
}

// Workers returns the workers that executed runs for the current batches, sorted by name.
func (s *Store) Workers(ctx context.Context) (all []Worker, err error) {
	err = s.each(ctx, func(rows *sql.Rows) error {
		var w Worker
		var last int64
		err := rows.Scan(&w.Name, &w.Made, &last)
		w.Last = time.UnixMilli(last)
		all = append(all, w)
		return err
	}, `SELECT worker, count(*), max(at_ms) FROM grader_results
		WHERE suite IN (SELECT t.suite FROM grader_batches b JOIN grader_tasks t ON t.task = b.task)
		GROUP BY worker ORDER BY worker`)
	return all, err
}
