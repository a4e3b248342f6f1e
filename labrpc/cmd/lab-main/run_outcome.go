package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/files"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testrun"
)

// An outcome is the result of one run of one test.
type outcome struct {
	job job
	testrun.Record

	seed    *uint64          // the seed from the trace, if the run ended without a result; may be nil
	results []*result.Result // one, or one for each subtest
	best    *result.Result   // the shortest that failed, else the first; nil if none

	diedInRun bool // the process ended in the middle of a simulated run

	// These fields are set by decide. Invariant: skipped implies passed, and excused implies !passed.
	passed  bool
	skipped bool     // also passed; the test, or each of its subtests, was skipped
	traffic string   // what a run did most before it timed out; see [trace.Trace.Traffic]
	excused bool     // the test passed before, and failed under the race detector without a race; this doesn't count
	late    bool     // the test is excused, and was only too slow for the race detector
	race    bool     // there was a data race, perhaps besides another failure
	lookup  bool     // the line of one access in that race is unknown
	printed []string // the reasons that a skipped test has printed

	message             // of the failure
	isRecorded bool     // message describes the failure in best
	remarks    []string // how often the failure has happened in repetitions
}

// decide determines whether the test passed. It prefers the result that the run has recorded, then the runtime's
// output, then the test's output.
func (o *outcome) decide() {
	l := o.job.lab
	races := l.racesIn(&o.Record)
	o.race = len(races) > 0
	o.lookup = o.race && races[0].Lookup != nil
	failure := (*result.Failure)(nil)
	if o.best != nil {
		failure = o.best.Failure
	}
	dead := o.Death(l.code())
	timedOut := dead != nil && dead.Rule == stack.Timeout
	outOfTime := failure != nil && (failure.Cause == result.Undecided || failure.Rule == result.RealBudget)
	late := timedOut || outOfTime
	if late {
		o.traffic = o.readTraffic()
	}
	switch {
	case o.Exit == 0 && !o.Slow && (failure == nil || o.best.Passed):
		o.passed = true
		if o.skipped = skipped(o.Output); o.skipped {
			o.printed = slices.Compact(failureLines(o.Output))
		}
		return
	case o.job.passedBefore && o.race:
		o.message = l.raceMessage(races)
	case failure != nil && !o.best.Passed && !vague(failure, o.race):
		o.message = recordedMessage(failure)
		o.isRecorded = true
		if failure.Cause == result.Asserted {
			o.details = append(o.details, printedBefore(failure, o.Output)...)
		}
	case dead != nil:
		dead.Traffic = o.traffic
		o.message = l.deathMessage(dead)
	case o.race:
		o.message = l.raceMessage(races)
	default:
		o.message = assertionMessage(failureLines(o.Output))
	}
	o.excused = o.job.passedBefore && !o.race
	o.late = o.excused && late
	if o.race && races[0].Yours && o.rule != result.DataRace {
		race := l.raceMessage(races)
		o.details = append(o.details, "There is also a "+race.headline)
		for _, line := range race.details {
			o.details = append(o.details, "    "+line)
		}
	}
	o.shortenPaths(l.root)
}

// readTraffic describes what the run did most, or returns "" if there is no trace.
func (o *outcome) readTraffic() string {
	path := filepath.Join(o.job.dir, testrun.TraceFile)
	if !files.Exists(path) {
		path = filepath.Join(o.job.dir, result.TraceFile)
	}
	events, _ := readEnd(path, maxDrawnBytes) // the test may have no network
	return events.Traffic()
}

// printedBefore returns the lines that a test has printed before package simtest has printed its failure.
func printedBefore(f *result.Failure, log string) (lines []string) {
	for _, line := range failureLines(log) {
		if strings.TrimSpace(line) == f.Headline() {
			break
		}
		if line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// vague reports whether the run has recorded a failure without the reason. The output of
// the race detector or of the test contains it.
func vague(f *result.Failure, race bool) bool {
	return f.Rule == result.DataRace || f.Rule == result.Assertion && race
}

// stuck reports whether the run hung, which takes long.
func (o *outcome) stuck() bool {
	if o.passed {
		return false
	}
	return o.rule == stack.Timeout || o.failure().Cause == result.Stalled || o.failure().Rule == result.RealBudget
}

// spins reports whether a goroutine has run without end. It takes many seconds to be certain of this.
func (o *outcome) spins() bool { return o.rule == result.BusyLoop || o.rule == result.TinySleeps }

// replayCommand returns the command that reproduces the failure.
func (o *outcome) replayCommand() string { return o.command("replay") }

// command returns a command with the arguments and flags that select this run.
func (o *outcome) command(name string) string {
	cmd := strings.Join([]string{o.job.lab.self, name, o.job.lab.name, o.job.test}, " ")
	switch {
	case o.job.seed != nil:
		cmd += fmt.Sprintf(" -seed %d", *o.job.seed)
	case o.best != nil:
		cmd += fmt.Sprintf(" -seed %d", o.best.Seed)
	case o.seed != nil:
		cmd += fmt.Sprintf(" -seed %d", *o.seed)
	}
	if o.job.realtime {
		cmd += " -realtime"
	}
	if o.job.pauses {
		cmd += " -pauses"
	}
	if o.race || o.job.bin.race {
		cmd += " -race"
	}
	return cmd + o.job.lab.flagsFor(o.job.bin)
}

var verdictLine = regexp.MustCompile(`(?m)^( *)--- (PASS|SKIP): `)

// skipped reports whether a test that did not fail was skipped, or all of its subtests
// were.
func skipped(log string) bool {
	all := verdictLine.FindAllStringSubmatch(log, -1)
	runs := slices.ContainsFunc(all, func(m []string) bool { return m[2] == "PASS" && (m[1] != "" || len(all) == 1) })
	return len(all) > 0 && !runs
}

var place = regexp.MustCompile(`^[\w.-]+\.go:\d+: ?`)

// printedApart matches the lines of package simtest that this program prints in its own way.
var printedApart = regexp.MustCompile(`^ *(reproduce:  |trace:      |see:        )|^[\w.-]+\.go:\d+: note: `)

// failureLines returns the lines that a failed test has printed.
func failureLines(log string) (lines []string) {
	for line := range strings.Lines(log) {
		line = strings.TrimRight(line, "\r\n")
		if testrun.IsTesting(line) || !strings.HasPrefix(line, "    ") {
			continue
		}
		line = strings.TrimPrefix(line, "    ")
		if strings.TrimSpace(line) == "" || printedApart.MatchString(line) {
			continue
		}
		lines = append(lines, place.ReplaceAllString(line, ""))
		if len(lines) == 40 {
			return append(lines, "…")
		}
	}
	return lines
}
