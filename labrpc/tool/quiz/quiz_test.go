package quiz

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/tool/why"
)

// program has a statement for each rule, and a test for each statement. Without votes(), the test of terms()
// also fails in the end, and without waits(), the test of progress() reports the same.
const program = `package lab

func run() {
	votes()
	terms()
	logs()
	saves()
	applies()
	leads()
	panics()
	snapshots()
	indexes()
}

func wait() {
	quorums()
	commits()
	matches()
	majorities()
	leases()
	progress()
	waits()
}
`

// A runner runs a program without compiling it.
type runner struct{ p *why.Program }

// unsupported are nodes that cannot follow schedules.
type unsupported struct{}

func (unsupported) Diagram() ([]byte, error) { return nil, nil }

func (unsupported) Stop() {}

func (unsupported) Ask(order.Request) (testprocess.Response, error) {
	return testprocess.Response{}, testprocess.ErrUnsupported
}

func (runner) Start(string, []int) why.Nodes { return unsupported{} }

func (r runner) Test(_ context.Context, t testprocess.Tests) (testprocess.Record, error) {
	var report testprocess.Record
	for _, st := range r.p.Statements {
		report.Reached = append(report.Reached, st.Number)
	}
	missing := make(map[string]bool)
	for _, number := range t.Without {
		missing[strings.TrimSuffix(r.p.Statement(number).Text, "()")] = true
	}
	for _, test := range t.Tests {
		rule := strings.TrimPrefix(test, "Test")
		run := result.Result{Test: test}
		switch {
		case rule == "terms" && missing["votes"]:
			run.Violated = []string{"votes", "terms"}
		case missing[rule], rule == "progress" && missing["waits"]:
			run.Violated = []string{rule}
		}
		if len(run.Violated) > 0 {
			run.Failure = &result.Failure{
				Cause: result.Violation,
				Rule:  run.Violated[0],
				Text:  "wrong " + spaced(rule),
				Why:   "It must be right.",
			}
			if rule == "panics" {
				run.Failure.Cause, run.Cut = result.Panicked, true
			}
		}
		report.Results = append(report.Results, run)
	}
	return report, nil
}

// spaced returns a rule so that no word of it is in the program.
func spaced(rule string) string { return strings.Join(strings.Split(rule, ""), " ") }

func maker(t *testing.T, folder, program string) *Maker {
	p, err := why.NewProgram(source.New(map[string][]byte{"lab.go": []byte(program)}))
	require.NoError(t, err)
	results, err := why.OpenResults(folder, "hash")
	require.NoError(t, err)
	part := why.Part{Name: "9A"}
	for _, st := range p.Statements {
		part.Tests = append(part.Tests, "Test"+strings.TrimSuffix(st.Text, "()"))
	}
	m := &Maker{
		Engine: &why.Engine{Program: p, Runner: runner{p}, Parts: []why.Part{part}, Results: results},
		Rand:   rand.New(rand.NewPCG(1, 2)),
	}
	_, err = m.Check(t.Context())
	require.NoError(t, err)
	return m
}

// all returns all questions in their order.
func all(t *testing.T, m *Maker) (questions []Question) {
	next, failed := make(chan Question), make(chan error, 1)
	go func() { failed <- m.Prepare(t.Context(), next) }()
	for q := range next {
		questions = append(questions, q)
	}
	require.NoError(t, <-failed)
	return questions
}

// calls returns the statements in the options of a question. The first one is right.
func calls(q *Question) (names []string) {
	for i, o := range q.Options {
		name := strings.TrimSuffix(strings.TrimSpace(o.Lines[1]), "()")
		if i == q.Right {
			names = append([]string{name}, names...)
		} else {
			names = append(names, name)
		}
	}
	return names
}

func TestQuestions(t *testing.T) {
	m := maker(t, t.TempDir(), program)
	questions := all(t, m)
	require.GreaterOrEqual(t, len(questions), 3)
	shown := make(map[string]bool)
	for _, q := range questions {
		require.Len(t, q.Options, options)
		names := calls(&q)
		rule := names[0]
		if rule == "waits" {
			require.NotContains(t, names, "progress")
			rule = "progress"
		}
		require.Contains(t, strings.Join(q.Facts, "\n"), "    Wrong "+spaced(rule)+".")
		asked := func(st leaveout.Statement) bool { return st.Place() == q.More }
		number := slices.IndexFunc(m.Engine.Program.Statements, asked) + 1
		require.Equal(t, names[0]+"()", m.Engine.Program.Statement(number).Text)
		require.Contains(t, strings.Join(q.Reason, "\n"), "It must be right.")
		for i, o := range q.Options {
			require.Equal(t, i == q.Right, len(o.Reason) == 0)
			if i != q.Right {
				require.Contains(t, o.Reason[0], "With the change you chose, Test")
			}
		}
		for _, name := range names {
			require.False(t, shown[name], "%s is an option of two of five questions", name)
			shown[name] = true
			require.NotEqual(t, "panics", name)
		}
		require.False(t, slices.Contains(names, "votes") && slices.Contains(names, "terms"),
			"both violate the rule of terms")
	}
}

// Each option is the right one equally often, so that it cannot be found without the program.
func TestLot(t *testing.T) {
	m := maker(t, t.TempDir(), "package lab\n\nfunc run() {\n\ta()\n\tb()\n\tc()\n\td()\n}\n")
	for _, st := range m.Engine.Program.Statements {
		x, err := m.leaveOut(t.Context(), st.Number, costs[0])
		require.NoError(t, err)
		m.cases = append(m.cases, x)
	}
	require.Nil(t, m.group(false), "there may be better cases")
	times := make(map[string]int)
	for range 400 {
		times[m.group(true)[0].statement.Text]++
	}
	require.Len(t, times, options)
	for name, n := range times {
		require.InDelta(t, 100, n, 35, name)
	}
}

// Without the statement of a wrong option, a safety rule must not be violated, and of a liveness rule the test
// must report something else.
func TestSpares(t *testing.T) {
	m := maker(t, t.TempDir(), program)
	for _, test := range []struct {
		test   string
		report why.Violated
		safe   bool // if OneVote is a safety rule
		live   bool
	}{
		{"Testvotes", why.Violated{}, true, true},
		{"Testvotes", why.Violated{Rules: []string{"Terms"}}, true, true},
		{"Testvotes", why.Violated{Rules: []string{"OneVote"}, Form: "%d voted twice"}, false, false},
		{"Testvotes", why.Violated{Rules: []string{"OneVote"}, Form: "%d did not vote"}, false, true},
		{"Testvotes", why.Violated{Rules: []string{"Terms", "OneVote"}}, false, false},
		{"Testlogs", why.Violated{Rules: []string{"OneVote"}, Form: "%d voted twice"}, false, true},
	} {
		reports := map[string]why.Violated{"Testvotes": {}}
		reports[test.test] = test.report
		other := &experiment{number: 1, Violations: &why.Violations{Reports: reports}}
		for liveness, want := range map[bool]bool{false: test.safe, true: test.live} {
			failure := &result.Failure{Rule: "OneVote", Form: "%d voted twice", Liveness: liveness}
			c := &experiment{right: &why.Answer{Test: "Testvotes", Failure: failure}}
			m.loose = false
			require.Equal(t, want, m.spares(c, other), "%v, liveness: %t", test, liveness)
			m.loose = true
			require.Equal(t, want || test.test == "Testlogs", m.spares(c, other), "%v, liveness: %t", test, liveness)
			endless := &experiment{number: 1, Violations: new(why.Violations)}
			require.False(t, m.spares(c, endless), "the test has not ended without it")
		}
	}
}

func TestUnset(t *testing.T) {
	for value, want := range map[string]bool{"2562047h47m16.854775807s": true, "3h5m0s": false, "leader": false} {
		require.Equal(t, want, unset(&result.Failure{Values: []string{"1", value}}), value)
	}
}

// A statement is explained by the first part that fails without it, or by the chosen one.
func TestParts(t *testing.T) {
	m := maker(t, t.TempDir(), program)
	results, err := why.OpenResults(t.TempDir(), "hash")
	require.NoError(t, err)
	m.Engine.Results = results
	m.Engine.Parts = []why.Part{
		{Name: "9A", Tests: []string{"Testwaits"}},
		{Name: "9B", Tests: []string{"Testprogress"}},
	}
	_, err = m.Check(t.Context())
	require.NoError(t, err)
	waits := m.Engine.Program.Statements[len(m.Engine.Program.Statements)-1]
	for part, want := range map[string]string{"": "waits", "9A": "waits", "9B": "progress"} {
		m.Part = part
		x, err := m.leaveOut(t.Context(), waits.Number, costs[0])
		require.NoError(t, err)
		require.Equal(t, want, x.right.Failure.Rule, part)
	}
	m.Part = "9B"
	m.whole.Parts[0].Reached = m.whole.Parts[0].Reached[1:]
	require.Equal(t, 1, m.order()[0], "only 9B runs it")
}

// An endlessRunner runs a program that never ends without a statement.
type endlessRunner struct {
	runner
	used  time.Duration
	calls *int
}

func (r endlessRunner) Test(context.Context, testprocess.Tests) (testprocess.Record, error) {
	*r.calls++
	return testprocess.Record{Slow: true, Used: r.used}, nil
}

// A statement without which the tests do not end is not tried with slower tests, and has a longer time only if
// the machine is busy.
func TestEndless(t *testing.T) {
	for used, want := range map[time.Duration]int{5 * time.Second: 1, 0: 2} {
		m := maker(t, t.TempDir(), program)
		calls := 0
		m.Engine.Runner = endlessRunner{runner: m.Engine.Runner.(runner), used: used, calls: &calls}
		for _, cost := range costs {
			x, err := m.leaveOut(t.Context(), 1, cost)
			require.NoError(t, err)
			require.Equal(t, want, calls)
			require.Empty(t, x.Failures)
		}
		require.Equal(t, 1, m.Engine.Results.Tried())
	}
}

// Questions that were answered correctly come last in the next session, which repeats no experiment.
func TestKnown(t *testing.T) {
	path := t.TempDir()
	m := maker(t, path, program)
	all(t, m)
	for _, st := range m.Engine.Program.Statements {
		m.Engine.Results.Answered(m.names[st.Number], st.Text != "logs()")
	}
	require.NoError(t, m.Engine.Results.Save())
	m = maker(t, path, program)
	questions := all(t, m)
	require.Equal(t, "logs", calls(&questions[0])[0])
}

// A question that was answered correctly waits for the last experiment, whichever experiments end first.
func TestKnownWaits(t *testing.T) {
	m := maker(t, t.TempDir(), program)
	all(t, m)
	m.asked = nil
	require.NotNil(t, m.group(false))
	for _, c := range m.cases {
		m.Engine.Results.Answered(m.names[c.number], true)
	}
	require.Nil(t, m.group(false))
	require.NotNil(t, m.group(true))
}

// A part may have failed because the computer was busy, so the next command runs its tests again, but no others.
func TestFailedPart(t *testing.T) {
	folder := t.TempDir()
	m := maker(t, folder, program)
	usual, calls := m.Engine.Runner, 0
	m.Engine.Runner = endlessRunner{runner: usual.(runner), used: 0, calls: &calls}
	busy, err := why.OpenResults(folder, "another program")
	require.NoError(t, err)
	m.Engine.Results = busy
	for want := range 2 {
		whole, err := m.Check(t.Context())
		require.NoError(t, err)
		require.Equal(t, want+1, calls)
		require.Equal(t, stack.Timeout, whole.Parts[0].Failure.Rule)
	}
	m.Engine.Runner = usual
	whole, err := m.Check(t.Context())
	require.NoError(t, err)
	require.Nil(t, whole.Parts[0].Failure)
	m.Engine.Runner = endlessRunner{runner: usual.(runner), used: 0, calls: &calls}
	_, err = m.Check(t.Context())
	require.NoError(t, err)
	require.Equal(t, 2, calls)
}

// The student's answers remain if the program changes, and those of an earlier version, too.
func TestAnswersRemain(t *testing.T) {
	folder := t.TempDir()
	m := maker(t, folder, program)
	earlier := filepath.Join(folder, "quiz.json")
	const answers = `{"program": "old", "right": {"lab.go:4:2": true, "Vote lab.go:5:2": true}}`
	require.NoError(t, os.WriteFile(earlier, []byte(answers), 0o666))
	require.NoError(t, Adopt(earlier, m.Engine.Program, m.Engine.Results))
	require.NoFileExists(t, earlier)
	require.NoError(t, Adopt(earlier, m.Engine.Program, m.Engine.Results))
	m = maker(t, folder, strings.Replace(program, "\tvotes()", "\tnew()\n\tvotes()", 1))
	results, err := why.OpenResults(folder, "another program")
	require.NoError(t, err)
	require.Nil(t, results.Experiment(1).Violations)
	require.Equal(t, "votes()", m.Engine.Program.Statement(2).Text)
	require.True(t, results.Right(m.names[2]))
	require.True(t, results.Right("Vote "+m.names[3]))
	require.False(t, results.Right(m.names[1]))
}

func TestOptionsHaveNoCarriageReturns(t *testing.T) {
	questions := all(t, maker(t, t.TempDir(), strings.ReplaceAll(program, "\n", "\r\n")))
	require.NotEmpty(t, questions)
	require.NotContains(t, strings.Join(questions[0].Options[0].Lines, "\n"), "\r")
}

func TestSubjects(t *testing.T) {
	s := ReadSubjects([]byte("# Lab 9\n\n## Overview\n\n## 9A: votes\n\n### Commit\n\n# 9B: log\n\n## Beyond\n"))
	for part, want := range map[string]string{"9A": "9A: votes", "9B": "9B: log", "9C": "9C"} {
		require.Equal(t, want, s.of(part))
	}
	require.Equal(t, "9A", Subjects(nil).of("9A"))
}

// A student who ends the quiz does not wait for an experiment.
func TestCancel(t *testing.T) {
	m := maker(t, t.TempDir(), program)
	ctx, cancel := context.WithCancel(t.Context())
	questions, failed := make(chan Question), make(chan error, 1)
	go func() { failed <- m.Prepare(ctx, questions) }()
	require.NotEmpty(t, fmt.Sprint(<-questions))
	cancel()
	select {
	case err := <-failed:
		require.ErrorIs(t, err, context.Canceled)
	case <-time.After(time.Minute):
		t.Fatal("Prepare has not returned")
	}
}

// A wrong option may violate the same rule as the right one. Its explanation must not suggest another rule or cause.
func TestWrongOptionWithTheSameRule(t *testing.T) {
	violating := func(rule string) *experiment {
		f := &result.Failure{Rule: rule, Text: "two votes", Detail: []string{"in term 1", simtest.ExactSleep}}
		return &experiment{right: &why.Answer{Test: "TestVotes", Failure: f}, Violations: new(why.Violations)}
	}
	var m Maker
	right := violating("OneVote")
	require.Contains(t, m.wrong(violating("Quorum"), right)[0], "Quorum instead")
	same := m.wrong(violating("OneVote"), right)
	require.NotContains(t, same[0], "instead")
	require.Equal(t, []string{"    Two votes.", "    in term 1"}, same[1:])
}
