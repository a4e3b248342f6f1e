package release

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
)

// fixes are the changes that somebody has committed on a branch of [Course.Solutions]. Merging or cherry-picking them
// would put our solution into the stubs.
type fixes struct {
	branch string
	main   string // the branch with the stubs

	tip    string // the branch's last commit
	origin string // the commit whose reference solutions the branch started with
	shared string // the last commit that the branch shares with main

	reference []string // the changed files in the labs' folders that belong below solutions/
	others    []string // the changed files that have the same path on main, such as tests
}

// checkFixes returns an error if the branch has fixes. The error ends with the command that carries them to main.
func (c *Course) checkFixes(ctx context.Context, g *Repository, branch string) error {
	f := g.findSolutions(ctx, branch)
	if f == nil {
		return nil
	}
	if err := f.findFiles(ctx, g, c.Labs); err != nil || len(f.reference)+len(f.others) == 0 {
		return err
	}
	return fmt.Errorf("somebody has committed changes on branch %s, but the reference solutions are in solutions/ on %s. "+
		"Don't merge or cherry-pick the changes, because they would end up in the students' stubs.\n"+
		"The command below carries them over, and keeps the old branch under another name. If it stops at a conflict, "+
		"resolve the conflict and run the remaining steps. Afterwards, run make solutions again.\n\n    %s",
		branch, f.main, f.command())
}

// findSolutions returns the commits of a branch that [Course.Solutions] started and somebody else has added to or
// amended. For any other branch it returns nil, and [Repository.tip] decides whether it can be replaced.
func (g *Repository) findSolutions(ctx context.Context, branch string) *fixes {
	last, err := g.git(ctx, nil, "log", "-1", "--format=%H %ce", "refs/heads/"+branch, "--")
	tip, committer, _ := strings.Cut(last, " ")
	if err != nil || committer == ownAddress {
		return nil
	}
	first, _ := g.git(ctx, nil, "log", "-1", "--first-parent", "--format=%H %s",
		"--basic-regexp", "--grep=^"+solutionsSubject, tip, "--")
	solved, named, found := strings.Cut(first, " "+solutionsSubject+" ")
	if !found {
		return nil
	}
	f := &fixes{branch: branch, main: g.branchBefore(ctx, solved), tip: tip}
	origin, err := g.Commit(ctx, named) // after a rebase, it is no longer the parent
	if err != nil || f.main == branch {
		return nil
	}
	f.origin = origin.Hash
	if f.shared, err = g.git(ctx, nil, "merge-base", "refs/heads/"+f.main, tip); err != nil {
		return nil
	}
	return f
}

// findFiles finds the changed files.
func (f *fixes) findFiles(ctx context.Context, g *Repository, labs []Lab) error {
	isSolution := func(name string) bool {
		return isSource(name) && slices.ContainsFunc(labs, func(lab Lab) bool { return owned(lab, name) })
	}
	changed, err := g.differences(ctx, "ADMT", f.shared, f.tip)
	if err != nil {
		return err
	}
	edited, err := g.differences(ctx, "DMT", f.origin+":solutions", f.tip)
	if err != nil {
		return err
	}
	added, err := g.differences(ctx, "A", f.origin+":solutions", f.tip)
	if err != nil {
		return err
	}
	f.reference = slices.DeleteFunc(edited, func(name string) bool { return !isSolution(name) })
	for _, name := range changed {
		if !isSolution(name) {
			f.others = append(f.others, name)
		} else if slices.Contains(added, name) {
			f.reference = append(f.reference, name)
		}
	}
	return nil
}

// differences returns the files that differ between two trees. kinds is a value for git's --diff-filter.
func (g *Repository) differences(ctx context.Context, kinds, from, to string) ([]string, error) {
	out, err := g.git(ctx, nil, "diff-tree", "-r", "-z", "--name-only", "--diff-filter="+kinds, from, to, "--")
	return strings.FieldsFunc(out, func(r rune) bool { return r == 0 }), err
}

// command returns a shell command that commits the fixes on main, and nothing else that may be staged there. It uses
// patches so that later changes on main are kept, and diff-tree because personal settings can't alter its output.
func (f *fixes) command() string {
	steps := []string{"git switch " + format.Quote(f.main)}
	if len(f.reference) > 0 {
		steps = append(steps, fmt.Sprintf("git diff-tree -p %.12s:solutions %.12s --%s | git apply -3 --directory=solutions",
			f.origin, f.tip, arguments("", f.reference)))
	}
	if len(f.others) > 0 {
		steps = append(steps, fmt.Sprintf("git diff-tree -p --binary %.12s %.12s --%s | git apply -3",
			f.shared, f.tip, arguments("", f.others)))
	}
	// The branch is renamed first, because there is nothing to commit if main already has the same fixes.
	kept := fmt.Sprintf("%s-%.7s", f.branch, f.tip)
	steps = append(steps,
		"git branch -m "+format.Quote(f.branch)+" "+format.Quote(kept),
		"git commit -m "+format.Quote("Take the fixes from "+kept)+" --"+arguments("solutions/", f.reference)+arguments("", f.others))
	return strings.Join(steps, " && ")
}

// arguments quotes paths for the shell, each after a space.
func arguments(folder string, names []string) (words string) {
	for _, name := range names {
		words += " " + format.Quote(folder+name)
	}
	return words
}
