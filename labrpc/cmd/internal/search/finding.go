package search

import (
	"os"
	"path/filepath"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/testprocess"
)

// A Finding is a schedule that fails, after it has been shortened.
type Finding struct {
	Lab  lab.Lab
	name string // "" for a random schedule
	Test string // the test whose nodes it uses
	testprocess.Response
	Last    string // the step in which it has panicked, or ""
	Saved   bool   // the schedule has been written to [Finding.Folder]
	Diagram string // the path; "" if the program panics before the first step

	first *failing // the run before it was shortened
}

// Folder returns the folder for the files of the finding.
func (f *Finding) Folder() string { return filepath.Join(f.Lab.Out, "explore", f.Lab.Name) }

// ScheduleFile stores a schedule that fails, next to its diagram.
const ScheduleFile = "schedule.json"

// Repeats reports whether the schedule has failed again.
func (f *Finding) Repeats() bool { return f.Failed > 0 || f.Repeated == 0 }

// ranTooLong reports whether the run was stopped because it did not end.
func (f *Finding) ranTooLong() bool {
	return f.Failure != nil && (f.Failure.Cause == result.Stalled || f.Failure.Cause == result.Budget)
}

// complete adds the story of a run that has panicked, and writes the files of a schedule that has failed again.
func (f *Finding) complete(p *testprocess.Process) error {
	if !f.Repeats() {
		return nil
	}
	for n := len(f.Steps) - 1; f.Crash != "" && n >= 0; n-- {
		before, err := p.Ask(order.Request{Seed: f.Seed, Steps: f.Steps[:n]})
		if err != nil {
			return err
		}
		if before.Crash == "" {
			f.Story = before.Story
			f.StorySteps = before.StorySteps
			f.Last = f.Steps[n].String()
			break
		}
		f.Steps = f.Steps[:n] // the last step was not necessary
	}
	if f.Crash != "" && len(f.Steps) == 0 {
		return f.write(nil, nil)
	}
	page, err := p.Diagram()
	if err != nil {
		return err
	}
	return f.write(page, shortFilesOf(p, f.Failure))
}

// write writes the schedule, its diagram, which may be nil, and the files that the test has added.
func (f *Finding) write(page []byte, added shortFiles) error {
	if err := os.MkdirAll(f.Folder(), 0o777); err != nil {
		return err
	}
	if err := added.write(f.Folder()); err != nil {
		return err
	}
	diagram := filepath.Join(f.Folder(), result.ShortFile)
	os.Remove(diagram) // left by an earlier finding
	if page != nil {
		if err := os.WriteFile(diagram, f.Lab.WithCode(page), 0o666); err != nil {
			return err
		}
		f.Diagram = diagram
	}
	saved := simtest.Schedule{Test: f.Test, Seed: f.Seed, Steps: f.Steps}
	err := saved.Write(filepath.Join(f.Folder(), ScheduleFile))
	f.Saved = err == nil
	return err
}

// Message describes the failure.
func (f *Finding) Message() (m run.Message) {
	if f.Failure != nil {
		m = ShortRunMessage(f.Failure)
	} else if dead := f.Death(f.Lab.Owners()); dead != nil {
		m = run.DeathMessage(f.Lab, dead)
	}
	return m
}

// Title returns what has failed: "a random schedule using the nodes from TestLock2A".
func (f *Finding) Title() string {
	schedule := "a random schedule"
	if f.name != "" {
		schedule = "the schedule " + f.name
	}
	return schedule + " using the nodes from " + f.Test
}
