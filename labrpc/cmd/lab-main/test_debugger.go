package main

import (
	"fmt"
	"strings"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/terminal"
)

// printDebug prints how to start a test in a debugger.
func (s session) printDebug(suite *build.Suite, tests []string, o run.Options) error {
	if len(tests) > 1 {
		return fmt.Errorf("-debug needs a single test, but several match: %s; choose one with -run",
			strings.Join(tests, ", "))
	}
	flags := "--sim.debug" // with only one dash, PowerShell would split a flag at its dot
	if o.Seed != nil {
		flags += fmt.Sprintf(" --sim.seed=%d", *o.Seed)
	}
	if o.Realtime {
		flags += " --sim.realtime"
	}
	args := "--test.run=^" + tests[0] + "$ " + flags
	l := suite.Lab
	dir := l.Rel(suite.Binary.Dir)
	s.term.Printf(`%[1]s was compiled without optimisation, so your debugger can show every variable.

For Delve, run this in the course folder:
  dlv exec --wd %[7]s %[3]s -- %[4]s

For VS Code, add this configuration to .vscode/launch.json:
  {"name": "%[1]s", "type": "go", "request": "launch", "mode": "test",
   "program": "${workspaceFolder}/%[2]s", "args": ["%[5]s"]}

For GoLand, create a Go Test run configuration with these settings:
  Test kind: Directory    Directory: %[2]s    Pattern: ^%[1]s$
  Program arguments: %[6]s

In a debugger, as with plain go test, the seed doesn't control map iteration order, which select case runs,
or the order of simultaneous timers. A failure that depends on these may take several tries to reproduce.
The global functions of math/rand/v2 don't repeat their numbers there either, so use env.Rand() instead.
No pauses are inserted into your code, even with -pauses, so a failure that needs a pause won't appear.
`, tests[0], dir, terminal.Quote(l.Rel(suite.Binary.Path)), args,
		strings.ReplaceAll(args, " ", `", "`), flags, terminal.Quote(dir))
	return nil
}
