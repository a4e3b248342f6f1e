// Package sim replaces simtest in the grader's own tests. It runs a test in real time,
// and reports the same results in the same way.
package sim

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"
)

var (
	given    = flag.String("sim.seed", cmp.Or(os.Getenv("DISTLABS_GRADED_SEEDS"), "1"), "the seed of the run, or of each in a row, as TestX=7,9,TestY=12")
	_        = flag.Bool("sim.realtime", false, "unused")
	_        = flag.String("sim.budget", "", "unused")
	_        = flag.String("sim.row", "", "unused")
	shrink   = flag.Int("sim.shrink", 0, "after a failure, add a short run")
	runs     = make(map[string]int) // of each test, in this process
	patience = 400 * time.Millisecond
)

// The grader's key is read when the process starts, as in package attest.
var key = func() []byte {
	if os.Getenv("SIM_ATTEST") != "on" {
		return nil
	}
	key, err := io.ReadAll(os.NewFile(4, "key"))
	if err != nil {
		panic(err)
	}
	return key
}()

var (
	statement = os.NewFile(3, "statement")
	messages  uint64
	started   = report('s', nil)
)

// report sends a message to the grader, if one started the process.
func report(kind byte, body []byte) error {
	if key == nil {
		return nil
	}
	message := append(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body))), body...)
	code := hmac.New(sha256.New, key)
	code.Write(binary.BigEndian.AppendUint64(nil, messages))
	code.Write(message)
	messages++
	_, err := statement.Write(code.Sum(message))
	return err
}

// Main is the TestMain of a suite.
func Main(m *testing.M) { report('e', []byte{byte(m.Run())}) }

// A World is the argument of a test's body.
type World struct {
	failure *Failure
	files   map[string]string
}

// A Failure is the first thing that went wrong.
type Failure struct {
	Cause  string   `json:"cause"`
	Rule   string   `json:"rule"`
	Text   string   `json:"text"`
	Why    string   `json:"why,omitempty"`
	At     int64    `json:"at_ns"`
	Nodes  []int    `json:"nodes,omitempty"`
	Detail []string `json:"detail,omitempty"`
	Again  string   `json:"again"`
	Trace  string   `json:"trace,omitempty"`
	Files  []string `json:"files,omitempty"`
	Short  []string `json:"short,omitempty"`
}

// A Note is what a student should know and loses nothing by.
type Note struct {
	Rule string `json:"rule"`
	Text string `json:"text"`
}

// Failf records a broken rule and ends the body.
func (w *World) Failf(rule, format string, args ...any) {
	w.failure = &Failure{Cause: "violation", Rule: rule, Text: fmt.Sprintf(format, args...),
		Why: "What is added must be seen. (handout \"Counting\")", At: 1_284_000_000, Nodes: []int{0, 2}}
	runtime.Goexit()
}

// Undecided says that it cannot be told whether a rule broke, and ends the body.
func (w *World) Undecided(rule, format string, args ...any) {
	w.failure = &Failure{Cause: "undecided", Rule: rule, Text: fmt.Sprintf(format, args...)}
	runtime.Goexit()
}

// Artifact leaves a file beside the trace, if the run fails.
func (w *World) Artifact(name, text string) { w.files[name] = text }

// Run runs body, and fails t as simtest would.
func Run(t *testing.T, body func(w *World)) {
	seed, raced := seedOf(t), races()
	w := &World{files: make(map[string]string)}
	start, before := time.Now(), runtime.NumGoroutine()
	done := make(chan struct{})
	go func() {
		ended := false
		defer func() {
			if ended || w.failure != nil { // after a panic, the process ends, and nothing may pass before that
				close(done)
			}
		}()
		body(w)
		ended = true
	}()
	select {
	case <-done:
	case <-time.After(patience):
		w.failure = &Failure{Cause: "stalled", Rule: "StoppedClock",
			Text: "virtual time stopped at 0.310s: a goroutine waits for a mutex at counter.go:22"}
	}
	if w.failure == nil && races() > raced {
		w.failure = &Failure{Cause: "race", Rule: "DataRace", Text: "see the race detector's report"}
	}
	var notes []Note
	// The body's own goroutine may still be on its way out.
	if left := runtime.NumGoroutine() - before; w.failure == nil && left > 1 {
		const text = "goroutines of counter.go:22 were left when the test ended"
		if left > 100 {
			w.failure = &Failure{Cause: "leak", Rule: "LeakedGoroutines", Text: text}
		} else {
			notes = append(notes, Note{"LeakedGoroutines", text})
		}
	}
	dir := t.ArtifactDir()
	if w.failure != nil {
		w.failure.Again = fmt.Sprintf("go run ./labrpc/cmd/lab replay lab0-toy %s -seed %d", t.Name(), seed)
		w.failure.Trace = "trace.jsonl" // as simtest: the page lies beside it
		save(t, filepath.Join(dir, "trace.html"), []byte("<!doctype html><title>trace</title>"))
		for name, text := range w.files {
			save(t, filepath.Join(dir, name), []byte(text))
			w.failure.Files = append(w.failure.Files, name)
		}
	}
	result := map[string]any{
		"schema": 1, "lab": "lab0-toy", "test": t.Name(), "seed": fmt.Sprint(seed),
		"processors": runtime.GOMAXPROCS(0), "passed": w.failure == nil, "failure": w.failure, "notes": notes,
		"virtual_ns": 2_000_000_000, "real_ns": time.Since(start), "events": 12, "hash": "00ff",
	}
	record, err := json.Marshal(map[string]any{"dir": dir, "result": result})
	if err != nil {
		t.Fatal(err)
	}
	report('r', record)
	if w.failure != nil {
		if *shrink > 0 {
			w.failure.shorten(t, dir)
			if record, err = json.Marshal(result); err != nil {
				t.Fatal(err)
			}
			save(t, filepath.Join(dir, "run.json"), record)
		}
		t.Errorf("%s: %s", w.failure.Rule, w.failure.Text)
	}
}

// shorten adds a short run. Failures of the rule NothingLost cannot be repeated reliably.
func (f *Failure) shorten(t *testing.T, dir string) {
	if f.Rule == "NothingLost" {
		f.Short = []string{"The same messages do not always lead to this failure: it fails in 8 of 100 repetitions."}
		return
	}
	f.Short = []string{"A short run that violates the same rule:", " 1     2 ms  node 0: add 2", "       2 ms  " + f.Rule + " violated: " + f.Text}
	f.Files = append(f.Files, "short.html")
	save(t, filepath.Join(dir, "short.html"), []byte("<!doctype html><title>short</title>"))
}

// seedOf returns the seed of a run: in a row the next one of its test.
func seedOf(t *testing.T) uint64 {
	place, mine := 0, true
	for s := range strings.SplitSeq(*given, ",") {
		if name, first, named := strings.Cut(s, "="); named {
			mine, s = name == t.Name(), first
		}
		n, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		if mine && place == runs[t.Name()] {
			runs[t.Name()]++
			return n
		}
		if mine {
			place++
		}
	}
	t.Skip("no seed is left")
	return 0
}

// Panic panics in a goroutine of the harness.
func Panic() {
	go panic("the harness is broken")
	time.Sleep(time.Second)
}

func save(t *testing.T, path string, data []byte) {
	if err := os.WriteFile(path, data, 0o644); err != nil {
		t.Fatal(err)
	}
}
