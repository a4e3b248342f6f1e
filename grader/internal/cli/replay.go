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

	"distlabs/grader/disk"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
	"distlabs/grader/trial"
	"distlabs/labrpc/cmd/support/testrun"
)

type replayCommand struct {
	Lab        string `required:"" placeholder:"LAB" help:"${lab}"`
	Test       string `required:"" placeholder:"TEST" help:"The test's name."`
	Seed       uint64 `required:"" placeholder:"SEED" help:"The seed, for example from a report."`
	Race       bool   `help:"Use the race detector."`
	Processors int    `default:"1" placeholder:"N" help:"The number of processors."`
	RealTime   bool   `name:"realtime" help:"Run in real time, if the test supports it."`
	Out        string `short:"o" default:"out/replay" placeholder:"DIR" help:"The folder for the trace of a failure."`
	Student    string `placeholder:"NAME" help:"The student, if PATH is an export."`
	Revision   string `placeholder:"REV" help:"The commit, if PATH is a git repository (default: HEAD)."`
	Path       string `arg:"" optional:"" help:"A folder, archive, git repository or export (default: the reference)."`

	On marks.Ground `default:"own" enum:"own,reference" placeholder:"WHOSE" help:"Earlier labs: own or reference."`

	sandboxOptions `embed:""`

	stored string // the failure of this run in a report, in sentences; "" if there is none
}

func (*replayCommand) Help() string {
	return "To repeat a run from a report, grader rerun is shorter. " +
		"If the lab builds on earlier labs, -on selects the student's own files of those or the reference."
}

// submission reads the submission.
func (r *replayCommand) submission(course *trial.Course, lab *marks.Lab) (*handin.Submission, error) {
	if r.Path == "" || r.Student == "" && r.Revision == "" {
		return course.Submission(r.Path, lab)
	}
	found, _, err := handin.Discover([]string{r.Path}, lab.Dirs())
	if err != nil {
		return nil, err
	}
	i := 0
	if r.Student != "" {
		if i = slices.IndexFunc(found, func(h handin.HandIn) bool { return h.Is(r.Student) }); i < 0 {
			fit := people.Find(people.Row{Who: r.Student}, handin.Teams(found))
			if len(fit) > 1 {
				return nil, fmt.Errorf("%s has several submissions that fit %s; use the name in the report",
					r.Path, say.Plain(r.Student))
			}
			if len(fit) == 1 {
				i = fit[0]
			}
		}
	}
	if i < 0 || i >= len(found) {
		return nil, fmt.Errorf("%s has no submission of %s", r.Path, say.Plain(r.Student))
	}
	found[i].Revision.Name = r.Revision
	return course.Read(found[i], lab)
}

// replayFile marks a folder that replay created, and contains the command.
const replayFile = "replay.txt"

// realTimes is how often a run in real time is made at most. Each takes many seconds.
const realTimes = 3

// Run runs one test several times with the same seed, and fails if one of the runs does.
func (r *replayCommand) Run(ctx context.Context, course *trial.Course) error {
	if hasFiles(r.Out) && !disk.Exists(filepath.Join(r.Out, replayFile)) {
		return fmt.Errorf("%s is not empty, and replay did not create it: name another folder with -o", r.Out)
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
	scratch, err := sandbox.Scratch()
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	if err := r.confine(ctx, course, lab); err != nil {
		return err
	}
	bin, err := r.build(ctx, course, lab, studentsLab, sub, scratch)
	if err != nil {
		return err
	}
	run := marks.Run{Test: test, Shot: r.shot()}
	left := filepath.Join(scratch, "left")
	shown, tally, err := repeatRun(ctx, course, bin, run, left)
	if err != nil {
		return err
	}
	if err := r.keep(left); err != nil {
		return err
	}
	if tally.Failed == 0 && r.stored != "" {
		fmt.Printf("%s %s now. This does not disprove the failure in the report.\n%s\n", test.Name, tally, r.stored)
		return fmt.Errorf("%s: the stored failure did not happen again", test.Name)
	}
	o := shown.outcome
	output := course.Shorten(shown.printed) + fmt.Sprintf("%s: %s\n", o.Verdict, o.Line())
	fmt.Print(r.printed(output, left))
	if o.Verdict != marks.Broken {
		fmt.Printf("%s %s\n", test.Name, tally)
	}
	if o.Verdict != marks.Pass {
		return fmt.Errorf("%s: %s; its files are in %s", test.Name, o.Verdict, r.Out)
	}
	return nil
}

// A madeRun is the result of a run in a process of its own.
type madeRun struct {
	outcome marks.Outcome
	printed string
}

// repeatRun makes a run several times. It returns the first one that has not passed, or else the last one. dir has the
// files of this run.
func repeatRun(
	ctx context.Context, course *trial.Course, bin *trial.Binary, run marks.Run, dir string,
) (shown madeRun, tally testrun.Tally, err error) {
	times := testrun.UsualTimes
	if run.RealTime {
		times = realTimes
	}
	failed := false
	tally, err = testrun.Repetition[madeRun]{
		Times:  times,
		Enough: testrun.UsualEnough,
		Run: func(ctx context.Context, _ int) (madeRun, error) {
			left := dir
			if failed {
				left += "-again"
			}
			p, err := course.Execute(ctx, bin, []marks.Run{run}, left, nil)
			if err != nil {
				return madeRun{}, err
			}
			return madeRun{outcome: course.Check(run, bin.Lab, p), printed: p.Stdout + p.Stderr}, nil
		},
		Judge: func(m madeRun) testrun.Judgement {
			if !failed {
				shown = m
			}
			if m.outcome.Verdict == marks.Pass {
				return testrun.Passed
			}
			failed = true
			if m.outcome.Verdict == marks.Broken || m.outcome.TookLong() {
				return testrun.FailedSlowly
			}
			return testrun.Failed
		},
	}.Do(ctx)
	return shown, tally, err
}

// shot returns the seed and the conditions of the run.
func (r *replayCommand) shot() marks.Shot {
	return marks.Shot{Seed: r.Seed, Race: r.Race, Processors: r.Processors, RealTime: r.RealTime}
}

// keep replaces the output folder by the files that the run left in another folder.
func (r *replayCommand) keep(left string) error {
	if err := os.RemoveAll(r.Out); err != nil {
		return err
	}
	copyErr := os.CopyFS(r.Out, os.DirFS(left))
	markErr := os.WriteFile(filepath.Join(r.Out, replayFile), []byte(r.String()+"\n"), 0o644)
	return errors.Join(copyErr, markErr)
}

// build compiles the tests with a submission. Files that the grading left out are left out here, too. If nothing
// of the submission can be graded, the test shows why.
func (r *replayCommand) build(
	ctx context.Context, course *trial.Course, lab, studentsLab *marks.Lab, sub *handin.Submission, scratch string,
) (*trial.Binary, error) {
	if _, err := course.VetParts(ctx, sub, studentsLab); err != nil && !errors.As(err, new(*marks.Trouble)) {
		return nil, err
	}
	build := func(dir string) (*trial.Binary, error) {
		suite, err := course.Build(lab, sub, lab.Hidden(), filepath.Join(scratch, dir))
		if err != nil {
			return nil, err
		}
		suite.Lab = studentsLab
		return suite.Binary(ctx, r.Race)
	}
	bin, err := build("all")
	trouble := new(marks.Trouble)
	if errors.As(err, &trouble) {
		if _, restErr := course.Rest(ctx, sub, studentsLab, trouble); restErr == nil {
			bin, err = build("rest")
		}
	}
	if errors.As(err, &trouble) {
		for _, line := range trouble.Lines {
			fmt.Println(say.Plain(line))
		}
	}
	return bin, err
}

// studentsReplay matches the command for public tests, with which a test process says how to repeat a run.
var studentsReplay = regexp.MustCompile(`(?m)^(\s*reproduce: +).*$`)

// printed returns the output of a run with the command that repeats it, and with the present paths of its files. The
// run left them in another folder.
func (r *replayCommand) printed(output, left string) string {
	output = strings.ReplaceAll(output, left+string(filepath.Separator), r.Out+string(filepath.Separator))
	return studentsReplay.ReplaceAllStringFunc(output, func(line string) string {
		return studentsReplay.FindStringSubmatch(line)[1] + r.String()
	})
}

// String returns the command as it is typed.
func (r *replayCommand) String() string {
	repeat := marks.Repeat{
		Lab:      r.Lab,
		Test:     r.Test,
		Shot:     r.shot(),
		On:       r.On,
		Student:  r.Student,
		Revision: r.Revision,
		Path:     r.Path,
	}
	return repeat.String()
}
