package main

import (
	"flag"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/terminal"
)

// forEachCommand runs a subtest for each command.
func forEachCommand(t *testing.T, test func(*testing.T, command)) {
	for _, g := range groups {
		for _, c := range g.commands {
			t.Run(c.name, func(t *testing.T) { test(t, c) })
		}
	}
}

// runWithoutCourse runs a command line in an empty folder.
func runWithoutCourse(t *testing.T, args ...string) (status int, printed string) {
	var out strings.Builder
	status = dispatch(t.Context(), sessionIn(t.TempDir(), &out), args)
	return status, out.String()
}

// mentionedFlag matches the flags in the forms of a command.
var mentionedFlag = regexp.MustCompile(`[ \[]-([a-z-]+)`)

// Each flag is either in the help, with a description and a placeholder in capitals, or its value is discarded.
func TestEachFlagWithAnEffectIsInTheHelp(t *testing.T) {
	forEachCommand(t, func(t *testing.T, c command) {
		var request helpRequest
		require.ErrorAs(t, c.run(t.Context(), session{}, []string{"-h"}), &request)
		status, help := runWithoutCourse(t, "help", c.name)
		require.Equal(t, statusOK, status)
		require.NotContains(t, help, "--", "flags have one dash")

		request.flags.VisitAll(func(f *flag.Flag) {
			entry := `(?m)^  -` + f.Name + `( [A-Z:]+)?\n {6}\S`
			if _, discarded := f.Value.(ignored); discarded {
				require.NotRegexp(t, entry, help)
			} else {
				require.Regexp(t, entry, help)
			}
		})
		for _, m := range mentionedFlag.FindAllStringSubmatch(c.args+" "+strings.Join(c.forms, " "), -1) {
			require.Contains(t, help, "\n  -"+m[1]+" ")
		}
	})
}

// Without its arguments, each command shows how it is used.
func TestUsageOfCommands(t *testing.T) {
	forEachCommand(t, func(t *testing.T, c command) {
		if c.name == "kv" { // it needs no arguments
			return
		}
		status, printed := runWithoutCourse(t, c.name)
		require.Equal(t, statusBroken, status)
		require.Contains(t, printed, "; usage: lab "+c.name+" ")
	})
}

// sessionIn returns a session in a folder, which prints everything to out.
func sessionIn(dir string, out io.Writer) session {
	return session{workspace: lab.Workspace{Dir: dir}, term: &terminal.Terminal{Out: out, Err: out}}
}
