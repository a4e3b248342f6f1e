package main

import (
	"fmt"
	"strings"
)

// printDebug prints how to start a test in a debugger.
func (s session) printDebug(l lab, bin *binary, tests []string, o runOptions) error {
	if len(tests) > 1 {
		return fmt.Errorf("-debug needs one test, and these match: %s; choose one with -run", strings.Join(tests, ", "))
	}
	flags := "--sim.debug" // with only one dash, PowerShell would split a flag at its dot
	if o.seed != nil {
		flags += fmt.Sprintf(" --sim.seed=%d", *o.seed)
	}
	if o.realtime {
		flags += " --sim.realtime"
	}
	args := "--test.run=^" + tests[0] + "$ " + flags
	dir := l.rel(bin.dir)
	s.printf(`%[1]s is compiled without optimisation, so that a debugger shows all variables.

Delve, in the folder of the course:
  dlv exec --wd %[7]s %[3]s -- %[4]s

VS Code, in the configurations of .vscode/launch.json:
  {"name": "%[1]s", "type": "go", "request": "launch", "mode": "test",
   "program": "${workspaceFolder}/%[2]s", "args": ["%[5]s"]}

GoLand, in a new run configuration of the type Go Test:
  Test kind: Directory    Directory: %[2]s    Pattern: ^%[1]s$
  Program arguments: %[6]s

A debugger runs your files as go test does: the seed does not determine the order of a map, the case of a select,
or the order of simultaneous timers. If a failure of lab test depends on these, it may take several attempts.
`, tests[0], dir, quote(l.rel(bin.path)), args, strings.ReplaceAll(args, " ", `", "`), flags, quote(dir))
	return nil
}
