package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/facts"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/trace"
)

// A tally counts its requests, and applies each one.
type tally struct {
	env   *labrpc.Env
	count int64
}

func (s *tally) Add(_, _ *struct{}) {
	s.count++
	labrpc.Wrote(s, "count", true)
	s.env.Logf("count is %d", s.count)
	s.env.Apply(s.count, nil, "add")
}

// Two requests are due at the same instant, and the first one leads to a violation. The network still delivers the
// second one, but the history must not show its effects.
func TestHistoryEndsWithTheViolation(t *testing.T) {
	if labrpc.RaceEnabled {
		t.Skip("variables aren't watched under the race detector")
	}
	rejectApply := trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if e.Kind != trace.Apply {
			return nil
		}
		return trace.Rules{}.BrokenAt("NeverApplies", e, "node 0 applied index %d", e.N)
	})
	x := bareTest(t)
	x.result.Lab = "simtest"
	x.opt = Options{Nodes: 2, Checkers: []trace.Checker{rejectApply}}
	x.body = func(w *World) {
		w.Start(0, func(env *labrpc.Env) { env.Serve(&tally{env: env}) })
		w.Start(1, func(env *labrpc.Env) {
			for range 2 {
				go env.Peer(0).Call("tally.Add", new(struct{}), new(struct{}))
			}
		})
		w.Sleep(time.Second)
	}
	r := x.begin(1, nil)
	r.watch.isOn = true
	x.playAside(r)
	require.Equal(t, "node 0 applied index 1", r.verdict.failure.Text)

	arrivals := 0
	for _, e := range r.log.Trace().Events {
		if e.Arrives("tally.Add") {
			arrivals++
		}
	}
	require.Equal(t, 2, arrivals)

	var shown []string
	for _, a := range r.record().Acts() {
		shown = append(shown, screen.Sentence(&a.Row))
	}
	require.Len(t, shown, 2, shown)
	require.Contains(t, shown[0]+shown[1], "count 0 → 1")
	require.Contains(t, shown[0]+shown[1], "count is 1")
}

func TestALongStoryIsFoldedBeforeItIsCut(t *testing.T) {
	p := &Plot{story: []storyLine{{format: "The steps:"}, {format: "start"}}}
	tell := func(format string, arg func(i int) any) {
		for i := range 2 * mostStoryLines {
			p.story = append(p.story, storyLine{at: time.Second, format: format, args: []any{arg(i)}})
		}
	}
	early := []facts.Act{{Node: "node 0", Text: "prints: up"}}
	tell("refused, sent at %s", func(i int) any { return trace.Seconds(time.Duration(i) * time.Millisecond) })
	require.Equal(t, []string{
		"The steps:",
		"     0.000s  start",
		"               · node 0: prints: up",
		"     1.000s  (60 times) refused, sent at 0.059s",
	}, p.storyWith(early))

	tell("step %d", func(i int) any { return i })
	require.Equal(t, []string{
		"The steps:",
		"    " + screen.Omission().Text,
		"               · node 0: prints: up",
		"     1.000s  step 30",
	}, p.storyWith(early)[:4])
}
