// Package shell implements the command line with which a person uses a service.
package shell

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/term"
)

// Run executes the command args. If args is empty, it reads commands from the standard input. In a terminal, the file
// history stores the typed lines. Any other input is executed until a command fails. Each line of usage describes a
// command and begins with its name.
func Run(usage string, execute func(args []string) error, args []string, history string) error {
	s := shell{usage: usage, execute: execute, out: os.Stdout}
	interrupted := make(chan os.Signal, 1)
	signal.Notify(interrupted, os.Interrupt)
	go func() {
		<-interrupted
		fmt.Fprintln(os.Stderr, "\nInterrupted. A command that got no reply may still be executed.")
		os.Exit(1)
	}()
	switch {
	case len(args) > 0:
		return s.command(args)
	case !term.IsTerminal(int(os.Stdin.Fd())):
		return s.script(os.Stdin)
	}
	return s.interactive(history)
}

type shell struct {
	usage   string
	execute func(args []string) error
	out     io.Writer
}

// commands returns the names of the commands.
func (s shell) commands() []string {
	names := []string{"help", "run"}
	for line := range strings.Lines(s.usage) {
		name, _, _ := strings.Cut(strings.TrimSpace(line), " ")
		names = append(names, name)
	}
	return names
}

// words splits a line at spaces. A word in double quotes may contain spaces and, as in Go, \n and \".
func words(line string) (words []string, err error) {
	for line = strings.TrimSpace(line); line != ""; line = strings.TrimSpace(line) {
		if line[0] != '"' {
			end := strings.IndexAny(line, " \t")
			if end < 0 {
				end = len(line)
			}
			words, line = append(words, line[:end]), line[end:]
			continue
		}
		quoted, err := strconv.QuotedPrefix(line)
		if err != nil {
			return nil, errors.New("missing closing quote")
		}
		word, err := strconv.Unquote(quoted)
		if err != nil {
			return nil, err
		}
		words = append(words, word)
		line = line[len(quoted):]
	}
	return words, nil
}

// line executes a line of commands that come from a person or a file.
func (s shell) line(text string) error {
	args, err := words(text)
	if err != nil || len(args) == 0 {
		return err
	}
	return s.command(args)
}

// command executes a command.
func (s shell) command(args []string) error {
	switch {
	case args[0] == "help":
		fmt.Fprintln(s.out, s.usage)
		return nil
	case args[0] == "run" && len(args) == 2:
		f, err := os.Open(args[1])
		if err != nil {
			return err
		}
		defer f.Close()
		return s.script(f)
	}
	return s.execute(args)
}

// script executes the lines of a file until one fails.
func (s shell) script(in io.Reader) error {
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 64<<20)
	for n := 1; lines.Scan(); n++ {
		if err := s.line(lines.Text()); err != nil {
			return fmt.Errorf("line %d: %w", n, err)
		}
	}
	return lines.Err()
}

// interactive executes what is typed until the end of the input.
func (s shell) interactive(history string) error {
	fmt.Fprintln(s.out, "Press Tab to complete commands and keys, or Ctrl-D to quit. \"run FILE\" runs the commands "+
		"in a file. Commands:\n"+s.usage)
	t := term.NewTerminal(struct {
		io.Reader
		io.Writer
	}{os.Stdin, os.Stdout}, "> ")
	h := readHistory(history, s.commands())
	t.History = h
	t.AutoCompleteCallback = h.complete
	for {
		line, err := readLine(t)
		if errors.Is(err, io.EOF) {
			fmt.Fprintln(s.out)
			return nil
		}
		if err != nil {
			return err
		}
		if cut(line) {
			fmt.Fprintf(s.out, "This command was not executed because typed lines are limited to %d characters. Save "+
				"it in a file and enter: run FILE\n", maxTyped-1)
		} else if err := s.line(line); err != nil {
			fmt.Fprintln(s.out, err)
		}
	}
}

// maxTyped is the number of characters after which a [term.Terminal] ignores the rest of a line.
const maxTyped = 4096

// cut reports whether characters at the end of a typed line may be missing.
func cut(line string) bool { return utf8.RuneCountInString(line) >= maxTyped }

// readLine reads a line. Only meanwhile, the terminal passes each key to the program, so that Ctrl-C
// works as usual during a command.
func readLine(t *term.Terminal) (string, error) {
	in := int(os.Stdin.Fd())
	before, err := term.MakeRaw(in)
	if err != nil {
		return "", err
	}
	defer term.Restore(in, before)
	if width, height, err := term.GetSize(int(os.Stdout.Fd())); err == nil && width > 0 {
		t.SetSize(width, height)
	}
	return t.ReadLine()
}
