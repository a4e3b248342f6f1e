//go:build !maketest

// make test leaves out this file, because its imports would make Go compile the checkers once more.

package labcheck

import (
	"cmp"
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/lab4-raft/paxostest"
	"distlabs/lab4-raft/rafttest"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/lab5-kvraft/txntest"
	"distlabs/labrpc/linear"
	"distlabs/labrpc/order"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/trace"
)

var (
	measured = flag.String("counterexamples", "",
		"measure the counterexamples of the mutants whose names match this `regexp`")
	starts  = flag.Int("starts", 1, "measure each mutant `N` times, with other seeds")
	limit   = flag.Duration("limit", 5*time.Second, "the processor time of each search for a failure")
	applied = flag.Bool("applied", false,
		"check only what the servers of lab 4 apply, as for a Raft that was written for the MIT labs")
)

// TestCounterexamples measures how fast mutants of labs 4 and 5 that violate a safety rule are
// found, and how short the runs are that lab test then shows. Start it with make counterexamples.
func TestCounterexamples(t *testing.T) {
	if *measured == "" {
		t.Skip("make counterexamples runs it")
	}
	chosen, err := regexp.Compile(*measured)
	require.NoError(t, err)
	course := theCourse(t)
	if *applied {
		course.Root = copyForForeignRaft(t, course)
	}
	fmt.Print("| mutant | rule | test | steps | messages and actions | time to shorten | fails again | tests | " +
		"lab explore |\n|" + strings.Repeat("---|", 9) + "\n")
	var all []counterexample
	for _, l := range []struct {
		name   string
		safety map[string]bool
	}{
		{"lab4-raft", safetyRules(slices.Concat(rafttest.AllRules, paxostest.AllRules)...)},
		{"lab5-kvraft", safetyRules(slices.Concat(kvtest.AllRules, txntest.AllRules)...)},
	} {
		lab, err := marks.FindLab(course.Labs, l.name)
		require.NoError(t, err)
		mutants, err := recipe.Mutants(course, lab)
		require.NoError(t, err)
		mutants = slices.DeleteFunc(mutants, func(m recipe.Mutant) bool {
			return !chosen.MatchString(m.Name) || !l.safety[m.Breaks]
		})
		if len(mutants) == 0 {
			continue
		}
		public, err := course.PublicNames(lab)
		require.NoError(t, err)
		binary := binariesOf(t, course, lab, mutants)
		m := measurement{
			t:          t,
			course:     course,
			lab:        lab,
			safety:     l.safety,
			public:     public,
			explorable: make(map[string]bool),
		}
		if *applied && l.name == "lab4-raft" {
			requireForeign(t, binary(mutants[0]))
		}
		for _, mutant := range mutants {
			bin := binary(mutant)
			for start := range *starts {
				c := m.measure(mutant, bin, uint64(start)*1_000_000)
				fmt.Println(c)
				all = append(all, c)
			}
		}
	}
	summarize(all)
}

// safetyRules returns the names of the safety rules among some rules.
func safetyRules(rules ...trace.Rule) map[string]bool {
	names := map[string]bool{linear.Linearizable: true}
	for _, r := range rules {
		names[r.Name] = r.Kind == trace.Safety
	}
	return names
}

// asForeign changes run_test.go of lab 4 so that its tests run any Raft as one that was written for
// the MIT labs.
var asForeign = strings.NewReplacer(
	`"distlabs/lab4-raft/rafttest"`, `"distlabs/lab4-raft/raftapi"; "distlabs/lab4-raft/rafttest"; "distlabs/labrpc"`,
	`rafttest.Run(t, raft.MakeWith,`,
	`rafttest.RunForeign(t, func(env *labrpc.Env, applyCh chan raftapi.ApplyMsg) raftapi.Raft { `+
		`return raft.Make(env, applyCh) },`)

// copyForForeignRaft copies the course's code, applies asForeign to the copy, and returns its root.
func copyForForeignRaft(t *testing.T, course *runner.Course) string {
	root := t.TempDir()
	folders := []string{"labrpc", "labgob"}
	for _, lab := range course.Labs {
		folders = append(folders, lab.Dir, lab.Hidden(), lab.Solution())
	}
	for _, folder := range folders {
		require.NoError(t, os.CopyFS(filepath.Join(root, folder), os.DirFS(course.Path(folder))))
	}
	for _, name := range []string{"go.mod", "go.sum", "lab4-raft/run_test.go"} {
		text := asForeign.Replace(runnertest.ReadText(t, course.Path(name)))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o644))
	}
	return root
}

// requireForeign checks that asForeign has reached a binary of lab 4, which then skips membership changes.
func requireForeign(t *testing.T, bin *runner.Binary) {
	cmd := exec.CommandContext(t.Context(), bin.Path, "-test.v", "-test.run", "^TestServersAreAdded4E$")
	cmd.Dir = bin.Dir
	output, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", output)
	require.Contains(t, string(output), "--- SKIP", "-applied has no effect")
}

// A counterexample is the first failure of a mutant, and the short run that shows it.
type counterexample struct {
	mutant      string
	noSchedules bool   // all tests of the part play messages themselves
	test        string // that failed; "" if none did
	seed        uint64 // of the failure
	rule        string // that was violated
	short       testprocess.Response
	shorten     time.Duration // the processor time to shorten the run
	tests       time.Duration // the processor time until a test failed
	schedule    time.Duration // the processor time until a random schedule failed
}

// never is the time of a search without a result.
const never = time.Duration(math.MaxInt64)

// numbered matches the first line of a step.
var numbered = regexp.MustCompile(`^ ?(\d+)  `)

// steps returns the number of the last step in the text of the short run.
func (c *counterexample) steps() int {
	for _, line := range slices.Backward(c.short.Story) {
		if m := numbered.FindStringSubmatch(line); m != nil {
			n, _ := strconv.Atoi(m[1])
			return n
		}
	}
	return math.MaxInt // there is no short run
}

// messages returns the number of messages and actions in the short run.
func (c *counterexample) messages() int {
	if c.short.Failure == nil {
		return math.MaxInt
	}
	return len(c.short.Steps)
}

func (c counterexample) String() string {
	cells := []string{c.mutant, c.rule, "–", "", "", "", "", seconds(c.tests), seconds(c.schedule)}
	switch {
	case c.noSchedules:
		cells[2] = "no test can follow schedules"
	case c.test == "" && c.schedule == never:
		cells[2] = "only directed tests"
	case c.short.Failure != nil:
		copy(cells[3:], []string{
			strconv.Itoa(c.steps()), strconv.Itoa(c.messages()), seconds(c.shorten),
			fmt.Sprintf("%d of %d", c.short.Failed, c.short.Repeated),
		})
	case c.short.Crash != "":
		cells[3] = "a shorter run panics or takes too long"
	case c.test != "":
		cells[3] = "fails only in the test"
	}
	if c.test != "" {
		cells[2] = fmt.Sprintf("%s, seed %d", c.test, c.seed)
	}
	return "| " + strings.Join(cells, " | ") + " |"
}

func seconds(d time.Duration) string {
	if d == never {
		return "–"
	}
	return fmt.Sprintf("%.2f s", d.Seconds())
}

// A measurement measures the mutants of a lab.
type measurement struct {
	t          *testing.T
	course     *runner.Course
	lab        *marks.Lab
	safety     map[string]bool // the safety rules
	public     map[string]bool // the tests that students have
	explorable map[string]bool // whether the nodes of a test can follow schedules
}

// measure searches with the tests of the last part in which the mutant is caught. Their seeds
// begin after the given one.
func (m *measurement) measure(mutant recipe.Mutant, bin *runner.Binary, seed uint64) counterexample {
	var tests []marks.Test
	for _, part := range m.lab.Parts {
		catches := func(t marks.Test) bool { return slices.Contains(mutant.CaughtBy, t.Name) }
		if slices.ContainsFunc(part.Tests, catches) {
			tests = slices.DeleteFunc(slices.Clone(part.Tests), func(t marks.Test) bool {
				return !m.canExplore(bin, t.Name)
			})
		}
	}
	c := counterexample{
		mutant:      mutant.Name,
		rule:        mutant.Breaks,
		noSchedules: len(tests) == 0,
		shorten:     never,
		tests:       never,
		schedule:    never,
	}
	m.runTests(&c, bin, tests, seed)
	if c.test != "" {
		_, without := m.ask(bin, c.test, order.Request{Seed: c.seed, Script: true})
		short, with := m.ask(bin, c.test, order.Request{Seed: c.seed, Script: true, Shrink: order.ShortBudget})
		if c.short = short; short.Failure != nil {
			c.shorten = with - without
		}
	}
	var public []string
	for _, test := range tests {
		if m.public[test.Name] {
			public = append(public, test.Name)
		}
	}
	m.explore(&c, bin, public, seed)
	return c
}

// canExplore reports whether the nodes of a test can follow schedules. Otherwise the test has
// scripted nodes.
func (m *measurement) canExplore(bin *runner.Binary, test string) bool {
	can, ok := m.explorable[test]
	if !ok {
		p := m.process(bin, test)
		defer p.Stop()
		_, err := p.Ask(order.Request{})
		can = err == nil
		m.explorable[test] = can
	}
	return can
}

func (m *measurement) process(bin *runner.Binary, test string) *testprocess.Process {
	return &testprocess.Process{Lab: m.lab.Dir, Test: test, Binary: bin.Path, Dir: bin.Dir}
}

// ask returns the answer of a new process and its processor time. On a busy machine, the process
// may be stopped before it has an answer.
func (m *measurement) ask(bin *runner.Binary, test string, q order.Request) (testprocess.Response, time.Duration) {
	before := processorTime(m.t)
	p := m.process(bin, test)
	a, err := p.Ask(q)
	if err != nil {
		a.Crash = err.Error()
	}
	p.Stop()
	return a, processorTime(m.t) - before
}

// processorTime returns the processor time of all processes that have ended.
func processorTime(t *testing.T) time.Duration {
	var used unix.Rusage
	require.NoError(t, unix.Getrusage(unix.RUSAGE_CHILDREN, &used))
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// runTests runs the tests in turn, each time with the next seed, until one violates a safety rule.
func (m *measurement) runTests(c *counterexample, bin *runner.Binary, tests []marks.Test, seed uint64) {
	tests = slices.Clone(tests)
	for spent := time.Duration(0); spent < *limit && len(tests) > 0; {
		seed++
		var runs []marks.Run
		for _, test := range tests {
			runs = append(runs, marks.Run{Test: test, Seed: seed, Processors: 1})
		}
		p, err := m.course.Execute(m.t.Context(), bin, runs, m.t.TempDir(), nil)
		require.NoError(m.t, err)
		spent += p.Used
		for _, r := range p.Records {
			switch {
			case r.Passed:
			case r.Failure != nil && m.safety[r.Failure.Rule]:
				c.test = r.Test
				c.seed = seed
				c.rule = r.Failure.Rule
				c.tests = spent
				return
			default: // it would fail again before the others
				tests = slices.DeleteFunc(tests, func(t marks.Test) bool { return t.Name == r.Test })
			}
		}
	}
}

// explore runs random schedules as lab explore does, until one fails.
func (m *measurement) explore(c *counterexample, bin *runner.Binary, tests []string, seed uint64) {
	before := processorTime(m.t)
	tests, err := testprocess.Turns(tests, func(test string) *testprocess.Process { return m.process(bin, test) })
	require.NoError(m.t, err)
	for turn := 0; processorTime(m.t)-before < *limit && len(tests) > 0; turn++ {
		test, q := testprocess.TurnOf(turn, tests, seed+1)
		if q.Limit = *limit; q.Pauses {
			q.Limit = time.Second
		}
		if a, _ := m.ask(bin, test, q); a.Failure != nil || a.Crash != "" {
			c.schedule = processorTime(m.t) - before
			return
		}
	}
}

// The goals of the project, for 90 % of the counterexamples.
const (
	fewSteps  = 25
	shortTime = 2 * time.Second
)

// summarize prints how many failures of tests are shown in few steps and quickly.
func summarize(all []counterexample) {
	var steps, messages []int
	var shorten, tests, schedules []time.Duration
	for _, c := range all {
		if c.test != "" {
			steps = append(steps, c.steps())
			messages = append(messages, c.messages())
			shorten = append(shorten, c.shorten)
		}
		if c.test != "" || c.schedule != never {
			tests = append(tests, c.tests)
			schedules = append(schedules, c.schedule)
		}
	}
	if len(tests) == 0 {
		return
	}
	fmt.Printf("\nMedians: %s until a test fails, %s until a random schedule fails.\n",
		seconds(median(tests)), seconds(median(schedules)))
	if len(steps) == 0 {
		return
	}
	fmt.Printf("%d failures of tests: %s are shown in at most %d steps (%s with at most %d messages and actions), "+
		"and %s within %v. Medians: %s steps, %s messages and actions, %s.\n",
		len(steps), percentage(steps, fewSteps), fewSteps, percentage(messages, fewSteps), fewSteps,
		percentage(shorten, shortTime), shortTime,
		lengthOfRun(median(steps)), lengthOfRun(median(messages)), seconds(median(shorten)))
}

// lengthOfRun formats a number of steps or messages, which is math.MaxInt if there is no short run.
func lengthOfRun(n int) string {
	if n == math.MaxInt {
		return "–"
	}
	return strconv.Itoa(n)
}

func median[T cmp.Ordered](all []T) T { return slices.Sorted(slices.Values(all))[len(all)/2] }

// percentage returns the percentage of values that are at most limit.
func percentage[T cmp.Ordered](all []T, limit T) string {
	n := 0
	for _, v := range all {
		if v <= limit {
			n++
		}
	}
	return fmt.Sprintf("%d %%", 100*n/len(all))
}
