package linear_test

import (
	"flag"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/linear"
)

var general = flag.Int("linear.general", 1000, "the number of small histories to check for each kind of model")

// For any model, the verdict is the same as that of brute force, and the table proves a violation.
func TestAnyModelAsAllOrders(t *testing.T) {
	oneGoroutine(t)
	for name, newMachine := range machines {
		t.Run(name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(7, 8))
			illegal, incomplete := 0, 0
			for range *general {
				m := newMachine(r)
				spans := m.draw(r, 2+r.IntN(3), 3+r.IntN(8))
				report := m.check(spans)
				if m.hasOrder(m.Init, spans) {
					require.Equal(t, linear.Legal, report.Verdict, "%+v", spans)
					continue
				}
				require.Equal(t, linear.Illegal, report.Verdict, "%+v", spans)
				illegal++
				if !m.requireProof(t, spans, report) {
					incomplete++
				}
			}
			t.Logf("%d of %d histories are illegal; %d tables are incomplete", illegal, *general, incomplete)
			require.Greater(t, illegal, *general/20)
			require.Less(t, incomplete, illegal/10)
		})
	}
}

// For longer histories of any model, the verdict is the same as porcupine's.
func TestAnyModelAsPorcupine(t *testing.T) {
	oneGoroutine(t)
	for name, newMachine := range machines {
		t.Run(name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(9, 10))
			count := make(map[linear.Verdict]int)
			for range *general / 20 {
				m := newMachine(r)
				spans := m.draw(r, 2+r.IntN(4), 20+r.IntN(60))
				want := linear.Illegal
				if m.porcupineAccepts(spans) {
					want = linear.Legal
				}
				count[want]++
				require.Equal(t, want, m.check(spans).Verdict, "%+v", spans)
			}
			t.Log(count)
			require.Len(t, count, 2)
		})
	}
}

func (m machine) porcupineAccepts(spans []span) bool {
	model := porcupine.Model{
		Init: func() any { return m.Init },
		Step: func(state, input, _ any) (bool, any) {
			s := input.(span)
			next, out := m.Step(state.(string), s.in)
			return s.ret == never || out == s.out, next
		},
	}
	var ops []porcupine.Operation
	for _, s := range spans {
		ops = append(ops, porcupine.Operation{Input: s, Call: int64(s.call), Return: int64(s.ret)})
	}
	return porcupine.CheckOperations(model, ops)
}

var (
	tableStart = regexp.MustCompile(`^(?:Initially|At (\S+)), x is (.*)\.$`)
	tableRow   = regexp.MustCompile(`^client (\d+) `)
)

// requireProof checks the table of a violation as a reader would. It returns false if the table says that calls are
// missing.
func (m machine) requireProof(t *testing.T, spans []span, report *linear.Report) (complete bool) {
	lines := report.Breach.Detail
	table := strings.Join(lines, "\n")
	require.LessOrEqual(t, len(lines), 7, table)
	require.Contains(t, table, "fits no order")
	if strings.Contains(table, linear.PictureFile) {
		require.NotNil(t, report.Picture)
		return false
	}
	start := tableStart.FindStringSubmatch(lines[0])
	since, _ := time.ParseDuration(start[1]) // 0 for "Initially"
	var shown, others []span                 // others lacks the wrong call's result
	omitted := slices.DeleteFunc(slices.Clone(spans), func(s span) bool { return s.ret <= since })
	for _, line := range lines[1:] {
		number, _ := strconv.Atoi(tableRow.FindStringSubmatch(line)[1])
		s := spans[number]
		if strings.Contains(line, "not returned") {
			s.ret = never
		}
		shown = append(shown, s)
		if strings.Contains(line, "fits no order") {
			s.ret = never
		}
		others = append(others, s)
		omitted = slices.DeleteFunc(omitted, func(s span) bool { return s.number == number })
	}
	states := strings.Split(start[2], " or ")
	for subset := range 1 << len(omitted) {
		calls := slices.Clone(shown)
		for i, s := range omitted {
			if subset>>i&1 == 1 {
				calls = append(calls, s)
			}
		}
		for _, state := range states {
			if m.hasOrder(state, calls) {
				t.Fatalf("from %s, the calls %+v have a valid order\n%s", state, calls, table)
			}
		}
	}
	fitsOthers := func(state string) bool { return m.hasOrder(state, others) }
	require.True(t, slices.ContainsFunc(states, fitsOthers), "the table blames the wrong call: %+v\n%s", spans, table)
	return true
}

// A write of the current value can still undo a concurrent write.
func TestWriteOfSameValue(t *testing.T) {
	const ms = time.Millisecond
	report := register().check([]span{
		{number: 0, in: "write b", out: "ok", call: 1 * ms, ret: 3 * ms},
		{number: 1, in: "write a", out: "ok", call: 2 * ms, ret: 4 * ms},
		{number: 2, in: "read", out: "a", call: 5 * ms, ret: 6 * ms},
	})
	require.Equal(t, linear.Legal, report.Verdict)
}

// If the proof needs more calls than fit into the table, the table says so and the picture has them.
func TestLongProof(t *testing.T) {
	h := linear.NewHistory(counter, func() time.Duration { return 0 })
	slow := h.Client(0).Begin("x", 0) // while it runs, the table cannot start from a known state
	for sum := range 70 {
		h.Client(1).Begin("x", 1).End(sum + 1)
	}
	stale := h.Client(2).Begin("x", 0)
	slow.End(70)
	stale.End(69)
	report := h.Check()
	require.Regexp(t, `^66 .* history\.html`, report.Breach.Detail[1])
	var page strings.Builder
	require.NoError(t, report.Picture(&page))
	for sum := range 70 {
		require.Contains(t, page.String(), `"→ `+strconv.Itoa(sum+1)+`"`)
	}
}

// If the times don't show whether calls overlap, the table numbers the events.
func TestEqualTimes(t *testing.T) {
	h := linear.NewHistory(register().Model, func() time.Duration { return 0 })
	h.Client(1).Begin("x", "write b").End("ok")
	h.Client(2).Begin("x", "read").End("a")
	lines := h.Check().Breach.Detail
	require.Contains(t, lines[1], "0.000s #1 to 0.000s #2")
	require.Contains(t, lines[2], "0.000s #3 to 0.000s #4")
}
