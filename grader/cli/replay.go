package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/runner"
	"distlabs/labrpc/tool/testprocess"
)

type replayCommand struct {
	Lab        string `required:"" placeholder:"LAB" help:"${lab}"`
	Test       string `required:"" placeholder:"TEST" help:"The test's name."`
	Seed       uint64 `required:"" placeholder:"SEED" help:"The seed, for example from a report."`
	Race       bool   `help:"Use the race detector."`
	Processors int    `default:"1" placeholder:"N" help:"The number of processors."`
	RealTime   bool   `name:"realtime" help:"Run in real time, if the test supports it."`
	Out        string `short:"o" default:"out/replay" placeholder:"DIR" help:"The folder for failure traces."`
	Student    string `placeholder:"NAME" help:"The student, if PATH is an export."`
	Revision   string `placeholder:"REV" help:"The commit, if PATH is a git repository (default: its current files)."`
	Path       string `arg:"" optional:"" help:"A folder, archive, git repository or export (default: the reference)."`

	On marks.Base `default:"own" enum:"own,reference" placeholder:"WHOSE" help:"Earlier labs: own or reference."`

	sandboxOptions `embed:""`

	storedFailure string // set by rerun: the description of this run's failure in the report, or "" if it passed
}

func (*replayCommand) Help() string {
	return "To repeat a run from a report, it is easier to use grader rerun. If the lab builds on earlier labs, -on " +
		"chooses between the student's own code and the reference for those labs."
}

// submission reads the submission.
func (r *replayCommand) submission(course *runner.Course, lab *marks.Lab) (*intake.Submission, error) {
	if r.Path == "" || r.Student == "" && r.Revision == "" {
		return course.Submission(r.Path, lab)
	}
	found, _, err := intake.Discover([]string{r.Path}, lab.Dirs())
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(found, func(h intake.Source) bool { return r.Student == "" || h.Is(r.Student) })
	switch fit := people.Find(people.Row{Who: r.Student}, intake.Teams(found)); {
	case i >= 0:
	case len(fit) == 0:
		if err := people.CheckPartialName(r.Student, intake.Teams(found)); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("%s has no submission from %s", r.Path, format.Plain(r.Student))
	case len(fit) > 1:
		return nil, fmt.Errorf("%s has several submissions that match %s; use the name shown in the report",
			r.Path, format.Plain(r.Student))
	default:
		i = fit[0]
	}
	found[i].Revision.Name = r.Revision
	return course.Read(found[i], lab)
}

// replayFile marks a folder that replay created, and contains the command.
const replayFile = "replay.txt"

// maxRealTimeRuns limits the repetitions of a run in real time, because each takes many seconds.
const maxRealTimeRuns = 3

// Run runs one test several times with the same seed, and fails if one of the runs does.
func (r *replayCommand) Run(ctx context.Context, course *runner.Course, scratch scratchFolder) error {
	if locate.HasFiles(r.Out) && !disk.Exists(filepath.Join(r.Out, replayFile)) {
		return fmt.Errorf("%s is not empty and was not created by replay: choose another folder with -o", r.Out)
	}
	lab, err := marks.FindLab(course.Labs, r.Lab)
	if err != nil {
		return err
	}
	test, err := lab.Test(r.Test)
	if err != nil && course.Settings.Lab(r.Lab).Names(r.Test) {
		test = marks.Test{Name: r.Test} // a test of the instructor
		err = nil
	}
	if err != nil {
		if names, _ := course.SuiteNames(lab); slices.Contains(names, r.Test) {
			return checkTestPattern(course, regexp.MustCompile("^"+r.Test+"$"), *lab) // it explains the missing weight
		}
		return err
	}
	sub, err := r.submission(course, lab)
	studentsLab := lab
	if r.On == marks.Reference && (err == nil || len(lab.FilesOf(lab, sub.Files)) > 0) {
		sub, err = course.OnReference(sub, lab)
		studentsLab = lab.Alone()
	}
	if err != nil {
		return err
	}
	if err := r.confine(ctx, course, lab); err != nil {
		return err
	}
	bin, err := r.build(ctx, course, lab, studentsLab, sub, scratch.path)
	if err != nil {
		return err
	}
	run := marks.Run{Test: test, RunConfig: r.config()}
	runDir := filepath.Join(scratch.path, "left")
	shown, tally, err := repeatRun(ctx, course, bin, run, runDir)
	if err != nil {
		return err
	}
	if err := r.keep(runDir); err != nil {
		return err
	}
	if tally.Failed == 0 && r.storedFailure != "" {
		fmt.Printf("%s %s this time. That does not mean the reported failure was wrong.\n%s\n",
			test.Name, tally, r.storedFailure)
		return fmt.Errorf("%s: the recorded failure could not be reproduced", test.Name)
	}
	o := shown.outcome
	output := course.Shorten(shown.printed) + fmt.Sprintf("%s: %s\n", o.Verdict, o.Line())
	fmt.Print(format.Lines(r.printed(output, runDir)))
	if o.Verdict != marks.Broken {
		fmt.Printf("%s %s\n", test.Name, tally)
	}
	if o.Verdict != marks.Pass {
		return fmt.Errorf("%s: %s; its files are in %s", test.Name, o.Verdict, r.Out)
	}
	return nil
}

// A finishedRun is the outcome and the output of a run in a process of its own.
type finishedRun struct {
	outcome marks.Outcome
	printed string
}

// repeatRun executes a run several times. It returns the first repetition that did not pass, or else the last one,
// and leaves that repetition's files in dir.
func repeatRun(
	ctx context.Context, course *runner.Course, bin *runner.Binary, run marks.Run, dir string,
) (shown finishedRun, tally testprocess.Tally, err error) {
	times := testprocess.UsualTimes
	if run.RealTime {
		times = maxRealTimeRuns
	}
	failed := false
	tally, err = testprocess.Repetition[finishedRun]{
		Times:  times,
		Enough: testprocess.UsualEnough,
		Run: func(ctx context.Context, _ int) (finishedRun, error) {
			runDir := dir
			if failed {
				runDir += "-again"
			}
			p, err := course.Execute(ctx, bin, []marks.Run{run}, runDir, nil)
			if err != nil {
				return finishedRun{}, err
			}
			return finishedRun{outcome: course.Check(run, bin.Lab, p), printed: p.Stdout + p.Stderr}, nil
		},
		Judge: func(m finishedRun) testprocess.Judgement {
			if !failed {
				shown = m
			}
			if m.outcome.Verdict == marks.Pass {
				return testprocess.Passed
			}
			failed = true
			if m.outcome.Verdict == marks.Broken || m.outcome.TookLong() {
				return testprocess.FailedSlowly
			}
			return testprocess.Failed
		},
	}.Do(ctx)
	return shown, tally, err
}

// config returns the seed and the conditions of the run.
func (r *replayCommand) config() marks.RunConfig {
	return marks.RunConfig{Seed: r.Seed, Race: r.Race, Processors: r.Processors, RealTime: r.RealTime}
}

// keep replaces the output folder with a copy of runDir, to which the run wrote its files.
func (r *replayCommand) keep(runDir string) error {
	if err := errors.Join(os.RemoveAll(r.Out), disk.MkdirAll(r.Out)); err != nil {
		return err
	}
	copyErr := os.CopyFS(r.Out, os.DirFS(runDir))
	markErr := os.WriteFile(filepath.Join(r.Out, replayFile), []byte(r.String()+"\n"), disk.FileMode)
	return errors.Join(copyErr, markErr)
}

// build compiles the tests with a submission. It omits the same files as a grading does.
func (r *replayCommand) build(
	ctx context.Context, course *runner.Course, lab, studentsLab *marks.Lab, sub *intake.Submission, scratch string,
) (*runner.Binary, error) {
	if err := dropRejected(ctx, course, sub, studentsLab); err != nil {
		return nil, err
	}
	build := func(dir string) (*runner.Binary, error) {
		suite, err := course.Build(lab, sub, lab.Hidden(), filepath.Join(scratch, dir))
		if err != nil {
			return nil, err
		}
		suite.Lab = studentsLab
		return suite.Binary(ctx, r.Race)
	}
	bin, err := build("all")
	rejection := new(marks.Rejection)
	if errors.As(err, &rejection) {
		if _, restErr := course.Rest(ctx, sub, studentsLab, rejection); restErr == nil {
			bin, err = build("rest")
		}
	}
	if errors.As(err, &rejection) {
		for _, line := range rejection.Lines {
			fmt.Println(format.Plain(line))
		}
	}
	return bin, err
}

// reproduceLine matches the line "reproduce:" in a test's output. Its command works only for public tests.
var reproduceLine = regexp.MustCompile(`(?m)^(\s*reproduce: +).*$`)

// printed returns the output of a run as the staff should see it: paths below runDir point to the output folder, and
// the line "reproduce:" shows this command.
func (r *replayCommand) printed(output, runDir string) string {
	output = strings.ReplaceAll(output, runDir+string(filepath.Separator), r.Out+string(filepath.Separator))
	return reproduceLine.ReplaceAllStringFunc(output, func(line string) string {
		return reproduceLine.FindStringSubmatch(line)[1] + r.String()
	})
}

// String returns the command as it is typed.
func (r *replayCommand) String() string {
	repeat := marks.Repeat{
		Lab:       r.Lab,
		Test:      r.Test,
		RunConfig: r.config(),
		On:        r.On,
		Student:   r.Student,
		Revision:  r.Revision,
		Path:      r.Path,
	}
	return repeat.String()
}
