package runner

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/machine"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/attest"
	"distlabs/labrpc/result"
)

// suiteOf builds the hidden suite of the first lab with the reference, in which one file can be
// replaced.
func suiteOf(t *testing.T, course *Course, file, text string) *Suite {
	t.Helper()
	lab := &course.Labs[0]
	files, err := course.Reference(lab)
	require.NoError(t, err)
	if file != "" {
		files[file] = []byte(text)
	}
	suite, err := course.Build(lab, &intake.Submission{Student: "someone", Files: files}, lab.Hidden(), t.TempDir())
	require.NoError(t, err)
	return suite
}

// remembers greets well once in a process.
const remembers = `package toy

var greeted bool

func Greet(name string) string {
	if greeted {
		return "you again"
	}
	greeted = true
	return Greeting + name
}
`

// racesLater has a data race, but not in the first run of a process.
const racesLater = `package toy

var greetings int
var last string

func Greet(name string) string {
	if greetings++; greetings > 1 {
		done := make(chan bool)
		go func() { last = name; done <- true }()
		last = name
		<-done
	}
	return Greeting + name
}
`

// runsOf returns runs of tests with different seeds.
func runsOf(like marks.RunConfig, tests ...string) (row []marks.Run) {
	for i, test := range tests {
		like.Seed = uint64(100 - i)
		row = append(row, marks.Run{Test: marks.Test{Name: test}, RunConfig: like})
	}
	return row
}

// inWords returns the tests of the runs that were made. Those that failed have a mark.
func inWords(made []*marks.Outcome) string {
	var words []string
	for _, o := range made {
		if o == nil {
			continue
		}
		name := strings.TrimRight(strings.TrimPrefix(o.Test, "Test"), "0AB")
		if o.Verdict != marks.Pass {
			name += "!"
		}
		words = append(words, name)
	}
	return strings.Join(words, " ")
}

// Runs in one process have the same outcomes as alone. Values that earlier runs left do not make
// them fail. A data race counts.
func TestRunsInOneProcess(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles many programs for the race detector")
	}
	const panics = "package toy\n\nfunc Greet(name string) string { panic(name) }\n"
	for _, tc := range []struct {
		name, file, text string
		race             bool
		want             string // the tests that are made at first
	}{
		{"the reference", "", "", false, "CountsUp Greets CountsUp Greets Greets"},
		{"one that remembers the last run", "greet.go", remembers, false, "CountsUp Greets CountsUp Greets"},
		{"one that panics", "greet.go", panics, false, "CountsUp"},
		{"a race", "greet.go", racesLater, true, "CountsUp Greets CountsUp Greets!"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			course := toyCourse(t)
			bin, err := suiteOf(t, course, tc.file, tc.text).Binary(t.Context(), tc.race)
			require.NoError(t, err)
			row := runsOf(marks.RunConfig{Race: tc.race, Processors: 2},
				"TestCountsUp0A", "TestGreets0B", "TestCountsUp0A", "TestGreets0B", "TestGreets0B")
			made, _, err := course.RunSome(t.Context(), bin, row)
			require.NoError(t, err)
			require.Equal(t, tc.want, inWords(made))
			for i, o := range made {
				if o != nil {
					require.Equal(t, row[i].RunConfig, o.RunConfig)
				}
			}
		})
	}
}

// If a test has lost its points, another run counts if it fails in the same way. Otherwise it is
// made again alone.
func TestRunsOfLostTests(t *testing.T) {
	course := toyCourse(t)
	const wrong = "package toy\n\nfunc Greet(name string) string { return name }\n"
	bin, err := suiteOf(t, course, "greet.go", wrong).Binary(t.Context(), false)
	require.NoError(t, err)
	for rule, want := range map[string]string{
		"Greets":  "Greets! CountsUp Greets! CountsUp",
		"Another": "Greets! CountsUp CountsUp",
	} {
		row := runsOf(marks.RunConfig{Processors: 1}, "TestGreets0B", "TestCountsUp0A", "TestGreets0B", "TestCountsUp0A")
		for i := range row {
			row[i].Lost = []marks.Failure{{Cause: marks.CauseViolation, Rule: rule}}
		}
		made, _, err := course.RunSome(t.Context(), bin, row)
		require.NoError(t, err)
		require.Equal(t, want, inWords(made))
		require.Equal(t, rule == "Another", keptFiles(made[0]))
	}
}

// After a data race, the runs under the race detector share a process. A panic in it is the failure of
// the last run, which is made again alone.
func TestRunsAfterADataRace(t *testing.T) {
	course := toyCourse(t)
	row := runsOf(marks.RunConfig{Race: true, Processors: 2},
		"TestCountsUp0A", "TestGreets0B", "TestCountsUp0A", "TestGreets0B")
	race := marks.Failure{Cause: marks.CauseRace, Rule: result.DataRace}
	var records []*result.Result
	for i := range row {
		row[i].Lost = []marks.Failure{race}
		records = append(records, &result.Result{Test: row[i].Test.Name, Seed: row[i].Seed, Failure: &race})
	}
	records[1].Failure, records[1].Passed = nil, true
	stderr := "panic: no\n\ngoroutine 7 [running]:\n" +
		"distlabs/lab0-toy.Greet()\n\t" + course.Path("lab0-toy/greet.go") + ":3 +0x1\n"
	ending := &Ending{Exit: exitPanic, Stderr: stderr, Records: records}
	made, failed := checkedGroup(course, row, ending)
	require.Equal(t, "CountsUp! Greets CountsUp!", inWords(made))
	require.True(t, made[0].OnlyRaced())
	require.True(t, made[2].OnlyRaced())
	require.Equal(t, "Greets!", inWords(failed))
	require.Equal(t, marks.CausePanic, failed[3].Main().Cause)
}

// A submission that works only once in a process passes all runs.
func TestRunsThatMustBeAlone(t *testing.T) {
	course := toyCourse(t)
	suite := suiteOf(t, course, "greet.go", remembers)
	tests := slices.Collect(course.Labs[0].Tests())
	results, err := course.RunTests(t.Context(), suite, tests, marks.Plan{Runs: 8, All: true}, NewSlots(1))
	require.NoError(t, err)
	for _, test := range tests {
		require.Len(t, results[test.Name], 8)
		for _, o := range results[test.Name] {
			require.Equal(t, marks.Pass, o.Verdict, "%+v", o)
		}
	}
}

// The limit of a run is the memory of the computer if the lab allows more.
func TestLessMemory(t *testing.T) {
	for _, tc := range []struct {
		lab, machine, want int64 // in MB
		less               bool
	}{{1024, 768, 576, true}, {256, 768, 256, false}, {1024, 0, 1024, false}, {0, 768, 576, true}} {
		limits := sandbox.Limits{Memory: tc.lab << 20}
		require.Equal(t, tc.less, lessMemory(&limits, machine.Limits{Memory: tc.machine << 20}))
		require.Equal(t, tc.want<<20, limits.Memory)
	}
}

// keepsMemory allocates 450 MB, one after the other, and keeps the last 50.
const keepsMemory = `package toy

var kept = func() (kept [50][]byte) {
	for i := range 450 {
		megabyte := make([]byte, 1<<20)
		for at := 0; at < len(megabyte); at += 4096 {
			megabyte[at] = 1
		}
		kept[i%50] = megabyte
	}
	return kept
}()

func Greet(name string) string { return Greeting + name }
`

// keepsAll keeps all 450 MB, and never ends.
var keepsAll = strings.NewReplacer(
	"50]", "450]",
	"return kept", "for i := 0; ; i++ {\nkept[i%450][0]++\n}",
).Replace(keepsMemory)

// needsMemoryLimit skips a test on systems where the grader can't limit a run's memory.
func needsMemoryLimit(t *testing.T) {
	t.Helper()
	if _, err := os.Stat("/proc/self/stat"); err != nil {
		t.Skip("memory limits need Linux's /proc")
	}
}

// A program may use most of the memory that a run has. The garbage collector runs more often
// then.
func TestAPlainRunMayUseItsMemory(t *testing.T) {
	course := toyCourse(t)
	course.Labs[0].Limits.Memory = 128 << 20
	bin, err := suiteOf(t, course, "greet.go", keepsMemory).Binary(t.Context(), false)
	require.NoError(t, err)
	o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestGreets0B"}, marks.RunConfig{Processors: 1})
	require.NoError(t, err)
	require.Equal(t, marks.Pass, o.Verdict, "%+v", o)
}

// If the computer has less memory than the lab allows, a run that needs more cannot be decided. The message
// names the limit.
func TestARunNeedsMoreThanTheComputerHas(t *testing.T) {
	needsMemoryLimit(t)
	here := machine.Here
	t.Cleanup(func() { machine.Here = here })
	machine.Here = func() machine.Limits { return machine.Limits{Memory: 256 << 20} }
	course := toyCourse(t)
	bin, err := suiteOf(t, course, "greet.go", keepsAll).Binary(t.Context(), false)
	require.NoError(t, err)
	o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestGreets0B"}, marks.RunConfig{Processors: 1})
	require.NoError(t, err)
	require.Equal(t, marks.Broken, o.Verdict, "%+v", o)
	require.Equal(t, marks.CauseUndecided, o.Failures[0].Cause)
	require.Contains(t, o.Failures[0].Text, "more than 128 MB")
}

// The first run of a process counts if it stalls, because it would stall again.
func TestAStalledRunIsMadeOnce(t *testing.T) {
	course := toyCourse(t)
	row := runsOf(marks.RunConfig{Processors: 1}, "TestGreets0B", "TestCountsUp0A")
	fails := func(r marks.Run, cause marks.Cause) *result.Result {
		failure := &marks.Failure{Cause: cause, Rule: result.BusyLoop}
		return &result.Result{Test: r.Test.Name, Seed: r.Seed, Failure: failure}
	}
	passes := &result.Result{Test: row[0].Test.Name, Seed: row[0].Seed, Passed: true}
	for _, tc := range []struct {
		records []*result.Result
		want    string
	}{
		{[]*result.Result{fails(row[0], marks.CauseStalled)}, "Greets!"},
		{[]*result.Result{fails(row[0], marks.CauseUndecided)}, ""},
		{[]*result.Result{passes, fails(row[1], marks.CauseStalled)}, "Greets"},
	} {
		ending := &Ending{Exit: exitFail, Records: tc.records}
		made, _ := checkedGroup(course, row, ending)
		require.Equal(t, tc.want, inWords(made))
	}
}

// If a process ends early, its last run does not pass, because some of its subtests may be missing.
func TestARunThatIsCutShortDoesNotPass(t *testing.T) {
	course := toyCourse(t)
	row := runsOf(marks.RunConfig{Processors: 1}, "TestCountsUp0A", "TestGreets0B")
	records := []*result.Result{
		{Test: row[0].Test.Name, Seed: row[0].Seed, Passed: true},
		{Test: row[1].Test.Name + "/once", Seed: row[1].Seed, Passed: true},
	}
	started := attest.Statement{Started: true}
	for name, tc := range map[string]struct {
		ending Ending
		made   string
		failed string
	}{
		"all came to their end": {
			ending: Ending{Statement: attest.Statement{Started: true, Ended: true}},
			made:   "CountsUp Greets",
		},
		"it exits": {
			ending: Ending{Process: sandbox.Process{Exit: exitFail}, Statement: started},
			made:   "CountsUp",
			failed: "Greets!",
		},
		"with success": {
			ending: Ending{Statement: started},
			made:   "CountsUp",
			failed: "Greets!",
		},
		"it takes too long": {
			ending: Ending{Process: sandbox.Process{Killed: sandbox.Timeout}, Statement: started},
			made:   "CountsUp",
		},
	} {
		tc.ending.Records = records
		made, failed := checkedGroup(course, row, &tc.ending)
		require.Equal(t, tc.made, inWords(made), name)
		require.Equal(t, tc.failed, inWords(failed), name)
	}
}

// If a process with several runs reaches a limit, the run in progress is made alone next.
func TestAnInterruptedRunIsMadeAlone(t *testing.T) {
	row := runsOf(marks.RunConfig{Processors: 1}, "TestCountsUp0A", "TestGreets0B")
	const output = "=== RUN   TestCountsUp0A\n--- PASS: TestCountsUp0A (0.00s)\n" +
		"=== RUN   TestGreets0B\n=== RUN   TestGreets0B/twice\n"
	for _, tc := range []struct {
		name, killed, output string
		first, wantSecond    runState
	}{
		{"in the second run", sandbox.Timeout, output, decided, needsOwnProcess},
		{"in another order", sandbox.Memory, output, pending, needsOwnProcess},
		{"a printed name", sandbox.Timeout, output + "=== RUN   TestX\n", decided, pending},
		{"without output", sandbox.Timeout, "", pending, pending},
		{"by itself", "", output, decided, pending},
	} {
		group := track(row)
		group[0].state = tc.first
		markInterrupted(group, &Ending{Killed: tc.killed, Stdout: tc.output})
		require.Equal(t, []runState{tc.first, tc.wantSecond}, []runState{group[0].state, group[1].state}, tc.name)
	}
}

// If a shared process decides nothing, the first run is made alone.
func TestRunSomeAlwaysMakesProgress(t *testing.T) {
	course := toyCourse(t)
	missing := &Binary{Path: t.TempDir() + "/missing", Lab: &course.Labs[0]}
	made, _, err := course.RunSome(t.Context(), missing, runsOf(marks.RunConfig{}, "TestCountsUp0A", "TestGreets0B"))
	require.NoError(t, err)
	require.Equal(t, marks.Broken, made[0].Verdict)
	require.Nil(t, made[1])
}

// checkedGroup returns the outcomes of runs that shared a process.
func checkedGroup(course *Course, row []marks.Run, p *Ending) (made, failed []*marks.Outcome) {
	group := track(row)
	course.checkGroup(group, &course.Labs[0], p)
	return outcomesOf(group)
}
