package store

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"time"
)

// A Result is the recorded outcome of a run.
type Result struct {
	Key     string // runs with the same key are the same run
	Suite   string // the key of the submission combined with the test suite
	Test    string // the name of the test
	Run     int    // the index of the run in its test
	Verdict string
	Cause   string        // the cause of the failure that decides the points, or empty
	Rule    string        // the rule of the same failure, or empty
	Outcome []byte        // all details in JSON; nil from Results
	Worker  string        // the name of the worker that executed the run
	Sandbox string        // the description of its sandbox
	Took    time.Duration // the real time that the run took
	At      time.Time     // when the result was recorded
}

// Record stores a result. If a result with the same key exists, Record keeps that one and returns first == false.
func (s *Store) Record(ctx context.Context, r Result) (first bool, err error) {
	done, err := s.db.ExecContext(ctx, `INSERT INTO grader_results
		(run_key, suite, test, run, verdict, cause, rule, outcome, worker, sandbox, took_ms, at_ms)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12) ON CONFLICT DO NOTHING`,
		r.Key, r.Suite, r.Test, r.Run, r.Verdict, r.Cause, r.Rule, string(r.Outcome),
		r.Worker, r.Sandbox, r.Took.Milliseconds(), r.At.UnixMilli())
	if err != nil {
		return false, err
	}
	n, err := done.RowsAffected()
	return n == 1, err
}

// Results returns the results of a suite by key, without Outcome.
func (s *Store) Results(ctx context.Context, suite string) (map[string]Result, error) {
	const query = `SELECT run_key, test, run, verdict, cause, rule, '' FROM grader_results WHERE suite = $1`
	return s.results(ctx, query, suite)
}

// ResultsOf returns the results of some tests, without Outcome.
func (s *Store) ResultsOf(ctx context.Context, suite string, tests ...string) (map[string]Result, error) {
	args := []any{suite}
	places := make([]string, len(tests))
	for i, test := range tests {
		args = append(args, test)
		places[i] = fmt.Sprintf("$%d", i+2)
	}
	query := `SELECT run_key, test, run, verdict, cause, rule, '' FROM grader_results
		WHERE suite = $1 AND test IN (` + strings.Join(places, ", ") + `)`
	return s.results(ctx, query, args...)
}

// Outcomes returns the complete results of a suite by key.
func (s *Store) Outcomes(ctx context.Context, suite string) (map[string]Result, error) {
	const query = `SELECT run_key, test, run, verdict, cause, rule, outcome FROM grader_results WHERE suite = $1`
	return s.results(ctx, query, suite)
}

func (s *Store) results(ctx context.Context, query string, args ...any) (map[string]Result, error) {
	all := make(map[string]Result)
	err := s.each(ctx, func(rows *sql.Rows) error {
		var r Result
		var outcome string
		err := rows.Scan(&r.Key, &r.Test, &r.Run, &r.Verdict, &r.Cause, &r.Rule, &outcome)
		if outcome != "" {
			r.Outcome = []byte(outcome)
		}
		all[r.Key] = r
		return err
	}, query, args...)
	return all, err
}

// Sandboxes returns the sandboxes in which the runs of a suite were executed.
func (s *Store) Sandboxes(ctx context.Context, suite string) (names []string, err error) {
	err = s.each(ctx, func(rows *sql.Rows) error {
		var name string
		err := rows.Scan(&name)
		names = append(names, name)
		return err
	}, `SELECT DISTINCT sandbox FROM grader_results WHERE suite = $1 ORDER BY sandbox`, suite)
	return names, err
}

// Forget deletes the results of a suite that have the given verdict, so that these runs are repeated.
func (s *Store) Forget(ctx context.Context, suite, verdict string) (n int64, err error) {
	done, err := s.db.ExecContext(ctx, `DELETE FROM grader_results WHERE suite = $1 AND verdict = $2`, suite, verdict)
	if err != nil {
		return 0, err
	}
	return done.RowsAffected()
}
