package main

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/tool/browsertest"
	"distlabs/labrpc/tool/quiz"
)

// A student answers with the keyboard. The answers remain when the page is loaded again.
func TestPageOfQuestions(t *testing.T) {
	b := browsertest.Open(t)
	path := filepath.Join(t.TempDir(), "quiz.html")
	var out bytes.Buffer
	term := &examiner{session: sessionIn("", &out), lab: lab.Lab{Self: "lab", Name: "lab4-raft"}, questions: 3}
	questions := make(chan quiz.Question, 2)
	questions <- question("raft.go:8:2", 0)
	questions <- question("<b>raft.go:9:2", 1)
	close(questions)
	require.NoError(t, term.writePage(t.Context(), path, questions))
	require.Contains(t, out.String(), path)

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
	require.Equal(t, "1 of 2 correct so far.", p.Text("#score"))
	p.Reload()
	require.Equal(t, 2, p.Count(".reason:not([hidden])"))
	require.Equal(t, "1 of 2 correct so far.", p.Text("#score"))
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
