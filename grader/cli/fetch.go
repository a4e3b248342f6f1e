package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"distlabs/grader/intake/fetch"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/warning"
)

// clonesFolder is the default of the flag -o.
const clonesFolder = "submissions"

// A fetchCommand clones or updates the class's repositories, and records what their servers showed.
type fetchCommand struct {
	List    string        `arg:"" optional:"" default:"repositories.txt" help:"A file with a folder name and a URL on each line."`
	Out     string        `short:"o" default:"submissions" placeholder:"DIR" help:"The folder for the clones."`
	Timeout time.Duration `default:"2m" placeholder:"TIME" help:"How long one repository may take."`
}

func (*fetchCommand) Help() string {
	return `Clones or updates each repository, and records which commit its default branch has now. Run it every hour,
so that the grader knows when work was pushed and doesn't have to trust the commits' dates. It moves any edits in
the clones to .fetched. After a crash, it removes git's stale locks and replaces damaged clones, keeping the old ones
there too.`
}

// Run fetches all repositories. It fails if any of them can't be fetched.
func (f *fetchCommand) Run(ctx context.Context) error {
	class := fetch.Class{List: f.List, Folder: f.Out, Timeout: f.Timeout}
	list, err := disk.UnlessStopped(ctx, class.ReadList)
	if disk.Missing(err) {
		return fmt.Errorf("%s doesn't exist: create it, with a folder name and a repository's URL on each line", f.List)
	} else if err != nil {
		return err
	}
	closeOldClones(f.Out)
	registerErr := class.Register(ctx, list) // the repositories are worth fetching even if this fails
	all, failures := list.Repositories, list.Mistakes
	results := class.FetchAll(ctx, all, format.NewBar(os.Stderr, "repositories"))
	if ctx.Err() != nil {
		return ctx.Err()
	}
	for _, w := range warning.RepositoryList.Each(list.Warnings) {
		fmt.Println(w)
	}
	changed, empty, failed := 0, 0, len(list.Refused())
	listed := len(all) + failed
	for i, result := range results {
		warnAboutClone(format.Plain(all[i].Name), result)
		switch {
		case result.Err != nil:
			failed++
			failures = append(failures, fmt.Errorf("%s: %w", format.Plain(all[i].Name), result.Err))
		case result.IsEmpty:
			empty++
		case result.IsChanged:
			changed++
		}
	}
	fmt.Printf("Fetched %d of %d %s into %s: %d changed, %d empty.\n",
		listed-failed, listed, repositories(listed), f.Out, changed, empty)
	for _, failure := range failures {
		fmt.Fprintln(os.Stderr, "FAILED:", failure)
	}
	if failed > 0 {
		err = fmt.Errorf("%d %s could not be fetched, so the grader can't see any new work there", failed, repositories(failed))
	}
	return errors.Join(registerErr, err)
}

// warnAboutClone prints damage to standard error, so that cron mails it to the staff.
func warnAboutClone(name string, result fetch.Result) {
	if result.CheckoutErr != nil {
		fmt.Println(warning.FailedCheckout.Textf(
			"%s's repository was fetched, but git couldn't update the clone's files. The grader will "+
				"read the commit instead. Git reported: %v", name, result.CheckoutErr))
	}
	if result.EditsIn != "" {
		fmt.Fprintln(os.Stderr, warning.EditedClone.Textf(
			"somebody had edited %s's clone. The edited files are now in %s", name, locate.Short(result.EditsIn)))
	}
	if result.MovedTo != "" {
		fmt.Fprintln(os.Stderr, warning.DamagedClone.Textf(
			"%s's clone was damaged, so the repository was cloned again. The old clone is now "+
				"in %s", name, locate.Short(result.MovedTo)))
	}
	if result.Lost > 0 {
		fmt.Fprintln(os.Stderr, warning.LostCommits.Textf("%s's new clone is missing %s that the server no longer has. "+
			"If this could affect a grade, the grade will be held", name, format.Plural(result.Lost, "previously fetched commit")))
	}
	if result.RecordErr != nil {
		fmt.Fprintln(os.Stderr, warning.UnrecordedFetch.Textf("%s's grades will be held, because %v", name, result.RecordErr))
	}
}

func repositories(n int) string {
	if n == 1 {
		return "repository"
	}
	return "repositories"
}
