package release

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	// solutionsSubject begins the message of each commit of [Course.Solutions].
	solutionsSubject = "The reference in place of the stubs of"
	// placeholder marks the places in a stub where students write their code.
	placeholder = "Your code here"
)

// Solutions points a branch at a new commit in which the reference solutions replace the
// stubs. The commit's only parent is from, so each call discards the branch's previous commit. If
// somebody has committed fixes on the branch, it returns an error that says how to keep them.
func (c *Course) Solutions(ctx context.Context, g *Repository, branch string, from Commit) (Commit, error) {
	if err := c.checkFixes(ctx, g, branch); err != nil {
		return Commit{}, err
	}
	if _, err := g.tip(ctx, branch); errors.Is(err, errOtherWork) {
		return Commit{}, fmt.Errorf("%w. Edits on this branch do not affect the reference: make them in "+
			"solutions/LAB on main", err)
	} else if err != nil {
		return Commit{}, err
	}
	changes := make(Tree)
	for _, lab := range c.Labs {
		maps.Copy(changes, c.solutionOf(lab))
	}
	message := fmt.Sprintf("%s %.12s\n", solutionsSubject, from.Hash)
	return g.commit(ctx, branch, from.Date, message, &from, changes)
}

// solutionOf returns the changes that replace the stubs of a lab by its reference solution. A nil file is removed.
func (c *Course) solutionOf(lab Lab) Tree {
	changes := make(Tree)
	for _, name := range c.Tree.directly(lab.Dir) {
		if owned(lab, name) && isStub(c.Tree[name]) {
			changes[name] = nil
		}
	}
	for _, name := range c.Tree.directly("solutions/" + lab.Dir) {
		if isSource(name) {
			changes[lab.Dir+"/"+path.Base(name)] = c.Tree[name]
		}
	}
	return changes
}

// isStub reports whether a file contains placeholders for the student's code.
func isStub(text []byte) bool { return bytes.Contains(text, []byte(placeholder)) }

// CheckStubs returns an error if rev is on a branch of [Course.Solutions], where the labs have no stubs. The error
// names the branch and the command that leaves it. If rev is "", the files on the disk are checked.
//
// It returns nil if git fails, because a course need not be in a repository.
func (g *Repository) CheckStubs(ctx context.Context, rev string) error {
	tip := cmp.Or(rev, "HEAD")
	solved, _ := g.git(ctx, nil, "log", "-1", "--first-parent", "--format=%H",
		"--basic-regexp", "--grep=^"+solutionsSubject, tip, "--")
	if solved == "" {
		return nil
	}
	search := []string{"grep", "--name-only", placeholder}
	if rev != "" {
		search = append(search, rev)
	}
	if stubs, _ := g.git(ctx, nil, append(search, "--", "lab[0-9]*.go")...); stubs != "" {
		return nil // a later change has restored them
	}
	const cause = "the reference solutions replace the stubs"
	withStubs := g.branchBefore(ctx, solved)
	if tip != "HEAD" {
		return fmt.Errorf("in %s, %s: use -rev %s", rev, cause, withStubs)
	}
	place := "a commit"
	if branch, _ := g.git(ctx, nil, "branch", "--show-current"); branch != "" {
		place = "the branch " + branch
	}
	return fmt.Errorf("you are on %s, where %s. Leave it with: git switch %s", place, cause, withStubs)
}

// branchBefore returns a branch that contains the parent of a commit, but not the commit. It prefers main, which is
// also the result if there is no such branch.
func (g *Repository) branchBefore(ctx context.Context, commit string) string {
	out, _ := g.git(ctx, nil, "branch", "--format=%(refname:lstrip=2)", "--contains", commit+"^", "--no-contains", commit)
	branches := strings.Fields(out)
	if len(branches) == 0 || slices.Contains(branches, "main") {
		return "main"
	}
	return branches[0]
}
