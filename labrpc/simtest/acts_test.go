package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/result"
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

func (s *tally) Refuse(_ *struct{}, ok *bool) {
	*ok = false
	labrpc.Wrote(ok, "", false)
}

func (s *tally) Accept(_ *struct{}, ok *bool) {
	*ok = true
	labrpc.Wrote(ok, "", false)
}

// A test gets a wrong reply, and sends another request before it fails. The history must show the wrong reply.
func TestHistoryShowsTheCitedReply(t *testing.T) {
	if labrpc.RaceEnabled {
		t.Skip("variables aren't watched under the race detector")
	}
	var first int64
	citeFirst := trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		switch {
		case e.Kind == trace.Send && e.Reply && first == 0:
			first = e.ID
		case e.Kind == trace.Apply:
			b := trace.Rules{}.Broken("NeverRefuses", "node 0 refused")
			b.Cite(first)
			return b
		}
		return nil
	})
	x := bareTest(t)
	x.result.Lab = "simtest"
	x.opt = Options{Nodes: 2, Checkers: []trace.Checker{citeFirst}}
	x.body = func(w *World) {
		w.Start(0, func(env *labrpc.Env) { env.Serve(&tally{env: env}) })
		w.Start(1, func(env *labrpc.Env) {
			go func() {
				env.Peer(0).Call("tally.Refuse", new(struct{}), new(bool))
				env.Peer(0).Call("tally.Accept", new(struct{}), new(bool))
				env.Apply(1, nil, "done")
			}()
		})
		w.Sleep(time.Second)
	}
	r := x.begin(1, nil)
	r.watches = true
	x.playAside(r)
	shown := r.lastReplyOf(0, r.shownUntil())
	require.Len(t, shown, 1)
	require.Equal(t, "Refuse", screen.FunctionOf(shown[0].Place))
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
	r.watches = true
	x.playAside(r)
	require.Equal(t, "node 0 applied index 1", r.failure.Text)

	arrivals := 0
	for _, e := range r.log.Trace().Events {
		if e.Arrives("tally.Add") {
			arrivals++
		}
	}
	require.Equal(t, 2, arrivals)

	var shown []string
	for _, a := range r.acts() {
		shown = append(shown, screen.Sentence(&a.Row))
	}
	require.Len(t, shown, 2, shown)
	require.Contains(t, shown[0]+shown[1], "count 0 → 1")
	require.Contains(t, shown[0]+shown[1], "count is 1")
}

// A change that a node made once, long ago, must not give way to its routine.
func TestRareActsComeEarly(t *testing.T) {
	var acts []act
	for i, text := range []string{"forms", "avoids", "stabilises", "replies", "pings"} {
		a := act{Row: result.Row{Text: text}, moment: fields.Moment{At: time.Duration(i)}, order: i, times: 100}
		if i < 2 {
			a.times = 1
		}
		acts = append(acts, a)
	}
	var texts []string
	for _, a := range latestAndRarest(acts) {
		texts = append(texts, a.Text)
	}
	require.Equal(t, []string{"pings", "avoids", "replies", "forms", "stabilises"}, texts)

	acts[3].Place.Func, acts[4].Place.Func = "Ping", "Ping"
	require.Equal(t, "replies", latestAndRarest(acts)[4].Text, "a function's second act comes last")
}

func TestALongStoryIsFoldedBeforeItIsCut(t *testing.T) {
	p := &Plot{story: []storyLine{{format: "The steps:"}, {format: "start"}}}
	tell := func(format string, arg func(i int) any) {
		for i := range 2 * mostStoryLines {
			p.story = append(p.story, storyLine{at: time.Second, format: format, args: []any{arg(i)}})
		}
	}
	early := []act{{Row: result.Row{Node: "node 0", Text: "prints: up"}}}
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
