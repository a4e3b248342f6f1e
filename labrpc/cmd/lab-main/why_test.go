package main

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/files"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/source"
	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/tool/why"
)

const votingProgram = `package votes

// vote votes once.
func vote(candidate string) bool {
	if votedFor != "" && votedFor != candidate {
		return false
	}
	votedFor = candidate
	votes++
	return true
}

var (
	votedFor string
	votes    int
)
`

// votes returns a command for the program, with a runner for its test.
func votes(t *testing.T, run voting) *explainer {
	p, err := why.NewProgram(source.New(map[string][]byte{"vote.go": []byte(votingProgram)}))
	require.NoError(t, err)
	c := &explainer{switched: &switched{
		session: sessionIn("", io.Discard),
		lab:     lab.Lab{Name: "lab9-votes", Self: "lab"},
		code:    p,
		out:     t.TempDir(),
	}}
	c.results, err = why.OpenResults(c.out, "votes")
	require.NoError(t, err)
	parts := []why.Part{{Name: "9A", Tests: []string{"TestVote9A"}}}
	c.engine = why.Engine{Program: p, Parts: parts, Runner: run, Results: c.results}
	return c
}

// A voting runs the test of the program, which fails without any statement.
type voting func(ctx context.Context, without int)

func (run voting) Test(ctx context.Context, t testprocess.Tests) (testprocess.Record, error) {
	if len(t.Without) > 0 {
		run(ctx, t.Without[0])
	}
	r := result.Result{Test: "TestVote9A", Passed: len(t.Without) == 0}
	if !r.Passed {
		r.Failure = &result.Failure{Cause: result.Violation, Rule: "OneVote", Text: "two votes"}
	}
	return testprocess.Record{Results: []result.Result{r}, Reached: []int{1, 2, 3, 4, 5}}, ctx.Err()
}

func (voting) Start(string, []int) why.Nodes { return noNodes{} }

type noNodes struct{}

func (noNodes) Ask(order.Request) (testprocess.Response, error) {
	return testprocess.Response{}, testprocess.ErrUnsupported
}

func (noNodes) Diagram() ([]byte, error) { return nil, errors.New("there is none") }

func (noNodes) Stop() {}

func TestPageOfAnswers(t *testing.T) {
	c := votes(t, nil)
	st, ok := c.code.At("vote.go", 5, 0)
	require.True(t, ok)
	a := why.Answer{
		Statement: st,
		Without:   []int{st.Number},
		Kind:      why.Safety,
		Test:      "TestVote9A",
		Seed:      7,
		Diagram:   []byte("<!DOCTYPE html><p>the run"),
		Failure: &result.Failure{
			Cause: result.Violation,
			Rule:  "OneVote",
			Text:  "node 0 voted for <b> and for c",
			At:    time.Second,
			Why:   "A node votes once.",
		},
	}
	require.NoError(t, c.save(&a))
	c.results.AddAnswer(a)
	p, err := c.writePage("9A", []leaveout.Statement{st})
	require.NoError(t, err)
	require.Equal(t, []int{1, 1, 0}, []int{p.Count, p.Explained, p.Late})
	for _, width := range []int{1200, 400} {
		page := browsertest.Open(t).Open(t, browsertest.FileURL(filepath.Join(c.out, "9A.html"), ""), width, 900)
		require.Equal(t, 1, page.Count("details"))
		require.Equal(t, "OneVote", page.Text(".safety .rule"))
		display := page.Eval(`getComputedStyle(document.querySelector(".printed")).display`)
		require.Equal(t, "none", display, "it is for paper")
		page.Click("summary")
		page.Settle()
		require.Contains(t, page.Text(".run"), "Without this line, OneVote is violated in TestVote9A:")
		require.Contains(t, page.Text(".run"), "node 0 voted for <b> and for c.")
		require.Contains(t, page.Text(".commands"), "lab replay lab9-votes TestVote9A -seed 7 -without vote.go:5:5")
		require.Equal(t, false, page.Eval("document.documentElement.scrollWidth > innerWidth"), "width %d", width)
		require.Equal(t, false, page.Eval(`getComputedStyle(document.querySelector(".run")).display == "none"`))
		require.Empty(t, page.Complaints())
	}
}

// The page grows with the answers. After Ctrl-C, it has those so far and those of other commands.
func TestInterruptedPage(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	var c *explainer
	page := func() string {
		text, err := files.Read(filepath.Join(c.out, "9A.html"))
		require.NoError(t, err)
		return string(text)
	}
	c = votes(t, func(ctx context.Context, without int) {
		if without > 1 { // the second line
			for !strings.Contains(page(), "OneVote") {
				time.Sleep(time.Millisecond)
			}
			interrupt()
			<-ctx.Done()
		}
	})
	lines := c.code.Lines([]int{1, 2, 3, 4, 5})
	require.Len(t, lines, 3)
	c.results.AddAnswer(why.Answer{Statement: lines[2], Kind: why.Stated, Text: "found by another command"})
	require.ErrorIs(t, c.page(ctx, "9A"), context.Canceled)
	browser := browsertest.Open(t).Open(t, browsertest.FileURL(filepath.Join(c.out, "9A.html"), ""), 1200, 900)
	rules := browser.Eval(`[...document.querySelectorAll(".rule")].map(e => e.textContent)`)
	require.Equal(t, []any{"OneVote", "no time", "found by another command"}, rules)
	require.Contains(t, browser.Text(".late"), "Time ran out before checking 1 line")
}

func TestParsePlace(t *testing.T) {
	for text, want := range map[string]codePlace{
		"vote.go:5":              {file: "vote.go", line: 5},
		"vote.go:5:":             {file: "vote.go", line: 5},
		"lab9-votes/vote.go:5:7": {file: "vote.go", line: 5, column: 7},
		"vote.go:5:5-19":         {file: "vote.go", line: 5, column: 5, side: "vote.go:5:5-19"},
		"vote.go:5:5=true":       {file: "vote.go", line: 5, column: 5, side: "vote.go:5:5=true"},
	} {
		p, err := parsePlace(text)
		require.NoError(t, err)
		require.Equal(t, want, p, text)
	}
	_, err := parsePlace("vote.go")
	require.EqualError(t, err, "vote.go is not a valid location; expected something like FILE.go:57")
}

// All answers share the time that the student gives, and it is real time.
func TestShare(t *testing.T) {
	c := explainer{limit: time.Hour, began: time.Now(), spent: 2 * time.Hour}
	require.Greater(t, c.share(why.LineTime, 3), 10*time.Minute)
	require.LessOrEqual(t, c.share(why.LineTime, 3), 20*time.Minute)
	c.began = c.began.Add(-2 * time.Hour)
	require.Equal(t, minAnswerTime, c.share(why.LineTime, 3))

	usual := explainer{spent: processors * time.Second}
	require.Equal(t, (why.LineTime-time.Second)/2, usual.share(why.LineTime, 2))
}

// A search that has found nothing continues if there was little time for it.
func TestFinalAnswers(t *testing.T) {
	var line, page explainer
	page.engine.First = "9A"
	short := why.Answer{Kind: why.Nothing, Tried: why.Tried{Time: time.Second}}
	require.False(t, line.final(&short, 4*time.Second))
	require.True(t, line.final(&short, 2*time.Second))
	require.True(t, page.final(&short, 4*time.Second))
	short.Tried.Unfinished = 1
	require.False(t, page.final(&short, time.Second))
	require.True(t, line.final(&why.Answer{Kind: why.Stated}, time.Hour))
}

// What a heading announces follows it.
func TestPartsHaveTheirTables(t *testing.T) {
	c := votes(t, nil)
	var out strings.Builder
	c.term.Out = &out
	st, ok := c.code.At("vote.go", 5, 0)
	require.True(t, ok)
	violated := &result.Failure{
		Cause: result.Violation,
		Rule:  "OneVote",
		Text:  "two votes",
		Why:   "A node votes once.",
	}
	raced := &result.Failure{
		Cause:  result.Raced,
		Text:   "two goroutines use votes at the same time",
		Detail: []string{"vote.go:5 changes it"},
	}
	c.printParts([]why.Answer{
		{Statement: st, Kind: why.Race, Failure: raced},
		{Statement: st, Kind: why.Safety, Test: "TestVote9A", Failure: violated},
		{Statement: st, Kind: why.Nothing, Tried: why.Tried{Tests: 3}},
		{Statement: st, Kind: why.Unreached},
	}, false)
	for paragraph := range strings.SplitSeq(strings.TrimSpace(out.String()), "\n\n") {
		heading, rest, _ := strings.Cut(paragraph, "\n")
		require.Equal(t, strings.HasSuffix(heading, ":"), rest != "", paragraph)
	}
	require.NotContains(t, out.String(), violated.Why, "it is the same for several parts")
}
