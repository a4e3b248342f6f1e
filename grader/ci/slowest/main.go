// Slowest runs a go test command, and then lists its twenty slowest tests, so that we can see where CI's time goes.
// It writes the times of all tests and subtests to a file.
//
//	go run ./grader/ci/slowest out/times.tsv go test -json ./grader/...
//
// Like go test without -json, it prints the result of each package and the output of the tests that didn't pass. It
// fails if the command does.
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

const listed = 20

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "slowest:", err)
		os.Exit(1)
	}
}

func run(args []string, out io.Writer) error {
	if len(args) < 2 {
		return errors.New("missing file and command, such as: out/times.tsv go test -json ./grader")
	}
	cmd := exec.Command(args[1], args[2:]...)
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	tests := printResults(out, events)
	printSlowest(out, tests)
	var table []byte
	for _, test := range tests {
		table = fmt.Appendf(table, "%.2f\t%s\t%s\n", test.Elapsed, test.Package, test.Test)
	}
	return errors.Join(cmd.Wait(), os.WriteFile(args[0], table, 0o666))
}

// An event is a line of go test -json; see go doc test2json.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64 // seconds
}

// printResults prints each package's output when the package ends. It returns the last event of each test that ran.
func printResults(out io.Writer, events io.Reader) (finished []event) {
	held := make(map[string][]event) // by package, the output of everything that hasn't passed yet
	flush := func(pkg string) {
		for _, e := range held[pkg] {
			fmt.Fprint(out, e.Output)
		}
		delete(held, pkg)
	}
	lines := bufio.NewReader(events)
	for {
		line, err := lines.ReadBytes('\n')
		var e event
		switch {
		case json.Unmarshal(line, &e) != nil:
			fmt.Fprintf(out, "%s", line)
		case e.Action == "build-output":
			fmt.Fprint(out, e.Output)
		case e.Action == "output" && e.Output != "PASS\n":
			held[e.Package] = append(held[e.Package], e)
		case e.Action != "pass" && e.Action != "fail" && e.Action != "skip":
		case e.Test == "":
			flush(e.Package)
		default:
			if e.Action != "fail" {
				held[e.Package] = slices.DeleteFunc(held[e.Package], func(h event) bool { return h.Test == e.Test })
			}
			if e.Action != "skip" {
				finished = append(finished, e)
			}
		}
		if err != nil {
			break
		}
	}
	for pkg := range held { // the command was stopped
		flush(pkg)
	}
	return finished
}

// printSlowest lists the slowest tests. Go doesn't count parallel subtests in their parent's time, so a subtest is
// listed if it took longer than its parent.
func printSlowest(out io.Writer, tests []event) {
	slices.SortFunc(tests, func(a, b event) int {
		return cmp.Or(cmp.Compare(b.Elapsed, a.Elapsed), strings.Compare(a.Test, b.Test))
	})
	fmt.Fprintln(out, "The slowest tests, in real time:")
	var shown []event
	for _, test := range tests {
		isParent := func(e event) bool { return e.Package == test.Package && strings.HasPrefix(test.Test, e.Test+"/") }
		if len(shown) < listed && !slices.ContainsFunc(shown, isParent) {
			shown = append(shown, test)
			fmt.Fprintf(out, "%7.1f s  %s  %s\n", test.Elapsed, test.Package, test.Test)
		}
	}
}
