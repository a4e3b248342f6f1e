// Newtests selects the tests of a released suite that are worth running, because they execute code that no suite before
// it has.
//
//	newtests SEEN TABLE FILE...
//
// The files are the suite, and TABLE is its labs.go; a test that the table does not name is never run. A test is
// selected if it, or a declaration that it uses, is not yet in the file SEEN. Newtests adds these declarations to SEEN,
// and prints a regular expression for the selected tests. Comments and layout do not make a declaration new.
//
// The script .ci/released uses it, so that a release adds only its changed tests to the time of CI.
package main

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"

	"distlabs/grader/disk"
)

func main() {
	if len(os.Args) < 4 {
		fmt.Fprintln(os.Stderr, "usage: newtests SEEN TABLE FILE...")
		os.Exit(2)
	}
	tests, err := newTests(os.Args[1], os.Args[2], os.Args[3:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "newtests:", err)
		os.Exit(1)
	}
	fmt.Printf("^(%s)$\n", strings.Join(tests, "|"))
}

func newTests(seenFile, tableFile string, files []string) (selected []string, err error) {
	seen := make(map[string]bool)
	if err := disk.ReadJSON(seenFile, &seen); err != nil && !disk.Missing(err) {
		return nil, err
	}
	table, err := os.ReadFile(tableFile)
	if err != nil {
		return nil, err
	}
	s, err := readSuite(files)
	if err != nil {
		return nil, err
	}
	for _, test := range s.tests() {
		if !bytes.Contains(table, []byte(strconv.Quote(test))) {
			continue
		}
		before := len(seen)
		for _, d := range s.usedBy(test) {
			seen[d.hash] = true
		}
		if len(seen) > before {
			selected = append(selected, test)
		}
	}
	return selected, disk.WriteJSON(seenFile, seen)
}
