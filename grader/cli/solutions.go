package cli

import (
	"context"
	"fmt"

	"distlabs/grader/release"
	"distlabs/grader/runner"
)

type solutionsCommand struct {
	Rev    string `default:"HEAD" placeholder:"REV" help:"The commit to start from."`
	Branch string `default:"solutions" placeholder:"BRANCH" help:"The branch to write."`
}

// Run writes the branch with the reference solutions.
func (s *solutionsCommand) Run(ctx context.Context, course *runner.Course) error {
	repo := &release.Repository{Dir: course.Root}
	from, source, err := courseAt(ctx, course, repo, s.Rev)
	if err != nil {
		return err
	}
	made, err := source.Solutions(ctx, repo, s.Branch, from)
	if err != nil {
		return err
	}
	fmt.Printf("branch %s: %.12s, which is %.12s with the reference solutions instead of the stubs\n",
		s.Branch, made.Hash, from.Hash)
	// The course has a folder named solutions, so git checkout and a diff without "--" would be ambiguous.
	fmt.Printf("switch to it:  git switch %s\n", s.Branch)
	fmt.Printf("switch back:   git switch -\n")
	fmt.Printf("compare:       git diff %.12s %s --\n", from.Hash, s.Branch)
	fmt.Println("make your edits in solutions/LAB on main, because edits on this branch do not affect the reference")
	return nil
}
