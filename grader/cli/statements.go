package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

type statementsCommand struct {
	Lab      string   `placeholder:"LAB" help:"The lab (optional with -why)."`
	Parts    []string `placeholder:"PART" help:"Run only the tests for these parts (default: all)."`
	Runs     int      `default:"6" placeholder:"N" help:"The maximum number of runs per test and program."`
	Salt     string   `default:"distlabs" env:"GRADER_SALT" placeholder:"SALT" help:"The salt for the seeds."`
	Jobs     int      `placeholder:"N" help:"${jobs}"`
	Only     string   `placeholder:"REGEXP" help:"Try only matching statements: raft.go:57, Raft.RequestVote, or code."`
	Verbose  bool     `short:"v" help:"Print the first failure of each program. With -why, print the answers."`
	Changes  int      `placeholder:"N" help:"Try N random small changes instead of removing statements."`
	Mistakes string   `placeholder:"DIR" help:"Try the programs in DIR's subfolders instead, each with one bug."`
	Path     string   `arg:"" optional:"" help:"${solution}"`

	Why      bool     `help:"Measure how many statements lab why can explain, and check its answers."`
	Public   bool     `help:"With -why: use only the public tests, as students do."`
	Variants []string `placeholder:"NAME" help:"With -why: also use these variants, which must be whole programs."`
	Count    int      `placeholder:"N" help:"With -why: pick N statements at random (default: all)."`
	Seed     uint64   `default:"1" placeholder:"SEED" help:"The seed for -count and -changes."`
	Out      string   `short:"o" placeholder:"DIR" help:"With -why: the folder for the answers (default: see above)."`

	Time time.Duration `placeholder:"DURATION" help:"With -why: the time limit for one answer, as in lab why -time."`
}

func (*statementsCommand) Help() string {
	return `Removes statements from the reference one at a time, and lists the removals that no test detects.

With -changes, it makes small edits instead: altering a comparison or a number, replacing an option with its usual
value, swapping two statements, ending a loop early, or leaving a field unset.

With -why, the answers are saved in out/answers (or in your cache, outside a checkout), so you can rerun the same
command to continue.`
}

// Run prints the mistakes that no test finds. For the reference, it fails unless reasons.tsv explains each of them.
func (s *statementsCommand) Run(ctx context.Context, program *Program, course *runner.Course, scratch scratchFolder) error {
	course.Settings = nil // the reference also implements the parts that are not in use
	only, err := regexp.Compile(s.Only)
	if err != nil {
		return fmt.Errorf("-only: %w", err)
	}
	if s.Why {
		return s.answers(ctx, course, only)
	}
	if s.Lab == "" {
		return errors.New("specify a lab with -lab")
	}
	lab, err := grading.Lab(course, s.Lab, s.Parts, false)
	if err != nil {
		return err
	}
	sub, err := vettedSubmission(ctx, course, s.Path, lab)
	if err != nil {
		return err
	}
	var reasons []labcheck.Reason
	if s.Path == "" {
		if reasons, err = labcheck.ReadReasons(course, lab); err != nil {
			return err
		}
	}
	survey := &labcheck.Survey{
		Course:   course,
		Lab:      lab.Plain(),
		Files:    sub.Files,
		Plan:     marks.Plan{Runs: s.Runs, Salt: s.Salt, All: true},
		Jobs:     program.jobs(s.Jobs),
		Only:     only,
		Changes:  s.Changes,
		Mistakes: s.Mistakes,
		Foreign:  s.Path != "",
		Seed:     s.Seed,
		Reasons:  reasons,
		Verbose:  s.Verbose,
		Scratch:  scratch.path,
		Out:      os.Stdout,
		Progress: format.NewProgress(os.Stderr),
	}
	unexplained, err := survey.Run(ctx)
	if err == nil && unexplained > 0 && s.Path == "" {
		err = fmt.Errorf("%s: the tests miss %d %s in the reference, and %s does not explain why: add a test, record "+
			"the reason, or remove the statement",
			lab.Dir, unexplained, format.Plural(unexplained, "mistake"), labcheck.ReasonsFile(lab))
	}
	return err
}

// answers prints how many statements lab why can explain.
func (s *statementsCommand) answers(ctx context.Context, course *runner.Course, only *regexp.Regexp) error {
	labs, err := selectLabs(course, s.Lab)
	if err != nil {
		return err
	}
	if s.Path != "" && s.Lab == "" {
		return errors.New("specify the solution's lab with -lab")
	}
	var solutions, variants []labcheck.Solution
	for i := range labs {
		lab := labs[i].Plain()
		sub, err := vettedSubmission(ctx, course, s.Path, lab)
		if err != nil {
			return err
		}
		more, err := labcheck.VariantsOf(course, lab, s.Variants)
		if err != nil {
			return err
		}
		solutions = append(solutions, labcheck.Solution{Name: s.Path, Lab: lab, Files: sub.Files})
		variants = append(variants, more...)
	}
	if len(variants) == 0 && len(s.Variants) > 0 {
		return errors.New("-variants: none of these names matches a variant that is a whole program")
	}
	if s.Out == "" {
		work, err := workFolder(course)
		if err != nil {
			return err
		}
		s.Out = filepath.Join(work, "answers")
	}
	dir, err := filepath.Abs(s.Out)
	if err != nil {
		return err
	}
	answers := &labcheck.Answers{
		Course:    course,
		Solutions: append(solutions, variants...),
		Only:      only,
		Count:     s.Count,
		Seed:      s.Seed,
		Public:    s.Public,
		Time:      s.Time,
		Verbose:   s.Verbose,
		Dir:       dir,
		Out:       os.Stdout,
		Progress:  format.NewProgress(os.Stderr),
	}
	return answers.Run(ctx)
}
