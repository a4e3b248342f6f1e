package search

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// shorten shortens the schedule that was found.
func (s *randomSearch) shorten(l lab.Lab) (*Finding, error) {
	p := s.start(s.found.test)
	defer p.Stop()
	f := s.found.shortened(l, p)
	return f, f.complete(p)
}

// shortened shortens a schedule that has failed. If it does not fail again, the finding describes the original run.
func (first *failing) shortened(l lab.Lab, p *testprocess.Process) *Finding {
	f := &Finding{Lab: l, Test: first.test, Response: shorten(p, first.Response), first: first}
	if repeated := f.Repeated; !f.Repeats() {
		f.Response = first.Response
		f.Repeated = repeated
	}
	return f
}

const (
	crashShrinkRuns = 150 // runs for shortening a schedule that ends the process
	crashCandidates = 10  // schedules that end the process in the same way, of which the shortest is used
)

// shorten shortens a schedule that fails.
func shorten(p *testprocess.Process, a testprocess.Response) testprocess.Response {
	if a.Crash == "" {
		short, err := p.Ask(order.Request{
			Seed:   a.Seed,
			Steps:  a.Steps,
			Shrink: shrinkBudget,
			Limit:  maxShortening,
			Watch:  true,
		})
		if err != nil || short.Failure == nil {
			a.Repeated = short.Runs // 0 if a shorter schedule has ended the process
			return a
		}
		return short
	}
	began, seed := time.Now(), a.Seed
	for range crashCandidates {
		b, err := p.Ask(order.Request{Seed: seed + 1, Runs: testprocess.Turn, Limit: maxRequestTime})
		if err != nil || time.Since(began) > maxShortening/4 {
			break
		}
		if samePanic(a.Crash, b.Crash) && len(b.Steps) < len(a.Steps) {
			a = b
		}
		seed = max(seed+1, b.Seed)
	}
	a.Steps = explore.Shrink(a.Steps, crashShrinkRuns, func(steps []explore.Step) ([]explore.Step, bool, int) {
		if time.Since(began) > maxShortening {
			return nil, false, crashShrinkRuns
		}
		b, err := p.Ask(order.Request{Seed: a.Seed, Steps: steps})
		same := err == nil && samePanic(a.Crash, b.Crash)
		if same {
			a.Crash = b.Crash // the nodes and goroutines of the shorter run
		}
		return b.Steps, same, 1
	})
	return a
}

var digits = regexp.MustCompile(`[0-9]+`)

// samePanic compares the first lines of two panics. An index, for example, may differ.
func samePanic(a, b string) bool {
	kind := func(text string) string {
		line, _, _ := strings.Cut(text, "\n")
		return digits.ReplaceAllString(line, "")
	}
	return kind(a) == kind(b)
}

// ShortRun looks for a short run that fails in the same way, as lab explore does: in a process of its own, which the
// student's code may end. It adds the run to the files of the failure, and returns it, or nil. While the part has
// stubs, the run must break the same rule, because another rule probably belongs to a later step.
func ShortRun(o *run.Outcome, hasStubs bool) *order.Reply {
	if f := o.Failure(); o.Job.Realtime || !f.Repeatable() || f.Generated || o.Job.Lab.IsUnwritten(o.Job.Part()) {
		return nil
	}
	p := newProcess(o.Job.Suite, o.Best.Test)
	p.Seed = o.Best.Seed
	defer p.Stop()
	a, err := p.Ask(order.Request{
		Seed:   o.Best.Seed,
		Script: true,
		Pauses: o.Job.Pauses,
		Shrink: order.ShortBudget,
		Limit:  maxShortening,
		Watch:  true,
	})
	if err != nil {
		return nil // for example, the test's nodes cannot follow schedules
	}
	if hasStubs && a.Failure != nil && a.Failure.Rule != o.Failure().Rule {
		return nil
	}
	// In a liveness failure, a single step that waits can stand for many timeouts.
	isTrivial := len(a.Steps) <= 1 && len(a.Stops) == 0 && !(o.Failure().Liveness && len(a.StorySteps) > 1)
	if a.Failure != nil && a.Failure.Text == o.Failure().Text && isTrivial {
		return nil // the run would only repeat the message
	}
	writeDiagram := func(w *os.File) error {
		diagram, err := p.Diagram()
		if err == nil {
			_, err = w.Write(o.Job.Lab.WithCode(diagram))
		}
		return err
	}
	if shortFilesOf(p, a.Failure).write(o.Job.Dir) != nil || a.AddShortTo(o.Best, writeDiagram, o.Job.Dir) != nil {
		return nil // the failure is shown without it
	}
	return &a.Reply
}

// A test can add files to a failed run, such as the history of a key, and its message may refer to them. A short run has
// its own versions of these files. Their names have a prefix, because the original run's files are in the same folder.
const shortPrefix = "short-"

// newProcess returns a process that runs schedules with a test's nodes. It creates and removes its own folder.
func newProcess(s *build.Suite, test string) *testprocess.Process {
	return &testprocess.Process{
		Lab:    s.Lab.Name,
		Test:   test,
		Binary: s.Binary.Path,
		Dir:    s.Binary.Dir,
		Env:    s.Binary.Env,
		Files:  filepath.Join(os.TempDir(), "lab-explore-"+rand.Text()),
	}
}

// shortFiles holds the contents of the files that a test has added to a short run, by their names without the prefix.
type shortFiles map[string][]byte

// shortFilesOf reads the files of the last run of a process, which has ended with the failure f. f may be nil.
func shortFilesOf(p *testprocess.Process, f *result.Failure) shortFiles {
	if f == nil {
		return nil
	}
	all := make(shortFiles)
	for _, name := range f.Files {
		if text, err := os.ReadFile(filepath.Join(p.Files, name)); err == nil { // otherwise the failure is shown without it
			all[name] = text
		}
	}
	return all
}

// write saves the files in a folder.
func (all shortFiles) write(dir string) error {
	for name, text := range all {
		if err := os.WriteFile(filepath.Join(dir, shortPrefix+name), text, 0o666); err != nil {
			return err
		}
	}
	return nil
}

// ShortRunMessage returns the message about a short run's failure, with the names under which its files are saved.
func ShortRunMessage(f *result.Failure) run.Message {
	m := run.RecordedMessage(f)
	for _, name := range f.Files {
		for i, detail := range m.Details {
			m.Details[i] = strings.ReplaceAll(detail, name, shortPrefix+name)
		}
	}
	return m
}
