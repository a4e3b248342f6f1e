package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

type checkCommand struct {
	Lab     string `placeholder:"LAB" help:"The lab (default: every lab in the course)."`
	Runs    int    `default:"20" placeholder:"N" help:"How many times to run each test on the reference and each mutant."`
	Salt    string `default:"distlabs" env:"GRADER_SALT" placeholder:"SALT" help:"The salt for the seeds."`
	Jobs    int    `placeholder:"N" help:"${jobs}"`
	Verbose bool   `short:"v" help:"Run all tests on each mutant, and print the matrix."`
	Mutants string `xor:"only" placeholder:"REGEXP" help:"Check only the matching mutants and variants."`
	Out     string `short:"o" placeholder:"DIR" help:"Write the results here. Class reports include results from out/check."`
	Parts   bool   `xor:"only" help:"Only check that each part passes with just its prerequisites."`
	Replays int    `placeholder:"N" help:"Replay a failed run of each mutant N times, and count identical failures."`
}

func (*checkCommand) Help() string {
	return "Checks that the reference and the variants (other correct solutions) pass the tests, and that the stubs " +
		"and the mutants (solutions with one known bug) fail them."
}

// Run checks one lab or all.
func (k *checkCommand) Run(ctx context.Context, program *Program, course *runner.Course, scratch scratchFolder) error {
	labs, err := selectLabs(course, k.Lab)
	if err != nil {
		return err
	}
	if k.Out != "" && (k.Mutants != "" || k.Parts) {
		return errors.New("-o requires a full check, so it cannot be combined with -mutants or -parts")
	}
	var only *regexp.Regexp
	if k.Mutants != "" {
		if only, err = regexp.Compile(k.Mutants); err != nil {
			return fmt.Errorf("-mutants: %w", err)
		}
		if err := checkMutantPattern(only, course, labs); err != nil {
			return err
		}
	}
	var problems []error
	for i := range labs {
		lab := &labs[i]
		check := &labcheck.Check{
			Course:    course,
			Lab:       lab,
			Plan:      marks.Plan{Runs: k.Runs, Salt: k.Salt},
			Jobs:      program.jobs(k.Jobs),
			Verbose:   k.Verbose,
			Only:      only,
			PartsOnly: k.Parts,
			Replays:   k.Replays,
			Scratch:   scratch.path,
			Out:       os.Stdout,
		}
		begin := time.Now()
		result := "ok  "
		if err := check.Run(ctx); err != nil {
			result = "FAIL"
			problems = append(problems, err)
			check.Found.Problems = err.Error()
		}
		if k.Out != "" && ctx.Err() == nil {
			if err := check.Found.Write(k.Out, lab); err != nil {
				return err
			}
			fmt.Printf("the results for %s are in %s\n", lab.Dir, filepath.Join(k.Out, lab.Dir, "index.html"))
		}
		fmt.Printf("%s\tcheck %s\t%s\n", result, lab.Dir, format.Round(time.Since(begin)))
	}
	return errors.Join(append(problems, warnAboutWeights(course, nil, labs...))...)
}
