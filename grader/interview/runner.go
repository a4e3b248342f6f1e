package interview

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/course"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/testprocess"
)

// A searcher runs a submission in the grader's sandbox.
type searcher struct {
	course  *runner.Course
	suite   *runner.Suite
	lab     marks.Lab // with the limits of a process
	slots   runner.Slots
	scratch string

	processes atomic.Int64 // for the names of folders
}

const (
	searchTime = 15 * time.Second // for one request; a busy computer gets a multiple of it
	mostOutput = 16 << 20         // bytes of replies
)

// Test runs tests, also without some statements. Like the grader, it runs a test again alone if it failed after
// others in the same process. It ends with the first test that fails. An error means that there is no verdict.
func (r *searcher) Test(ctx context.Context, t testprocess.Tests) (testprocess.Record, error) {
	var left []marks.Run
	for _, name := range t.Tests {
		for n, seed := range append(t.Seeds, firstSeed)[:max(1, len(t.Seeds))] {
			left = append(left, marks.Run{
				Test:      marks.Test{Name: name},
				Number:    n,
				RunConfig: marks.RunConfig{Seed: seed, Race: t.Race, Processors: course.Processors(t.Race)},
			})
		}
	}
	dir, err := r.folder()
	if err != nil {
		return testprocess.Record{}, err
	}
	defer os.RemoveAll(dir)
	reached := filepath.Join(dir, "reached.txt")
	var all testprocess.Record
	err = r.course.RunAll(ctx, runner.Schedule{
		Slots: r.slots,
		Binary: func(ctx context.Context, race bool) (*runner.Binary, error) {
			return r.binary(ctx, race, t.Without, dir, leaveout.Reached+"="+reached)
		},
		Next: func() ([]marks.Run, error) { return left, nil },
		Record: func(run marks.Run, o, _ *marks.Outcome) error {
			if o.Verdict == marks.Broken {
				return fmt.Errorf("could not get a verdict for %s: %s", o.Test, o.Failures[0].Text)
			}
			result := result.Result{Test: o.Test, Seed: o.Seed, Passed: o.Verdict == marks.Pass, Hash: o.Hash}
			left = slices.DeleteFunc(left, func(other marks.Run) bool {
				return other.Test.Name == run.Test.Name && other.Seed == run.Seed
			})
			if !result.Passed {
				result.Failure = &o.Failures[0]
				left = nil
			}
			all.Results = append(all.Results, result)
			return nil
		},
	})
	if err != nil {
		return testprocess.Record{}, err
	}
	numbers, err := disk.ReadUntrusted(reached)
	if err == nil && numbers == nil { // each process creates the file
		err = errors.New("could not determine which statements the tests reached")
	}
	all.Reached = testprocess.Reached(numbers)
	return all, err
}

// firstSeed is the seed that a test uses unless others are requested.
const firstSeed = 1

// binary returns the test binary without some statements. Its processes may write to a folder.
func (r *searcher) binary(ctx context.Context, race bool, without []int,
	dir string, env ...string) (*runner.Binary, error) {
	bin, err := r.suite.Binary(ctx, race)
	if err != nil {
		return nil, err
	}
	own := *bin
	own.Lab = &r.lab
	own.Writable = []string{dir}
	own.Env = slices.Concat(bin.Env, []string{testprocess.Without(without)}, env)
	return &own, nil
}

// folder returns a new folder for files that a process leaves.
func (r *searcher) folder() (string, error) {
	dir := r.newPath("left")
	return dir, os.MkdirAll(dir, 0o755)
}

// newPath returns an unused path for the files of processes.
func (r *searcher) newPath(name string) string {
	return filepath.Join(r.scratch, fmt.Sprint(name, "-", r.processes.Add(1)))
}
