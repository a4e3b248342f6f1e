package runner

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/fault"
	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/simtest"
)

// The lint uses go/types. A few lines of code can make go/types run for hours or use
// all memory, for example thirty structs that each contain the previous one twice.
// So the grader starts itself again under this name, and the second process runs the
// lint and can be killed.
const linterName = "distlabs-linter"

// linterLimits are the limits of that process. The reference solutions need a tenth
// of a second, and a megabyte of Go code some seconds. Real limits the processor time,
// which the process measures itself.
var linterLimits = sandbox.Limits{Real: time.Minute, Output: 16 << 20, Memory: 1 << 30}

const (
	exitSpent   = 3   // the linter's exit status after its processor time
	maxFindings = 200 // reported for each lab
)

// A lintJob holds one lab's files, keyed by the paths that findings show.
type lintJob struct {
	Lab   course.Lab
	Files map[string][]byte
}

// lintAll returns the findings in several labs. It returns a *marks.Rejection if the lint
// needs more than its limits.
func lintAll(ctx context.Context, jobs []lintJob) (findings []lint.Finding, err error) {
	text, err := json.Marshal(jobs)
	if err != nil {
		return nil, err
	}
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return fault.Retry(ctx, func() ([]lint.Finding, error) {
		cmd := &exec.Cmd{
			Path:  self,
			Args:  []string{linterName, linterLimits.Real.String()},
			Stdin: bytes.NewReader(text),
		}
		limits := linterLimits
		limits.Real = max(10*limits.Real, time.Minute)
		p, err := sandbox.Run(ctx, cmd, limits)
		if err != nil {
			return nil, fault.Errorf("this computer cannot run the linter: %w", err)
		}
		return findingsOf(p)
	})
}

// crashedOnCode matches the crashes of the linter that a submission's code can cause.
var crashedOnCode = regexp.MustCompile(`(?m)^(panic: |fatal error: stack overflow$)`)

// findingsOf returns the result of the linter's process.
func findingsOf(p *sandbox.Process) (findings []lint.Finding, err error) {
	wantedTooMuch := noBlock.MatchString(p.Stderr) && refused(p.Stderr, linterLimits) == ""
	switch {
	case p.Killed == "" && fault.IsFromOutside(p.Signal):
		return nil, fault.Killed("the linter", p.Signal)
	case p.Killed == sandbox.Timeout:
		return nil, fmt.Errorf(
			"this computer was too busy to lint it: the linter got less than %v of CPU time in %v",
			linterLimits.Real, p.Real.Round(time.Second))
	case p.Killed != "", p.Exit == exitSpent, wantedTooMuch, crashedOnCode.MatchString(p.Stderr):
		advice := fmt.Sprintf("The lint did not finish within %v and %d MB of memory. "+
			"Look for types or constants that double again and again, and for code that is nested very deeply.",
			linterLimits.Real, linterLimits.Memory>>20)
		return nil, &marks.Rejection{
			Cause: marks.CauseLint,
			Text:  "the code could not be checked; it was not run",
			Lines: []string{advice},
		}
	case p.Exit != 0:
		reason, _, _ := strings.Cut(p.Stderr, "\n")
		return nil, fault.Errorf("the linter failed on this computer with status %d: %s", p.Exit, reason)
	}
	if err := json.Unmarshal([]byte(p.Stdout), &findings); err != nil {
		return nil, fault.Errorf("read the linter's output: %w", err)
	}
	return findings, nil
}

// init runs the lint if this process was started for it. It is not a call in main,
// because every test binary that vets code would need one too.
func init() {
	if os.Args[0] != linterName {
		return
	}
	limit, err := time.ParseDuration(os.Args[1])
	if err != nil {
		os.Exit(1)
	}
	go func() {
		for simtest.ProcessorTime() < limit {
			time.Sleep(10 * time.Millisecond)
		}
		os.Exit(exitSpent)
	}()
	time.AfterFunc(max(20*limit, 2*time.Minute), func() { os.Exit(1) }) // the grader has ended
	var jobs []lintJob
	if err := json.NewDecoder(os.Stdin).Decode(&jobs); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	var all []lint.Finding
	for _, job := range jobs {
		findings := lint.Check(job.Lab, job.Files)
		violations := slices.DeleteFunc(slices.Clone(findings), func(f lint.Finding) bool { return f.Warning })
		warnings := slices.DeleteFunc(findings, func(f lint.Finding) bool { return !f.Warning })
		findings = append(violations, warnings...)
		all = append(all, findings[:min(len(findings), maxFindings)]...)
	}
	if err := json.NewEncoder(os.Stdout).Encode(all); err != nil {
		os.Exit(1)
	}
	os.Exit(0)
}
