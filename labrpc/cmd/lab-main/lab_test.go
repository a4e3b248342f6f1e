package main

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

var update = flag.Bool("update", false, "write the output of the commands to testdata/golden")

// world copies a lab that uses labrpc into a temporary folder. It is a module of its own, which
// uses the packages of this one where they are. So the go command need not compile them again.
func world(t *testing.T) string {
	root, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, os.CopyFS(root, os.DirFS(filepath.Join("testdata", "world"))))
	writeModule(t, root)
	return root
}

// writeModule makes a folder a module that uses the packages of this one.
func writeModule(t *testing.T, root string) {
	main, err := filepath.Abs(filepath.Join("..", "..", ".."))
	require.NoError(t, err)
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(main, name))
		require.NoError(t, err)
		if name == "go.mod" {
			text = bytes.Replace(text, []byte("module distlabs\n"), fmt.Appendf(nil, "module distlabs/world\n\nrequire distlabs v0.0.0\n\nreplace distlabs => %q\n", main), 1)
		}
		require.NoError(t, os.WriteFile(filepath.Join(root, name), text, 0o666))
	}
}

// testCourse copies the course of testdata into a temporary folder. Each lab also has files that go does not compile.
func testCourse(t *testing.T) string {
	root, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, os.CopyFS(root, os.DirFS(filepath.Join("testdata", "course"))))
	labs, err := course.Labs(root)
	require.NoError(t, err)
	for _, lab := range labs {
		dir := filepath.Join(root, lab)
		require.NoError(t, os.Symlink("ada@host.4711:1700000000", filepath.Join(dir, ".#open.go")), "as Emacs does")
		require.NoError(t, os.WriteFile(filepath.Join(dir, "_lamport_old.go"), []byte("package main\n\nimport _ \"net\"\n"), 0o666))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "scratch.go"), []byte("//go:build ignore\n\npackage main\n\nimport _ \"net\"\n"), 0o666))
	}
	return root
}

var (
	seconds = regexp.MustCompile(` *\d+\.\d\ds`)
	left    = regexp.MustCompile(`, (\d+[hms])+ left`)
	already = regexp.MustCompile(`goroutine \d+`)
	// compiled is what a command prints if Go has not compiled the course yet.
	compiled = regexp.MustCompile(`Go compiles the course for .*\n(.*\d+ of \d+ packages\n)*`)
)

// runLab runs a command. It returns the exit status and the output, with all times
// replaced by 0.00s, and without estimates and what depends on earlier commands.
func runLab(ctx context.Context, root, line string) (status int, printed string) {
	var out bytes.Buffer
	status = run(ctx, session{dir: root, out: &out, err: &out}, strings.Fields(line))
	printed = strings.ReplaceAll(out.String(), root, "COURSE")
	printed = seconds.ReplaceAllString(printed, " 0.00s")
	printed = left.ReplaceAllString(printed, "")
	printed = compiled.ReplaceAllString(printed, "")
	return status, already.ReplaceAllString(printed, "goroutine 1")
}

// Each golden file contains command lines, their output, and the exit status if it is
// not 0.
func TestTranscripts(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the files contain paths of other systems")
	}
	for name, lines := range map[string][]string{
		"words": {"", "help", "dance", "test", "test lab9", "test lab", "test lab1 lab2", "test lab1-fake -part 9Z",
			"test lab1 -run Nothing", "test lab1 -run (", "test lab1 -seed minus", "test lab3-quiet", "replay lab1 TestNo1A",
			"replay lab1 TestPasses", "replay lab1", "explore -h", "debug", "debug lab1", "why lab4-own", "stress lab1 -runs 0", "show -h", "show lab1", "show lab1 TestPasses1A", "show lab1-fake/fake.go",
			"lint lab1-fake", "lint lab2/", "test lab1 -package nowhere"},
		"outcomes": {"test lab1-fake -part 1a", "test -part 1B lab1-fake/ -race", "test lab1-fake -part 1C -limit 2s -jobs 1",
			"test lab1 -run (Passes|Sometimes)1[AD] -seed 3", "test lab1 -run Subtests1F", "test lab1 -part 1G -race=false", "test lab1 -run Asserts -v -race=false", "test lab1 -part 1H -race=false -jobs 1",
			"test lab4-own", "test lab4-own -part 4b,4A -race=false", "test lab4-own -part 4A,4Z", "test lab4-own -run Races", "test lab4-own -debug", "test lab4-own -debug -run TestEasy4A -seed 5"},
		"broken": {"test lab2-broken", "test lab2-broken -overlay overlay.json", "lint lab2-broken -overlay overlay.json",
			"test lab2-broken -overlay worse.json", "test lab5-apart", "lint lab5-apart", "test lab1 -package lab3-quiet"},
		"stress": {"stress lab1 -part 1D -runs 20 -jobs 1", "stress lab1 -run Stalls|Sometimes -runs 6 -seed 11 -jobs 1", "stress lab1 -run Passes -runs 3"},
		"replay": {"replay lab1 TestSometimes1D -seed 10 -times 4",
			"show lab1 TestSometimes1D", "show lab1 TestSometimes1D -html", "replay lab1 TestSometimes1D -seed 11 -times 3",
			"replay lab1-fake TestDiverges1E -times 3 -jobs 1", "replay lab1 TestPanics1B -times 2",
			"show lab1 -node beta", "show -node gamma lab1", "show out/replay"},
	} {
		t.Run(name, func(t *testing.T) {
			if testing.Short() && name != "words" {
				t.Skip("compiles programs")
			}
			t.Parallel()
			root := testCourse(t)
			overlay(t, root, "overlay.json", "mended.go.txt")
			overlay(t, root, "worse.json", "worse.go.txt")
			var transcript strings.Builder
			for _, line := range lines {
				status, printed := runLab(t.Context(), root, line)
				transcript.WriteString("$ lab " + line + "\n" + printed)
				if status != 0 {
					transcript.WriteString("exit status " + string(rune('0'+status)) + "\n")
				}
				transcript.WriteString("\n")
			}
			golden := filepath.Join("testdata", "golden", name+".txt")
			if *update {
				require.NoError(t, os.MkdirAll(filepath.Dir(golden), 0o777))
				require.NoError(t, os.WriteFile(golden, []byte(transcript.String()), 0o666))
			}
			want, err := os.ReadFile(golden)
			require.NoError(t, err)
			require.Empty(t, cmp.Diff(string(want), transcript.String()), "(-golden +now); -update rewrites it")
		})
	}
}

// The commands work with the real packages simtest and labrpc.
func TestRealWorld(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles the harness")
	}
	t.Parallel()
	root := world(t)
	for _, c := range []struct {
		line   string
		status int
		output []string // regular expressions
	}{
		{"test lab1 -part 1A -race=false", statusFailed, []string{
			`PASS  TestEchoes1A .* \(10\.\d*s virtual\)`, `FAIL  TestBreaksARule1A `, `      TotalOrder violated at 1\.\d*s: a word came twice\n`,
			`reproduce:  go run ./labrpc/cmd/lab replay lab1-real TestBreaksARule1A -seed \d+\n`,
			`trace:      out/test/lab1-real/TestBreaksARule1A/trace.html\n      diagram:    out/test/lab1-real/TestBreaksARule1A/words.html\n`, `real 1A: 1 of 2 tests passed\n`}},
		{"show lab1", statusOK, []string{`lab1-real TestBreaksARule1A, seed \d+`, `violation .*a word came twice`}},
		{"test lab1 -run Handler|Goroutine|Stalls|Process -race=false", statusFailed, []string{
			`Exit: the process ended with status 1 before the test was over\. The last line that it printed: \S*s .*the node has no word\n      .*log\.Fatal`,
			`HandlerPanic at .*Node\.Count`, `real\.go:34`, `StoppedClock at .*real\.go:51`,
			`Panic: assignment to entry in nil map\n      at lab1-real/real\.go:60, in \(\*Node\)\.CountLater\.func1\n`,
			`replay lab1-real TestPanicsInGoroutine1B -seed \d+\n      trace:      out/test/lab1-real/TestPanicsInGoroutine1B/trace\.html\n`}},
		{"show lab1 TestPanicsInGoroutine1B", statusOK, []string{`Node\.Echo request 1`}},
		{"test lab1 -part 1D -race=false", statusFailed, []string{
			`A short run that violates the same rule:\n *1 .*open\n *2 .*write\n`, `short run:  out/test/lab1-real/TestBreaksARuleOrPanics1D/short\.html\n`}},
		{"replay lab1 TestBreaksARule1A -times 3", statusFailed, []string{`3 of 3 .*\nseed \d+: TotalOrder in 3 of 3 runs\n$`}},
		{"replay lab1 TestPanicsInGoroutine1B -times 2 -seed 5", statusFailed, []string{`2 of 2 .*\nseed 5: Panic in 2 of 2 runs\n$`}},
		{"stress lab1 -run Echoes -runs 5 -seed 100", statusOK, []string{`TestEchoes1A: 0 of 5 runs failed\n`}},
	} {
		status, printed := runLab(t.Context(), root, c.line)
		require.Equal(t, c.status, status, "%s\n%s", c.line, printed)
		for _, re := range c.output {
			require.Regexp(t, re, printed, c.line)
		}
	}
	t.Run("race", func(t *testing.T) { testRace(t, root) })
}

// The lines of a data race are those in the student's files.
func testRace(t *testing.T, root string) {
	status, printed := runLab(t.Context(), root, "test lab1 -run Races1B")
	if strings.Contains(printed, "without the race detector") {
		t.Skip("the race detector needs a C compiler")
	}
	require.Equal(t, statusFailed, status)
	require.Regexp(t, `DataRace: .*\n          lab1-real/real.go:65 writes it in \(\*Node\)\.Remember, in both goroutines\n`, printed)
	require.Regexp(t, `reproduce:  .* -race\n`, printed)
}

// A program may end before package testing begins.
func TestEndsBeforeTheTests(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles programs")
	}
	t.Parallel()
	root := testCourse(t)
	require.NoError(t, os.WriteFile(filepath.Join(root, "lab1-fake", "start.go"), []byte("package fake\n\nfunc init() { panic(\"boom\") }\n"), 0o666))
	status, printed := runLab(t.Context(), root, "replay lab1 TestPasses1A")
	require.Equal(t, statusBroken, status)
	require.Regexp(t, `ended before the first test, in an init function or .*: exit status 2\npanic: boom\n[^$]*lab1-fake/start\.go:3`, printed)
}

// Without its arguments, each command shows how it is used.
func TestUsageOfCommands(t *testing.T) {
	for _, c := range commands() {
		if c.name == "kv" { // it needs no arguments
			continue
		}
		status, printed := runLab(t.Context(), t.TempDir(), c.name)
		require.Equal(t, statusBroken, status)
		require.Contains(t, printed, "; usage: lab "+c.name+" ")
	}
}

// A cancelled stress run prints the results so far.
func TestInterruptedStressSaysWhatIsKnown(t *testing.T) {
	if testing.Short() {
		t.Skip("runs many processes")
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := &cancelling{cancel: cancel}
	status := run(ctx, session{dir: testCourse(t), out: out, err: out}, []string{"stress", "lab1", "-part", "1D", "-runs", "400", "-jobs", "1"})
	require.Equal(t, statusFailed, status)
	require.Contains(t, out.String(), "interrupted")
	require.Regexp(t, `TestSometimes1D: \d+ of \d\d+ runs failed\n    TotalOrder, `, out.String())
}

// cancelling cancels a context when the first tenth of the runs is printed.
type cancelling struct {
	bytes.Buffer
	cancel func()
}

func (c *cancelling) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte("of 400 runs")) {
		c.cancel()
	}
	return c.Buffer.Write(p)
}

// overlay writes an overlay that replaces broken.go by another file.
func overlay(t *testing.T, root, name, file string) {
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{
		filepath.Join(root, "lab2-broken", "broken.go"): filepath.Join(root, "lab2-broken", file),
	}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(root, name), text, 0o666))
}
