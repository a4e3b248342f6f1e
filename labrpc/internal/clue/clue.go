// Package clue passes a likely cause of a failure from a test's process to the lab command.
//
// A run normally adds such a clue to its result. But a panic in one of the student's goroutines ends the process before
// there is a result, so the run also writes the clue to standard error right away.
package clue

import (
	"fmt"
	"io"
	"strings"
)

// marker begins like the lines of package testing, which the lab command doesn't show as the student's output.
const marker = "=== CLUE  "

// Write writes a clue, which must be a single line.
func Write(w io.Writer, text string) { fmt.Fprintln(w, marker+text) }

// Find returns the clues in a process's output.
func Find(output string) (clues []string) {
	for line := range strings.Lines(output) {
		if _, text, ok := strings.Cut(line, marker); ok {
			clues = append(clues, strings.TrimSpace(text))
		}
	}
	return clues
}
