package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"distlabs/grader/class"
	"distlabs/grader/disk"
	"distlabs/grader/report"
	"distlabs/grader/say"
	"distlabs/grader/trial"
)

// reportFolders returns the paths at which commands look for reports.
func reportFolders() []string {
	inside, _ := filepath.Glob(filepath.Join("out", "*")) // the pattern is valid
	return append(inside, "out")
}

// A reportQuery selects the report of a command.
type reportQuery struct {
	named   string // the value of -r; if it is not "", the other fields are ignored
	test    string // a test that the report must contain, or ""
	student string // if test is "": a student whom the report must contain, or ""
}

// find returns the folder of the named report, or else of the newest one that fits. It searches the folder out and the
// folders directly in it.
func (q reportQuery) find(c *trial.Course) (string, error) {
	if q.named != "" {
		return q.named, nil
	}
	found := newestReport(func(kept *class.Kept) bool {
		stored, err := class.Open(c, kept.Out)
		if err == nil && q.test != "" {
			_, err = stored.Lab.Test(q.test)
		} else if err == nil && q.student != "" {
			_, err = stored.Find(q.student)
		}
		return err == nil || errors.Is(err, report.ErrAmbiguous) // the command then refuses the name
	})
	if found == "" {
		return "", fmt.Errorf("no report with %s is in the folder out: name the folder of the report with -r",
			say.Plain(cmp.Or(q.test, q.student, "grades")))
	}
	return found, nil
}

// announce prints the folder that find has returned, unless the command line names it.
func (q reportQuery) announce(found string) {
	if q.named == "" {
		fmt.Println("report:", found)
	}
}

// newestReport returns the folder of the last grading in reportFolders that fits, or "".
func newestReport(fits func(*class.Kept) bool) string {
	newest := new(class.Kept)
	for _, dir := range reportFolders() {
		if kept, err := class.Read(dir); err == nil && kept.When.After(newest.When) && fits(kept) {
			newest = kept
		}
	}
	return newest.Out
}

// lock finds the report and locks it. If a regrade has held the lock, its new report may be the newest one by then.
func (q reportQuery) lock(ctx context.Context, c *trial.Course) (out string, unlock func(), err error) {
	if out, err = q.find(c); err != nil {
		return "", nil, err
	}
	if unlock, err = class.LockContext(ctx, out); err != nil {
		return "", nil, err
	}
	if kept, err := class.Read(out); err == nil && kept.RegradedTo != "" {
		if newest, err := q.find(c); err == nil && newest != out {
			unlock()
			return q.lock(ctx, c)
		}
	}
	return out, unlock, nil
}

// changeReport locks and opens a report for a command, adds the roster unless it is "", and calls change.
func changeReport(
	ctx context.Context, c *trial.Course, q reportQuery, roster, command string, change func(*class.Stored) error,
) error {
	out, unlock, err := q.lock(ctx, c)
	if err != nil {
		return err
	}
	defer unlock()
	if ctx.Err() != nil { // the command was interrupted while it waited
		return context.Canceled
	}
	q.announce(out)
	stored, err := class.Open(c, out)
	if err == nil && roster != "" {
		err = stored.UseRoster(roster)
	}
	if err != nil {
		return err
	}
	if err := stored.Changeable(command); err != nil {
		return err
	}
	if err := change(stored); err != nil {
		return err
	}
	if newer := stored.RegradedTo; newer != "" && disk.Exists(filepath.Join(newer, class.KeptFile)) {
		fmt.Printf("warning: %s was regraded, and the new report lacks this change. If that one counts, "+
			"repeat the command with -r %s\n", out, say.Quote(relative(newer)))
	}
	return nil
}
