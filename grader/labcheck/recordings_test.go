package labcheck

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/site"
	"distlabs/grader/marks"
	"distlabs/grader/trial/trialtest"
	"distlabs/labrpc/cmd/support/testrun"
	labcourse "distlabs/labrpc/course"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A recording describes the run of the reference that students can watch for a part.
type recording struct {
	test string // a public test without subtests

	// The first and the last event that are shown, if the others would only distract. Zero means no limit.
	first, last int64

	// secret lists the beginnings of the methods whose contents students design. Their messages keep only their labels.
	secret []string
}

// Part 2D has no recording, because students design all of its messages.
var recordings = []recording{
	{test: "TestClientLearnsTheTime1A"},
	{test: "TestSlowLinkToOneMachine1B"},
	{test: "TestTotalOrder1C"},
	{test: "TestRandomHistoriesMatchHappensBefore1D", last: 60},
	{test: "TestSecondClientWaits2A"},
	{test: "TestFourHoldsAnElection2B"},
	{test: "TestOnceAroundTheRing2C"},
	{test: "TestGnutellaTriangle3A"},
	{test: "TestThreeDownloadFromASeed3B"},
	{test: "TestSixJoins3C"},
	{test: "TestSuccessorDies3D", first: 500, last: 1000},
	{test: "TestMachineInChargeDies3E"},
	{test: "TestValueIsStoredAtTheClosest3K"},
	{test: "TestReElection4A", last: 150},
	{test: "TestDeposedLeaderForgets4B"},
	{test: "TestRestarts4C"},
	{test: "TestFollowerTakesOverASnapshot4D"},
	{test: "TestServersAreAdded4E"},
	{test: "TestTwoProposersAtOnce4P"},
	{test: "TestLeaderCrashes5A", first: 400, last: 850, secret: []string{"Raft."}},
	{test: "TestLaggardGetsASnapshot5B", first: 1400, last: 1700, secret: []string{"Raft."}},
	{test: "TestCutOffLeaderReadsNothing5C", last: 850, secret: []string{"Raft."}},
	{test: "TestMachineIsReplaced5D", first: 1230, last: 1450, secret: []string{"Raft."}},
	{test: "TestShardChangesItsGroup5E", secret: []string{"Raft.", "KV."}},
}

// The recorded runs have the messages that the references send today. The flag -update records them again.
func TestCostlyRecordings(t *testing.T) {
	if !*update {
		trialtest.Costly(t)
	}
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		var binary string
		for _, r := range recordings {
			part := labcourse.PartOf(lab.Dir, r.test)
			if !slices.ContainsFunc(lab.Parts, func(p marks.Part) bool { return p.Name == part }) {
				continue
			}
			if binary == "" {
				reference, err := course.Reference(lab)
				require.NoError(t, err)
				binary = binaryOf(t, course, lab, reference)
			}
			t.Run(part, func(t *testing.T) {
				run := r.record(t, testrun.Binary{Path: binary, Dir: course.Path(lab.Dir)})
				file := course.Path(site.Recordings + "/" + part + ".jsonl")
				if *update {
					var text bytes.Buffer
					require.NoError(t, trace.Write(&text, run.Header, run.Events))
					require.NoError(t, os.WriteFile(file, text.Bytes(), 0o644))
				}
				require.Equal(t, methodsOf(run), methodsOf(readTrace(t, file)),
					"%s is out of date: go test ./grader/labcheck -run TestCostlyRecordings -update", file)
			})
		}
	}
}

// record runs the test, and returns what students may see of its last run.
func (r recording) record(t *testing.T, binary testrun.Binary) trace.Trace {
	dir := t.TempDir()
	tests := testrun.Tests{Tests: []string{r.test}, Limit: time.Minute, Files: dir, Live: true}
	result, err := binary.Test(t.Context(), tests)
	require.NoError(t, err)
	require.Zero(t, result.Exit, result.Printed())
	run := readTrace(t, filepath.Join(dir, testrun.TraceFile))
	header := trace.Header{Lab: run.Header.Lab, Test: r.test, Nodes: run.Header.Nodes}
	return trace.Trace{Header: header, Events: r.shown(run.Events, readStates(t, dir))}
}

// shown returns the events of the recording with new numbers, followed by the observed states.
func (r recording) shown(events, states []trace.Event) (shown []trace.Event) {
	add := func(e trace.Event) {
		e.ID = int64(len(shown)) + 1
		shown = append(shown, e)
	}
	// Both map the old number of an event to a new one.
	cause := make(map[int64]int64)  // the event itself, or its cause if it is left out
	latest := make(map[int64]int64) // the event itself, or the one before it
	for _, e := range events {
		if r.last > 0 && e.ID > r.last {
			break
		}
		isPrinted := e.Kind == trace.LogLine && e.Key == "" // the lines of the test have a key
		wasSentBefore := e.Call != 0 && e.Kind != trace.Send && e.Cause < r.first
		e.Cause = cause[e.Cause]
		cause[e.ID] = e.Cause
		if e.ID >= r.first && !isPrinted && !wasSentBefore {
			add(r.withoutSecrets(e))
			cause[e.ID] = int64(len(shown))
		}
		latest[e.ID] = int64(len(shown))
	}
	for i, state := range states {
		replaces := func(next trace.Event) bool {
			return next.Cause < r.first && next.Node == state.Node && next.Key == state.Key
		}
		after, isInTime := latest[state.Cause]
		if isInTime && !slices.ContainsFunc(states[i+1:], replaces) {
			state.Cause = after
			state.Text = site.Observed
			add(state)
		}
	}
	return shown
}

// withoutSecrets removes the contents that show how the reference is designed: what it saves, and secret messages.
func (r recording) withoutSecrets(e trace.Event) trace.Event {
	isSecret := slices.ContainsFunc(r.secret, func(prefix string) bool { return strings.HasPrefix(e.Method, prefix) })
	if e.Kind == trace.Save {
		e.Label = ""
	}
	if e.Kind == trace.Save || isSecret {
		e.Payload = nil
	}
	return e
}

func readTrace(t *testing.T, file string) trace.Trace {
	run, err := trace.Read(strings.NewReader(trialtest.ReadText(t, file)))
	require.NoError(t, err)
	return run
}

// readStates returns the states that the last run below a folder has written.
func readStates(t *testing.T, dir string) (states []trace.Event) {
	var files []string
	require.NoError(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Base(path) == simtest.StatesFile {
			files = append(files, path)
		}
		return err
	}))
	require.Len(t, files, 1, "choose a test without subtests")
	require.NoError(t, json.Unmarshal([]byte(trialtest.ReadText(t, files[0])), &states))
	return states
}

// methodsOf returns the methods that are called in a run, sorted.
func methodsOf(run trace.Trace) (methods []string) {
	for _, e := range run.Events {
		if e.Kind == trace.Send {
			methods = append(methods, e.Method)
		}
	}
	slices.Sort(methods)
	return slices.Compact(methods)
}
