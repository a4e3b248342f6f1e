// Package fetch keeps a folder of clones up to date, and records when each server showed which commit.
//
// Git doesn't store when a commit was pushed, so regular fetches are the only evidence that students can't change.
//
//	class := fetch.Class{List: "repositories.txt", Folder: "submissions", Timeout: time.Minute}
//	list, err := class.ReadList()
//	err = class.Register(ctx, list)
//	results := class.FetchAll(ctx, list.Repositories, format.Silent{})
//
// A fetch that fails or is interrupted records nothing, and the next one cleans up after it. A commit is on the disk
// before the record names it. Several processes may fetch and grade at the same time.
package fetch

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
)

// A Class is a list of repositories, and the folder for their clones.
type Class struct {
	List    string
	Folder  string
	Timeout time.Duration // for one repository
}

// A Result describes the fetch of one repository.
type Result struct {
	Err       error
	IsChanged bool // the default branch has a different commit than at the previous fetch
	IsEmpty   bool

	// CheckoutErr says why the clone's files don't match the commit. The fetch has succeeded anyway.
	CheckoutErr error

	// EditsIn is the folder to which the staff's edits in the clone were copied, or "".
	EditsIn string

	// These describe damage, and can be set even if the fetch has failed.
	MovedTo   string // where the damaged clone is now
	Lost      int    // the number of recorded commits that a new clone lacks
	RecordErr error  // why earlier fetches are missing from the record
}

// parallel leaves room for other users. By default, OpenSSH starts to drop connections when 10 logins are pending.
const parallel = 4

// FetchAll clones or updates repositories in parallel, and records their default branches. It returns the results in
// the same order.
func (c Class) FetchAll(ctx context.Context, all []Repository, progress format.Progress) []Result {
	progress.Start(len(all))
	defer progress.End()
	results := make([]Result, len(all))
	// If forget removes one of these folders while we run, that fetch fails instead of restoring the student's data.
	for i, r := range all {
		results[i].Err = disk.MkdirAll(RecordFolder(filepath.Join(c.Folder, r.Name)))
	}
	var group errgroup.Group
	group.SetLimit(parallel)
	for i, r := range all {
		group.Go(func() error {
			if results[i].Err == nil {
				results[i] = c.fetch(ctx, r)
			}
			progress.Done(1)
			return nil
		})
	}
	group.Wait()
	return results
}

func (c Class) fetch(ctx context.Context, r Repository) Result {
	u := &update{checkTime: c.Timeout / 4}
	u.dir = locate.Absolute(filepath.Join(c.Folder, r.Name))
	u.url = r.URL
	if disk.Exists(r.URL) || disk.Exists(r.URL+".git") { // git runs in the clone, where a relative path would be wrong
		u.url = locate.Absolute(r.URL)
	}
	folder := RecordFolder(u.dir)
	held, err := lock.Folder(ctx, folder, lock.Write, nil)
	if err != nil {
		return Result{Err: err}
	}
	defer held.Release()
	if u.record, err = readOrRestart(folder); err != nil {
		return Result{Err: err}
	}
	u.result.RecordErr = u.record.addRestored(folder)
	u.record.List = locate.Absolute(c.List)

	tooSlow := fmt.Errorf("the fetch took longer than %v; raise -timeout if the repository is large", c.Timeout)
	ctx, cancel := context.WithTimeoutCause(ctx, c.Timeout, tooSlow)
	defer cancel()
	if err = u.fetchAndRecord(ctx, r.URL); err != nil && branchPage.MatchString(r.URL) {
		err = fmt.Errorf("%w (this URL looks like a web page, so try %s)", err,
			format.Plain(strings.Replace(branchPage.ReplaceAllString(r.URL, ""), "//"+loginIn(r.URL)+"@", "//", 1)))
	}
	u.result.Err = err
	return u.result
}

func (u *update) fetchAndRecord(ctx context.Context, listedURL string) error {
	u.protectPassword()
	defer u.protectPassword() // git may create some of the files
	if err := u.prepare(ctx); err != nil {
		return err
	}
	// The record holds the time at which the fetch began, because the fetch finds everything that was pushed by then.
	began := time.Now()
	head, err := u.followServer(ctx)
	var checkoutErr error
	if err == nil && head.Name != "" {
		checkoutErr = u.checkOut(ctx, head)
	}
	if err := cmp.Or(context.Cause(ctx), err); err != nil {
		return err
	}
	previous := u.record.last()
	if err := u.sync(previous.Last); err != nil {
		return err
	}
	if err := u.record.Add(began, listedURL, head.Name, head.Commit); err != nil {
		return err
	}
	if err := u.record.Write(u.dir); err != nil {
		return err
	}
	u.result.IsChanged = head.Commit != previous.Commit
	u.result.IsEmpty = head.Commit == ""
	u.result.CheckoutErr = checkoutErr
	if checkoutErr != nil {
		return nil
	}
	return u.removeScratch()
}
