package labcheck

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// panicking is a file of a submission. The variable PANIC of the environment selects the place that panics.
const panicking = `package election

import (
	"os"
	"sync"
)

func panicIn(place string) {
	if os.Getenv("PANIC") == place {
		c := make(chan int)
		close(c)
		close(c)
	}
}

func endIn(place string) {
	if os.Getenv("PANIC") == place {
		new(sync.Mutex).Unlock()
	}
}
`

// lab test and the reports of the grader have the same advice about a panic, wherever it is caught.
func TestAdviceAboutPanics(t *testing.T) {
	runnertest.Slow(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab2-election")
	require.NoError(t, err)
	files, err := course.Reference(lab)
	require.NoError(t, err)
	text := string(files["coordinator.go"])
	for head, line := range map[string]string{
		"\nfunc (c *Client) Lock() bool {\n": `endIn("mutex"); go panicIn("goroutine")`,
		"\nfunc (c *Client) Unlock() {\n":    `panicIn("method")`,
		"\nfunc (c *Coordinator) Request(args *electionapi.RequestArgs, reply *electionapi.Ack) {\n": `panicIn("handler")`,
	} {
		require.Contains(t, text, head)
		text = strings.Replace(text, head, head+line+"\n", 1)
	}
	files["coordinator.go"], files["panicking.go"] = []byte(text), []byte(panicking)

	dir := t.TempDir()
	overlay, err := course.Overlay(lab, files, nil, nil, filepath.Join(dir, "student"))
	require.NoError(t, err)
	program := programOf(t, "lab-main")

	suite, err := course.Build(lab, intake.Of("student", files), lab.Hidden(), filepath.Join(dir, "grader"))
	require.NoError(t, err)
	bin, err := suite.Binary(t.Context(), false)
	require.NoError(t, err)

	for place, want := range map[string]struct{ rule, message string }{
		"method":    {result.BodyPanic, "panic: close of closed channel"},
		"handler":   {result.HandlerPanic, "panic: close of closed channel"},
		"goroutine": {stack.Panic, "panic: close of closed channel"},
		"mutex":     {stack.Panic, "fatal error: sync: unlock of unlocked mutex"},
	} {
		t.Run(place, func(t *testing.T) {
			message := stack.Explain(want.message)
			run := exec.Command(program, "test", lab.Dir, "-run", "TestOneClient2A",
				"-course", course.Root, "-overlay", overlay.File, "-race=false")
			run.Dir = dir
			run.Env = append(os.Environ(), "PANIC="+place)
			out, err := run.CombinedOutput()
			require.Error(t, err)
			words := strings.Join(strings.Fields(string(out)), " ") // the screen breaks lines
			for _, part := range []string{want.rule, message.Text, message.Why} {
				require.Contains(t, words, part)
			}

			bin := *bin
			bin.Env = append(bin.Env, "PANIC="+place)
			o, err := course.RunOnce(t.Context(), &bin, marks.Test{Name: "TestThreeMessagesAnEntry2A"},
				marks.RunConfig{Seed: 1, Processors: 1})
			require.NoError(t, err)
			require.Equal(t, marks.Fail, o.Verdict)
			require.Equal(t, want.rule, o.Failures[0].Rule)
			require.Contains(t, o.Failures[0].Text, message.Text)
			require.Equal(t, message.Why, o.Failures[0].Why)
		})
	}
}
