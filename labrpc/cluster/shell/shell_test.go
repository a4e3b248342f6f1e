package shell

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/term"
)

func TestLines(t *testing.T) {
	var out strings.Builder
	s := shell{usage: "say TEXT", out: &out, execute: func(args []string) error {
		if args[0] != "say" {
			return errors.New("no such command")
		}
		out.WriteString(strings.Join(args[1:], "|"))
		return nil
	}}
	for _, c := range []struct{ line, want string }{
		{"", ""},
		{"  say   x y ", "x|y"},
		{`say "a b" ""`, "a b|"},
		{`say "  \"you\"\n"`, "  \"you\"\n"},
		{`say "a`, "missing closing quote"},
		{"help", "say TEXT\n"},
	} {
		out.Reset()
		if err := s.line(c.line); err != nil {
			out.WriteString(err.Error())
		}
		require.Equal(t, c.want, out.String(), c.line)
	}
	out.Reset()
	require.ErrorContains(t, s.script(strings.NewReader("say a\nsay b\nx\nsay c\n")), "line 3: no such command")
	require.Equal(t, "ab", out.String())
}

// Long commands are in a file. Not all shells can redirect it to the standard input.
func TestRunFile(t *testing.T) {
	var out strings.Builder
	s := shell{out: &out, execute: func(args []string) error {
		if args[0] == "run" {
			return errors.New("no such command")
		}
		out.WriteString(strings.Join(args, "|") + "\n")
		return nil
	}}
	path := filepath.Join(t.TempDir(), "my commands")
	require.NoError(t, os.WriteFile(path, []byte("put x \"a b\"\r\nget x\n"), 0o666))
	require.NoError(t, s.command([]string{"run", path}))
	require.NoError(t, s.line(strconv.Quote(path)+" x"))
	require.NoError(t, s.line("run "+strconv.Quote(path)))
	require.Equal(t, "put|x|a b\nget|x\n"+path+"|x\nput|x|a b\nget|x\n", out.String())
	require.ErrorIs(t, s.line("run absent"), fs.ErrNotExist)
	require.ErrorContains(t, s.line("run"), "no such command")
}

func TestCompletionAndHistory(t *testing.T) {
	commands := shell{usage: "put KEY VALUE\nget KEY"}.commands()
	path := filepath.Join(t.TempDir(), "history")
	h := readHistory(path, commands)
	for _, line := range []string{"put apple 1", "put apricot 2", "get pear", "get pear", " "} {
		h.Add(line)
	}
	h = readHistory(path, commands)
	require.Equal(t, 3, h.Len())
	require.Equal(t, "get pear", h.At(0))
	for line, want := range map[string]string{
		"p":           "put ",
		"x":           "x",
		"":            "",
		"get p":       "get pear ",
		"get a":       "get ap",
		"get app":     "get apple ",
		"put apple 1": "put apple 1",
	} {
		completed, pos, ok := h.complete(line, len(line), '\t')
		require.True(t, ok)
		require.Equal(t, want, completed)
		require.Equal(t, len(want), pos)
	}
	completed, pos, _ := h.complete("get ap 5", 6, '\t')
	require.Equal(t, "get ap 5", completed)
	require.Equal(t, 6, pos)
	_, _, ok := h.complete("p", 1, 'u')
	require.False(t, ok)
}

// A terminal ignores the end of a very long line, so such a command must not be executed.
func TestLongLineIsNotExecuted(t *testing.T) {
	for length, want := range map[int]bool{100: false, maxTyped - 1: false, maxTyped: true, 3 * maxTyped: true} {
		terminal := term.NewTerminal(struct {
			io.Reader
			io.Writer
		}{strings.NewReader(strings.Repeat("ä", length) + "\r"), io.Discard}, "")
		line, err := terminal.ReadLine()
		require.NoError(t, err)
		require.Equal(t, want, cut(line), length)
	}
}
