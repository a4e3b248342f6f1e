package runner

import (
	"cmp"
	"debug/buildinfo"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/fault"
	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// The exit statuses of a Go test binary with the GORACE variable that [Course.Execute] sets.
const (
	exitPass  = 0
	exitFail  = 1
	exitPanic = 2
	exitRace  = 66
)

// Check determines the outcome of a run from how its process ended. The failures are in the order in which
// they happened, as far as that is known.
//
// The verdict is Broken only if everything points to the grader or the course: for example a data race or a
// panic outside the student's code and the test, a record with the cause CauseUndecided, or a test that
// passed without a record.
func (c *Course) Check(run marks.Run, lab *marks.Lab, p *Ending) marks.Outcome {
	if p.endedInAdvice() {
		return c.checkAdvice(run, lab, p)
	}
	o := marks.Outcome{Test: run.Test.Name, RunConfig: run.RunConfig, Real: p.Real, Counts: make(map[string]int64)}
	broken := ""
	if !slices.ContainsFunc(p.Records, isLoop) { // else the loop explains why the process has reached a limit
		broken = c.checkKilled(&o, lab, p)
	}
	if p.Forged != "" {
		o.Fail(marks.Failure{
			Cause: marks.CauseTamper,
			Rule:  "Statement",
			Text:  "the results reported by the test process cannot be trusted: " + p.Forged,
		})
	}
	passed := len(p.Records) > 0
	var raced, undecided *marks.Failure
	for _, r := range p.Records {
		o.Hash += r.Hash
		o.Notes = append(o.Notes, r.Notes...)
		o.Costs = cmp.Or(o.Costs, r.Costs)
		o.Measured = append(o.Measured, r.Measured...)
		for name, n := range r.Counts {
			o.Counts[name] += n
		}
		if r.Ignored != nil {
			o.Ignored = append(o.Ignored, *r.Ignored)
		}
		passed = passed && r.Passed
		switch {
		case r.Failure != nil && r.Failure.Cause == marks.CauseRace:
			raced = r.Failure // the output shows where the race is
		case r.Failure != nil && r.Failure.Cause == marks.CauseUndecided:
			undecided = r.Failure
		case r.Failure != nil:
			o.Fail(*r.Failure)
		case !r.Passed:
			broken = "the run failed without recording a reason"
		}
	}
	broken = cmp.Or(c.checkRace(&o, lab, p, raced), broken)
	broken = cmp.Or(c.checkPanic(&o, lab, p), broken)
	if broken == "" && len(o.Failures) == 0 {
		if undecided != nil {
			o.Verdict = marks.Broken
			o.Failures = []marks.Failure{*undecided}
			return o
		}
		broken = checkStatement(&o, run.Test, p, passed)
	}
	if broken != "" && len(o.Failures) == 0 {
		o.Break(broken)
		if p.Killed != "" {
			o.Failures[0].Why = "The computer was too busy for this run."
		}
	}
	return o
}

func isLoop(r *result.Result) bool { return r.Failure != nil && r.Failure.Rule == result.EndlessLoop }

// checkKilled adds the failure of a process that the grader killed. It returns why the
// submission is not to blame, or "".
func (c *Course) checkKilled(o *marks.Outcome, lab *marks.Lab, p *Ending) (broken string) {
	switch p.Killed {
	case sandbox.Timeout:
		if busy := p.starved(o.RunConfig, lab.Limits.Real); busy != "" {
			return busy
		}
		where := c.busy(lab, p.Stderr)
		if !p.initializes() { // else the place explains it
			where = append(where, fmt.Sprintf("it ran for %v and used %v of CPU time",
				p.Real.Round(time.Second), p.Used.Round(time.Millisecond)))
		}
		o.Fail(marks.Failure{
			Cause:  marks.CauseTimeout,
			Rule:   "Timeout",
			Text:   stack.Explain(stack.Late + lab.Limits.Real.String()).Text,
			Detail: where,
		})
	case sandbox.Memory:
		megabytes := lab.Limits.Memory >> 20
		if o.RealTime {
			return fmt.Sprintf(
				"a real-time run used more than %d MB of memory, possibly because work piled up on a busy computer",
				megabytes)
		}
		o.Fail(marks.Failure{
			Cause: marks.CauseMemory,
			Rule:  "Memory",
			Text:  fmt.Sprintf("the run used more than %d MB of memory and was killed", megabytes),
			Why:   stack.Explain("fatal error: out of memory").Why,
		})
	case sandbox.Disk:
		text := fmt.Sprintf("the run was killed because it wrote more than %d MB to disk or created thousands of files",
			sandbox.MaxFiles>>20)
		o.Fail(marks.Failure{Cause: marks.CauseDisk, Rule: "Disk", Text: text})
	}
	return ""
}

// checkRace adds the failure of a data race. recorded is the race in the records of the
// process, or nil. It returns why the submission is not to blame, or "".
func (c *Course) checkRace(o *marks.Outcome, lab *marks.Lab, p *Ending, recorded *marks.Failure) (broken string) {
	race, found, students := c.race(lab, p.Stderr)
	completeOutput := p.Stderr != "" && int64(len(p.Stderr)) < lab.Limits.Output
	switch {
	case students:
		if recorded != nil {
			race.At = recorded.At
			race.Trace = recorded.Trace
		}
		o.Fail(race)
	case found:
		return "the race detector reported a race outside the student's code: " + strings.Join(race.Detail, "; ")
	case recorded != nil && completeOutput:
		return "there was a data race, but " + p.unreadable("the race detector's reports")
	case recorded != nil: // the report is lost, for example because the submission has printed too much
		o.Fail(*recorded)
	}
	return ""
}

// checkPanic adds the failure of a process that ended with a panic or a fatal error. It
// returns why the submission is not to blame, or "".
func (c *Course) checkPanic(o *marks.Outcome, lab *marks.Lab, p *Ending) (broken string) {
	crashed := p.Killed == "" && (p.Exit == exitPanic || p.Signal != "")
	if !crashed {
		return ""
	}
	if lacked := refused(p.Stderr, lab.Limits); lacked != "" {
		return "the computer gave the process fewer resources than the lab allows: " + lacked
	}
	if p.Exit != exitPanic {
		return ""
	}
	panicked, found, students := c.panicked(lab, p.Stderr)
	switch {
	case students:
		o.Fail(panicked)
	case found && stack.Goroutines(p.Stderr) == nil:
		return "a goroutine panicked (" + panicked.Text + "), but " + p.unreadable("stacks")
	case found:
		return "a goroutine panicked outside the student's code and the test: " + panicked.Text
	}
	return ""
}

// initializes reports whether the process was killed while it initialized packages.
func (p *Ending) initializes() bool {
	return slices.ContainsFunc(p.goroutinesAtTimeout(), stack.Goroutine.Initializes)
}

// goroutinesAtTimeout returns the goroutines in the runtime's dump, and ignores any that the submission printed earlier.
func (p *Ending) goroutinesAtTimeout() []stack.Goroutine {
	return stack.Goroutines(p.Stderr[max(0, strings.LastIndex(p.Stderr, "SIGQUIT: quit\n")):])
}

// unreadable returns the message for output of the process that cannot be parsed.
func (p *Ending) unreadable(what string) string {
	version := "this version of Go"
	if info, err := buildinfo.ReadFile(p.binary); err == nil {
		version = info.GoVersion
	}
	return stack.Unreadable(what, version)
}

// initShare limits the time before a test begins: a process may use 1/initShare of its time limit to
// initialize packages. The reference uses a thousandth.
const initShare = 50

// starved returns why a process that exceeded its time is not to blame, or "". It is to blame if it used all
// of its processor time, if all of its goroutines wait, or if it is still initializing packages, as the
// stacks show.
func (p *Ending) starved(config marks.RunConfig, limit time.Duration) string {
	goroutines := p.goroutinesAtTimeout()
	waits := len(goroutines) > 0 && !slices.ContainsFunc(goroutines, needsCPU)
	enough := limit * time.Duration(max(1, config.Processors))
	if p.initializes() {
		enough = limit / initShare
	}
	if !config.RealTime && (waits || p.Used >= enough) {
		return ""
	}
	return fmt.Sprintf("the computer was too busy: after %v, the run had received only %v of CPU time (its "+
		"limit is %v)",
		p.Real.Round(time.Second), p.Used.Round(time.Millisecond), limit)
}

// needsCPU reports whether a goroutine would continue if its process got more CPU time. That includes waiting for the
// garbage collector, which takes most of the time of a run that is close to its memory limit, and waiting for
// the grader to read the output.
func needsCPU(g stack.Goroutine) bool {
	collecting := []string{"GC assist", "GC worker (active)", "GC mark termination", "garbage collection"}
	isInState := func(state string) bool { return strings.HasPrefix(g.State, state) }
	prints := func(f stack.Frame) bool { return f.Func == "os.(*File).Write" }
	waitsForMachine := slices.ContainsFunc(collecting, isInState) || slices.ContainsFunc(g.Frames, prints)
	return g.ID > 0 && (g.Runs() || waitsForMachine) // goroutine 0 belongs to the runtime
}

// unloaded matches the message of a system that cannot load a program.
var unloaded = regexp.MustCompile("^[^ ]+: (error while loading shared libraries: |[^ ]+: version `[^']+' not found)")

// checkStatement checks a run without other signs of a failure by its exit status and by
// the statement of the process. It returns why the submission is not to blame, or "".
func checkStatement(o *marks.Outcome, test marks.Test, p *Ending, passed bool) (broken string) {
	s := p.Statement
	ended := s.Ended && p.Exit == exitPass
	switch {
	case p.Exit == exitRace:
		return "the exit status indicates a data race, but no race was reported"
	case p.Killed == "" && s.Ended && s.Status != p.Exit:
		o.Fail(marks.Failure{
			Cause: marks.CauseTamper,
			Rule:  "Statement",
			Text: fmt.Sprintf("the tests finished with status %d, but the process exited with status %d",
				s.Status, p.Exit),
		})
	case ended && passed:
	case ended && strings.Contains(p.Stderr, "testing: warning: no tests to run"):
		return "the suite has no test with this name"
	case ended && strings.Contains("\n"+p.Stdout, "\n--- SKIP: "+test.Name):
		return "the test skipped itself"
	case ended && !test.Plain:
		return "the test passed but did not record a result"
	case ended:
	case s.Ended && p.Exit == exitFail:
		o.Fail(marks.Failure{
			Cause:  marks.CauseAssert,
			Rule:   "Assertion",
			Text:   "the test failed",
			Detail: failureLines(p.Stdout),
		})
	case !s.Started && (fault.NeverStarted(p.Stderr) || strings.HasPrefix(p.Stderr, "attest: ")):
		return whyNotStarted(p)
	case s.Started && len(s.Records) == 0 && p.Exit == exitPanic && strings.HasPrefix(p.Stderr, "flag provided but not defined"):
		return "the suite does not accept the simulator's flags; check that it imports simtest"
	case !s.Started && unloaded.MatchString(p.Stderr):
		return "the process did not start because it was built for a newer or different C library than this " +
			"computer's sandbox has (" + strings.TrimSpace(p.Stderr) + "). " + compilerAdvice()
	default:
		return earlyExit(o, p)
	}
	return ""
}

// earlyExit adds the failure of a process that ended before its test. It returns why the
// submission is not to blame, or "".
func earlyExit(o *marks.Outcome, p *Ending) (broken string) {
	if fault.IsFromOutside(p.Signal) { // submissions may not import packages that can send a signal
		return cmp.Or(p.Lacked, fault.Killed("the process", p.Signal).Error())
	}
	if o.Race && !p.Statement.Started && (p.Signal != "" || strings.Contains(p.Stderr, "ThreadSanitizer")) {
		return "programs built with the race detector do not start on this computer: " + cmp.Or(p.Stderr, p.Signal)
	}
	state := "signal: " + p.Signal
	if p.Signal == "" {
		state = fmt.Sprintf("exit status %d", p.Exit)
	}
	e := stack.Explain(state)
	o.Fail(marks.Failure{Cause: marks.CauseExit, Rule: "EarlyExit", Text: e.Text, Why: e.Why})
	return ""
}

// failureLines returns what a failed test without a record printed, without the lines of
// package testing.
func failureLines(stdout string) (lines []string) {
	const most = 20
	for line := range strings.Lines(stdout) {
		line = strings.TrimSpace(line)
		ofTesting := line == "FAIL" || strings.HasPrefix(line, "=== ") || strings.HasPrefix(line, "--- ")
		if line == "" || ofTesting {
			continue
		}
		if len(lines) == most {
			return append(lines, "…")
		}
		lines = append(lines, line)
	}
	return lines
}
