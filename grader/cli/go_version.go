package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// A scoringCommand is a command that may write scores. The commands that check the labs are not among them, because
// maintainers use them to test a new version of Go.
type scoringCommand interface{ writesScores() bool }

func (g *gradeOptions) writesScores() bool { return !g.DryRun }

func (*regradeCommand) writesScores() bool { return true }

func (*correctCommand) writesScores() bool { return true }

func (*autogradeCommand) writesScores() bool { return true }

// dropGoRoot removes GOROOT from the environment, unless the go command needs it to find its own files. Conda and
// environment modules set it, and another go command in the PATH would then report its own version but use their
// compiler.
func dropGoRoot(ctx context.Context) {
	if os.Getenv("GOROOT") == "" {
		return
	}
	cmd := exec.CommandContext(ctx, "go", "env", "GOROOT")
	cmd.Env = append(cmd.Environ(), "GOROOT=", "GOTOOLCHAIN=local")
	if cmd.Run() == nil {
		os.Unsetenv("GOROOT")
	}
}

// checkGoVersion returns an error if the course does not work with the version of Go that compiles submissions.
func checkGoVersion(ctx context.Context, course *runner.Course) error {
	var note sync.Once
	compiler := goversion.Go{
		Root:    course.Root,
		Command: course.Go,
		Flags:   []string{runner.Tag},
		Begin: func(version string) {
			note.Do(func() {
				fmt.Fprintf(os.Stderr, "grader: the course has not been tested with %s, so the grader will check "+
					"that version first. This may take a few minutes.\n", version)
			})
		},
	}
	for _, race := range []bool{false, true} {
		err := compiler.Try(ctx, race)
		switch {
		case ctx.Err() != nil:
			return context.Canceled
		case errors.As(err, new(*goversion.Failure)):
			return fmt.Errorf("%w.\n%s", err, goVersionAdvice())
		case err != nil:
			fmt.Fprintln(os.Stderr, "grader:", err)
		}
	}
	return nil
}

// goVersionAdvice returns the advice for an unusable version of Go.
func goVersionAdvice() string {
	return fmt.Sprintf("Nothing was graded, because the grades could be wrong. Switch to %s and rerun the "+
		"command:\n    %s\nTo grade with this version anyway, add -any-go", computer.Tested, goversion.PinCommand())
}

// explainCompileError points out an untested version of Go if err reports that a test suite does not compile.
func explainCompileError(err error) error {
	if rejection, ok := errors.AsType[*marks.Rejection](err); ok && rejection.Cause == marks.CauseCompile {
		return goversion.ExplainToStaff(err)
	}
	return err
}
