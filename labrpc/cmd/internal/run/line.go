package run

import (
	"strings"
	"time"

	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/result"
)

// Print prints the result of one test in one line, with what a skipped test printed.
func (o *Outcome) Print(t *terminal.Terminal, verbose bool) {
	word := t.Paint(terminal.Green, "PASS")
	switch {
	case o.Late:
		word = t.Paint(terminal.Yellow, "SLOW")
	case o.Excused:
		word = t.Paint(terminal.Yellow, "NOTE")
	case !o.Passed:
		word = t.Paint(terminal.Red, "FAIL")
	case o.Skipped:
		word = t.Paint(terminal.Yellow, "SKIP")
	}
	t.Printf("%s  %-44s %6.2fs", word, o.Job.Test, o.Took.Seconds())
	if o.Best != nil && o.Passed {
		t.Printf("  (%s virtual)", o.Best.Virtual.Round(time.Millisecond))
	} else if !o.Passed && !o.Late && o.Rule != result.Assertion {
		t.Printf("  %s", o.Rule)
	}
	t.Printf("\n")
	if o.Late {
		t.Printf("      too slow under the race detector; this doesn't count as a failure\n")
	} else if o.Excused {
		t.Printf("      %s\n", terminal.Safe(o.Headline))
	}
	if o.Late && o.traffic != "" {
		t.Printf("      %s\n", terminal.Safe(o.traffic))
	}
	for _, line := range o.printed {
		t.Printf("      %s\n", terminal.Safe(line))
	}
	if !verbose {
		return
	}
	for line := range strings.Lines(o.Output) {
		t.Printf("      | %s\n", strings.TrimRight(line, "\r\n"))
	}
	if !o.Passed && !o.Late && !o.IsRecorded && o.Rule != result.Assertion { // the output has the other messages
		for _, line := range o.lines() {
			t.Printf("      %s\n", terminal.Safe(line))
		}
	}
}
