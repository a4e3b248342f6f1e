package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"

	"github.com/alecthomas/kong"

	"distlabs/grader/internal/format"
	"distlabs/grader/release"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/course"
)

// commands is the grammar of the command line. The help lists the commands in this order, with one line each. The
// Help method of a command returns its longer description.
type commands struct {
	globalFlags `group:"global" embed:""`

	gradingCommands     `group:"grading" embed:""`
	releasingCommands   `group:"releasing" embed:""`
	platformCommands    `group:"platforms" embed:""`
	machineCommands     `group:"machines" embed:""`
	maintenanceCommands `group:"maintenance" embed:""`
}

type globalFlags struct {
	Course string `env:"DISTLABS_COURSE" placeholder:"DIR" help:"The course (default: this checkout or installation)."`

	AnyGo      bool `name:"any-go" help:"Grade with an untested Go version without checking it. Grades may be wrong."`
	NoSettings bool `env:"DISTLABS_NO_SETTINGS" help:"Ignore grader/course.yaml and grader/course.salt."`

	Version versionFlag `help:"Print the commit that this program was built from."`
}

type gradingCommands struct {
	Grade     gradeCommand     `cmd:"" help:"Grade submissions and write a report."`
	Override  overrideCommand  `cmd:"" help:"Set a test's points by hand, or confirm a held grade."`
	Correct   correctCommand   `cmd:"" help:"Grade a corrected copy of a student's files."`
	Fetch     fetchCommand     `cmd:"" help:"Clone or update the class's git repositories."`
	Rerun     rerunCommand     `cmd:"" help:"Repeat a run from a report and show its output."`
	Regrade   regradeCommand   `cmd:"" help:"Regrade a report after fixing a test."`
	Diff      diffCommand      `cmd:"" help:"Compare the grades in two reports."`
	Total     totalCommand     `cmd:"" help:"Compute course grades from all the lab reports."`
	Similar   similarCommand   `cmd:"" help:"Prepare submissions for a plagiarism checker."`
	Interview interviewCommand `cmd:"" help:"Write oral exam questions about each student's code."`
	Replay    replayCommand    `cmd:"" help:"Run one test on one submission with any seed."`
	Forget    forgetCommand    `cmd:"" help:"Delete all data about a student."`
	Sample    sampleCommand    `cmd:"" help:"Write sample submissions to try the grader on."`
}

type releasingCommands struct {
	Init      initCommand      `cmd:"" help:"Create or check course.yaml and the secret salt."`
	Release   releaseCommand   `cmd:"" help:"Build the students' files and commit them to a branch."`
	Changes   changesCommand   `cmd:"" help:"List the tests and rules that an update changes."`
	Solutions solutionsCommand `cmd:"" help:"Write a branch with the reference solutions."`
}

type platformCommands struct {
	Gradescope  gradescopeCommand  `cmd:"" help:"Build an autograder for Gradescope."`
	Workflow    workflowCommand    `cmd:"" help:"Write a GitHub Actions workflow for the public tests."`
	Classroom50 classroom50Command `cmd:"" name:"classroom50" help:"Build an autograder for Classroom 50."`
	Autograde   autogradeCommand   `cmd:"" help:"Grade one submission inside Gradescope."`
}

type machineCommands struct {
	Batch  batchCommand  `cmd:"" help:"Queue a class for grading by workers."`
	Worker workerCommand `cmd:"" help:"Run queued tests on this machine."`
	Status statusCommand `cmd:"" help:"Show the progress of batches and workers."`
}

type maintenanceCommands struct {
	Check      checkCommand      `cmd:"" help:"Check the tests against right and wrong solutions."`
	Soak       soakCommand       `cmd:"" help:"Test the reference with thousands of seeds."`
	Family     familyCommand     `cmd:"" help:"Test many correct solutions built from the variants."`
	Statements statementsCommand `cmd:"" help:"Find statements in the reference that no test needs."`
	Stubs      stubsCommand      `cmd:"" help:"Compare the declarations of stubs and references."`
	Overlay    overlayCommand    `cmd:"" help:"Write an overlay to run go test on a submission."`
	Selftest   selftestCommand   `cmd:"" help:"Check that the sandbox stops known attacks."`
}

// A commandLine holds the parsed arguments of the program.
type commandLine struct {
	commands
	program *Program
	parsed  *kong.Context
	command any // the selected command, such as a *gradeCommand
}

// newParser returns a parser that stores the arguments in c.
func (c *commandLine) newParser() *kong.Kong {
	options := append(helpOptions(), kong.Bind(c.program), kong.PostBuild(addSingularFlags))
	return kong.Must(&c.commands, options...)
}

// parse parses the arguments. For -help and -version, it prints the text and exits.
func (c *commandLine) parse(parser *kong.Kong, args []string) error {
	parsed, err := parser.Parse(longFlags(helpAsFlag(args)))
	if lacksBatchDatabase(err) {
		err = fmt.Errorf("%w; batch is for grading on many machines. To grade a class on this one, use %s grade",
			err, format.Grader())
	}
	if err != nil {
		return usageError{err}
	}
	useCanonicalNames(parsed.Flags(), c.program.Labs)
	c.parsed = parsed
	c.command = parsed.Selected().Target.Addr().Interface()
	return nil
}

// mustParse parses the arguments. If they are wrong, it prints the usage and the error, and exits.
func mustParse(program *Program, args []string) *commandLine {
	line := &commandLine{program: program}
	parser := line.newParser()
	parser.FatalIfErrorf(line.parse(parser, args))
	return line
}

// A courseOpener opens the course in a folder, or finds one if dir is "".
type courseOpener func(dir string) (*runner.Course, error)

// A scratchFolder is a temporary folder that is removed when the command ends.
type scratchFolder struct{ path string }

// run runs the selected command. It opens the course and creates the scratch folder only if the command needs them.
func (c *commandLine) run(ctx context.Context, open courseOpener) error {
	for _, flag := range c.parsed.Flags() {
		if flag.Name == "runs" && flag.Target.Int() < 1 {
			return fmt.Errorf("-runs %d: the number must be at least 1", flag.Target.Int())
		}
	}
	if command, ok := c.command.(databaseCommand); ok {
		if err := store.CheckAddress(command.database()); err != nil {
			return err
		}
	}
	if err := checkSystem(runtime.GOOS, c.command); err != nil {
		return err
	}
	if err := continueWithServers(c.command, c.Course); err != nil {
		return err
	}
	os.Unsetenv(course.Variable) // programs that verify a release would use it
	c.parsed.BindTo(ctx, (*context.Context)(nil))
	var scratch scratchFolder
	defer func() { os.RemoveAll(scratch.path) }()
	provideScratch := func() (_ scratchFolder, err error) {
		scratch.path, err = sandbox.Scratch()
		return scratch, err
	}
	provideCourse := func() (*runner.Course, error) { return c.prepareCourse(ctx, open) }
	if err := errors.Join(c.parsed.BindToProvider(provideCourse), c.parsed.BindToProvider(provideScratch)); err != nil {
		return err
	}
	return withRepairAdvice(c.parsed.Run())
}

// prepareCourse opens the course and applies the instructor's settings. If the command writes scores, it fails
// unless the course works with the installed version of Go. Such a command and check fail on the solutions branch.
func (c *commandLine) prepareCourse(ctx context.Context, open courseOpener) (*runner.Course, error) {
	opened, err := open(c.Course)
	if err != nil {
		return nil, err
	}
	scoring, ok := c.command.(scoringCommand)
	writesScores := ok && scoring.writesScores()
	if _, isCheck := c.command.(*checkCommand); writesScores || isCheck {
		repo := &release.Repository{Dir: opened.Root}
		if err := repo.CheckStubs(ctx, ""); err != nil {
			return nil, err
		}
	}
	if err := c.useSettings(opened); err != nil {
		return nil, err
	}
	if writesScores && !c.AnyGo {
		return opened, checkGoVersion(ctx, opened)
	}
	return opened, nil
}

// longFlags returns the arguments with --lab in place of -lab, so that long flags can have one dash, as
// in the go command. It does not change the arguments after "--".
func longFlags(args []string) []string {
	long := make([]string, 0, len(args))
	for i, arg := range args {
		if arg == "--" {
			return append(long, args[i:]...)
		}
		isFlag := len(arg) > 1 && arg[0] == '-' && 'a' <= arg[1] && arg[1] <= 'z'
		if isFlag && len(arg) > 2 && arg[2] != '=' {
			arg = "-" + arg
		}
		long = append(long, arg)
	}
	return long
}
