package goversion

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/result"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/testprocess"
)

// The probe is a tiny lab. An overlay puts it into probeLab, a folder that does not exist. Its files are not in
// testdata, because releases and autograders need them.
var (
	//go:embed probe_node.go
	probeNode string
	//go:embed probe_tests.go
	probeTests string
)

const (
	probeLab  = "lab0-probe"
	probeFile = "node.go" // the name of probeNode there
)

// A check is a test of the probe, and what the course must report about it.
type check struct {
	test   string
	race   bool
	claim  string // completes the sentence "it fails the check that …"
	holds  func(*testprocess.Record) bool
	pauses bool
}

var checks = []check{
	{test: "TestCorrect", claim: "a correct program passes", holds: passes},
	{test: "TestPrint", claim: "printed lines are labelled with their node", holds: printsWithNode},
	{test: "TestPause", claim: "a goroutine pauses", holds: passes, pauses: true},
	{test: "TestRandom", claim: "the same seed gives the same math/rand numbers", holds: passes},
	{test: "TestLeak", claim: "a goroutine that never ends is reported", holds: failsAtNode(result.LeakedGoroutines)},
	{test: "TestHandlerPanic", claim: "a panic in a handler is explained", holds: failsAtNode(result.HandlerPanic)},
	{test: "TestGoroutinePanic", claim: "a panic in a goroutine is explained", holds: diesAtNode},
	{test: "TestHeldMutex", claim: "a held mutex is explained", holds: failsAtNode(result.StoppedClock)},
	{test: "TestCorrect", race: true, claim: "a correct program has no data race", holds: passes},
	{test: "TestRace", race: true, claim: "a data race is reported", holds: racesAtNode},
}

// nodeCode finds the lines of the probe's node in stacks.
var nodeCode = testprocess.Code{Own: func(f stack.Frame) bool { return strings.HasSuffix(f.File, probeLab+"/"+probeFile) }}

func passes(r *testprocess.Record) bool { return r.Exit == 0 && len(r.Results) > 0 }

func printsWithNode(r *testprocess.Record) bool { return strings.Contains(r.Output, "node 1: hello") }

func failsAtNode(rule string) func(*testprocess.Record) bool {
	return func(r *testprocess.Record) bool {
		if len(r.Results) == 0 || r.Results[0].Failure == nil {
			return false
		}
		f := r.Results[0].Failure
		return f.Rule == rule && slices.Contains(f.Nodes, 1) && strings.Contains(f.Explain(), probeFile+":")
	}
}

func diesAtNode(r *testprocess.Record) bool {
	death := r.Death(nodeCode)
	return death != nil && death.Rule == stack.Panic && death.At != nil
}

func racesAtNode(r *testprocess.Record) bool {
	races := r.Races(nodeCode)
	return len(races) > 0 && races[0].Yours
}

// checkTime limits the real time of a check. Each needs less than two seconds.
const checkTime = 2 * time.Minute

// probe compiles the probe and runs its checks. It returns why the first of them has failed, or "". An error
// means that it could not decide.
func (g Go) probe(ctx context.Context, race bool) (reason string, err error) {
	dir, err := os.MkdirTemp("", "probe-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	binary, reason, err := g.compile(ctx, dir, race)
	if reason != "" || err != nil {
		return reason, err
	}
	var undecided error
	for _, c := range checks {
		if c.race != race {
			continue
		}
		tests := testprocess.Tests{Tests: []string{c.test}, Limit: checkTime, Race: race, Pauses: c.pauses}
		record, err := binary.Test(ctx, tests)
		switch {
		case err != nil:
			return "", err
		case c.holds(record):
		case lackedResources(record):
			undecided = fmt.Errorf("this computer was too busy to check that %s", c.claim)
		default:
			return "it fails the check that " + c.claim, nil
		}
	}
	return "", undecided
}

// lackedResources reports whether a process had too little time or memory for a result.
func lackedResources(r *testprocess.Record) bool {
	if death := r.Death(nodeCode); death != nil {
		return death.Rule == stack.Timeout || death.Rule == stack.OutOfMemory
	}
	return slices.ContainsFunc(r.Results, func(run result.Result) bool {
		return run.Failure != nil && run.Failure.Rule == result.RealBudget
	})
}

// compile compiles the probe into dir. It returns a reason if that fails because of the version of Go.
func (g Go) compile(ctx context.Context, dir string, race bool) (binary testprocess.Binary, reason string, err error) {
	overlay, err := g.overlay(dir)
	if err != nil {
		return binary, "", err
	}
	path := filepath.Join(dir, "probe.exe")
	args := append([]string{"test", "-c", "-vet=off", "-overlay", overlay, "-o", path}, g.Flags...)
	if race {
		if err := computer.TryRaceDetector(ctx, g.Command); err != nil {
			return binary, "", fmt.Errorf("the race detector is not available: %w", err)
		}
		args = append(args, "-race")
	}
	out, err := g.Command(ctx, append(args, "./"+probeLab)...).CombinedOutput()
	switch fault := computer.Fault(string(out)); {
	case err == nil:
		return testprocess.Binary{Path: path, Racy: path, Dir: dir}, "", nil
	case fault != "":
		return binary, "", errors.New(fault)
	case ctx.Err() != nil || len(out) == 0:
		return binary, "", err
	}
	return binary, "a correct program does not compile:\n" + strings.TrimSpace(string(out)), nil
}

// overlay writes the files of the probe into dir, and returns the path of their overlay. The node is changed like a
// student's file.
func (g Go) overlay(dir string) (string, error) {
	const ignore = "//go:build ignore"
	node := source.WithPrints([]byte(strings.TrimPrefix(probeNode, ignore)))
	files := source.WithSeededChoices(map[string][]byte{probeFile: node})
	files["node_test.go"] = []byte(strings.TrimPrefix(probeTests, ignore))
	replace := make(map[string]string)
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, text, 0o666); err != nil {
			return "", err
		}
		replace[filepath.Join(g.Root, probeLab, name)] = path
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, source.WriteOverlay(replace, overlay)
}
