package main

import (
	"bytes"
	"context"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/tool/quiz"
	"distlabs/labrpc/tool/why"
)

func question(id string, right int) quiz.Question {
	return quiz.Question{
		ID:      id,
		Subject: "4A: votes",
		Facts:   []string{"TestVotes fails:", "    Server 1 votes twice."},
		Ask:     "Which change causes this?",
		Options: []quiz.Option{{
			Lines:  []string{"server 1 → server 2: vote", "→ server 2 votes twice"},
			Reason: []string{"This run passes."},
		}, {
			Lines:  []string{"server 2: crash"},
			Reason: []string{"This run passes, too."},
		}},
		Right:  right,
		Reason: []string{"Without it, " + id + " is wrong."},
		More:   id,
	}
}

// play returns what is printed for some input.
func play(t *testing.T, ctx context.Context, in io.Reader, all ...quiz.Question) (string, *examiner) {
	results, err := why.OpenResults(t.TempDir(), "votes")
	require.NoError(t, err)
	var out bytes.Buffer
	term := &examiner{
		session:   session{term: &terminal.Terminal{In: in, Out: &out}},
		lab:       lab.Lab{Self: "lab", Name: "lab4-raft"},
		results:   results,
		questions: 3,
	}
	questions := make(chan quiz.Question, len(all))
	for _, q := range all {
		questions <- q
	}
	close(questions)
	term.play(ctx, questions)
	return out.String(), term
}

func TestPlay(t *testing.T) {
	typed := strings.NewReader("x\n A \na\n")
	out, term := play(t, t.Context(), typed, question("raft.go:8:2", 0), question("raft.go:9:2", 1))
	require.Equal(t, []int{2, 1}, []int{term.asked, term.right})
	for _, text := range []string{
		"Question 1 of 3 · 4A: votes\n\nTestVotes fails:\n    Server 1 votes twice.\n",
		"a) server 1 → server 2: vote\n   → server 2 votes twice\n",
		"Enter a letter from a to b, or q to quit.\n",
		"\nCorrect.\nWithout it, raft.go:8:2 is wrong.\n",
		"\nNot quite. The correct answer is b.\nThis run passes.\n\nWithout it, raft.go:9:2 is wrong.\n",
		"lab why lab4-raft raft.go:9:2\n",
		"Run the quiz again for a different set.\nYou got 1 of 2 right.\n",
	} {
		require.Contains(t, out, text)
	}
}

// The quiz ends with the score after q, at the end of the input, and after Ctrl-C.
func TestEnd(t *testing.T) {
	for _, in := range []string{"a\nq\n", "a\n", "a\nQUIT"} {
		out, _ := play(t, t.Context(), strings.NewReader(in), question("raft.go:8:2", 0), question("raft.go:9:2", 1))
		require.True(t, strings.HasSuffix(out, "\nYou got 1 of 1 right.\n"), out)
	}
	ctx, cancel := context.WithCancel(t.Context())
	in, typed := io.Pipe()
	go func() {
		io.WriteString(typed, "b\n")
		cancel()
	}()
	out, _ := play(t, ctx, in, question("raft.go:8:2", 0), question("raft.go:9:2", 1))
	require.Regexp(t, `(^|\n)You got 0 of [01] right.\n$`, out)
}

// The progress changes one line of a terminal. Elsewhere, it has few lines.
func TestPreparing(t *testing.T) {
	for isLive, want := range map[bool]string{
		true:  "^(\r\x1b\\[K|\rPreparing a question: [^\n]*\x1b\\[K)+$",
		false: "^(Preparing a question: .*\n)?$",
	} {
		results, err := why.OpenResults(t.TempDir(), "votes")
		require.NoError(t, err)
		var out bytes.Buffer
		x := &examiner{session: session{term: &terminal.Terminal{Out: &out, IsLive: isLive}}, results: results}
		questions := make(chan quiz.Question)
		go func() {
			time.Sleep(300 * time.Millisecond)
			questions <- question("raft.go:8:2", 0)
		}()
		_, ok := x.next(t.Context(), questions)
		require.True(t, ok)
		require.Regexp(t, want, out.String())
	}
}

// A student answers with the keyboard. The answers remain when the page is loaded again.
func TestPageOfQuestions(t *testing.T) {
	b := browsertest.Open(t)
	path := filepath.Join(t.TempDir(), "quiz.html")
	var out bytes.Buffer
	term := &examiner{session: sessionIn("", &out), lab: lab.Lab{Self: "lab", Name: "lab4-raft"}, questions: 3}
	writeQuiz := func() {
		questions := make(chan quiz.Question, 2)
		questions <- question("raft.go:8:2", 0)
		questions <- question("<b>raft.go:9:2", 1)
		close(questions)
		require.NoError(t, term.writePage(t.Context(), path, questions))
	}
	writeQuiz()
	require.Contains(t, out.String(), path)
	require.Contains(t, out.String(), "only 2 of 3 questions, because")

	p := b.Open(t, browsertest.FileURL(path, ""), 1000, 1600)
	require.Equal(t, 2, p.Count("form"))
	require.Equal(t, 0, p.Count(".reason:not([hidden])"))
	press := func(key string, code int, text string) { // with its code, a key moves the focus or presses a button
		down := map[string]any{"type": "keyDown", "key": key, "windowsVirtualKeyCode": code, "text": text}
		up := map[string]any{"type": "keyUp", "key": key, "windowsVirtualKeyCode": code}
		p.Do("Input.dispatchKeyEvent", down)
		p.Do("Input.dispatchKeyEvent", up)
	}
	press("Tab", 9, "")
	press("ArrowDown", 40, "") // the second option
	press("Tab", 9, "")
	press("Enter", 13, "\r")
	require.Contains(t, p.Text(".verdict"), "Not quite. The correct answer is a.")
	require.Equal(t, "0 of 1 correct so far.", p.Text("#score"))
	require.Equal(t, 1, p.Count(".wrong"))
	p.Click("form:last-of-type label:last-of-type input")
	p.Click("form:last-of-type button")
	require.Equal(t, "The quiz is over. You got 1 of 2 right.", p.Text("#score"))
	p.Reload()
	require.Equal(t, 2, p.Count(".reason:not([hidden])"))
	require.Equal(t, "The quiz is over. You got 1 of 2 right.", p.Text("#score"))
	require.Contains(t, p.Text("footer"), "only 2 of 3 questions, because")

	writeQuiz()
	p.Reload()
	require.Zero(t, p.Count(".reason:not([hidden]), input:checked"), "the answers belong to the earlier quiz")
	require.Empty(t, p.Complaints())
}

// If there are no questions, -page gives the same reason as the terminal quiz.
func TestPageWithoutQuestions(t *testing.T) {
	path := filepath.Join(t.TempDir(), "quiz.html")
	var out bytes.Buffer
	term := &examiner{session: sessionIn("", &out), lab: lab.Lab{Self: "lab", Name: "lab4-raft"}, questions: 3}
	questions := make(chan quiz.Question)
	close(questions)
	require.NoError(t, term.writePage(t.Context(), path, questions))
	require.Contains(t, out.String(), "FILE:LINE")
	require.NoFileExists(t, path)
}

func TestErrorIsNotBlamedOnTooFewQuestions(t *testing.T) {
	var out bytes.Buffer
	term := &examiner{session: sessionIn("", &out), questions: 3}
	term.waitForMaker = func() error { return io.ErrShortWrite }
	questions := make(chan quiz.Question)
	close(questions)
	require.NoError(t, term.writePage(t.Context(), filepath.Join(t.TempDir(), "quiz.html"), questions))
	term.term.In = strings.NewReader("")
	term.play(t.Context(), questions)
	require.Equal(t, 2, strings.Count(out.String(), "because of the error below"))
	require.NotContains(t, out.String(), "too few")
	require.Contains(t, term.noMore(1), "only 1 of 3 questions, because lab quiz stopped with an error")
}
