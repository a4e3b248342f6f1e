package trace_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

var update = flag.Bool("update", false, "rewrite the golden files in testdata")

// golden compares got with a file in testdata. With -update it writes the file.
func golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o666))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Empty(t, cmp.Diff(strings.ReplaceAll(string(want), "\r\n", "\n"), got),
		"go test -update rewrites %s; review it as prose", file)
}

func textOf(t *testing.T, tr trace.Trace, opt trace.TextOptions) string {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, trace.WriteText(&out, tr, opt))
	return out.String()
}

func TestTextGolden(t *testing.T) {
	golden(t, "lamport.txt", textOf(t, lamport(), trace.TextOptions{}))
	golden(t, "election.txt", textOf(t, election(), trace.TextOptions{}))
	golden(t, "window.txt", textOf(t, election(), trace.TextOptions{Around: 77, Window: 8}))
	golden(t, "one-node.txt", textOf(t, election(), trace.TextOptions{Nodes: []int{4}}))
	golden(t, "empty.txt", textOf(t, trace.Trace{}, trace.TextOptions{}))
}

func TestTextOfACutTraceSaysWhatIsGone(t *testing.T) {
	tr := long(1000, 0)
	tr.Events = tr.Events[900:]
	require.Contains(t, textOf(t, tr, trace.TextOptions{}), "...  900 events before\n")
	text := textOf(t, tr, trace.TextOptions{Around: 950, Window: 20})
	require.Contains(t, text, "...  934 events before\n")
	require.Contains(t, text, "...  46 events after\n")
	for _, around := range []int64{-5, 1, 1000, 99999} {
		require.Equal(t, 20, strings.Count(textOf(t, tr, trace.TextOptions{Around: around, Window: 20}), "hello"))
	}
}

func TestTextCannotPlayWithTheTerminal(t *testing.T) {
	tr := hostile()
	text := textOf(t, tr, trace.TextOptions{})
	for _, r := range text {
		require.True(t, r == '\n' || r >= ' ' && r != 0x7f && r != '\u202e' && r != '\u2028', "%U got through", r)
	}
	require.Contains(t, text, `\x1b[2J`)
	require.Equal(t, len(tr.Events)+3, strings.Count(text, "\n"), "three lines, and one for each event")
	require.Contains(t, textOf(t, election(), trace.TextOptions{Colour: true}), "\x1b[1;31mviolation\x1b[0m")
}

// The text shows the evidence of a violation with the events around it, and marks it.
func TestTextShowsTheEvidence(t *testing.T) {
	tr := long(1000, 800)
	contents := "[" + strings.Repeat("1234 ", 500) + "1234]"
	tr.Events[299].Payload = plain(contents)
	tr.Header.Evidence = []int64{300}
	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, tr.Header, tr.Events))
	tr, err := trace.Read(&file)
	require.NoError(t, err)

	text := textOf(t, tr, trace.TextOptions{Around: 800})
	require.Regexp(t, `(?m)^LogMatching at 0\.560s: they differ$`, text)
	require.Regexp(t, `(?m)^>    300 .*\[1234 .* … \d+ more … .*1234\]$`, text)
	require.Equal(t, 1, strings.Count(text, "\n>"))
	require.Regexp(t, `(?m)^ +\.\.\.  \d+ events between$`, text)
	require.NotContains(t, textOf(t, tr, trace.TextOptions{Around: 700}), "\n>")

	text = textOf(t, tr, trace.TextOptions{Around: 300, Window: 1})
	require.Contains(t, text, contents, "one event is shown in full")
	require.NotContains(t, text, "hello 300\n")
}

func TestTimesHaveMicrosecondsOnlyWhereTheyAreNeeded(t *testing.T) {
	var tr trace.Trace
	for i, at := range []time.Duration{0, 1_200_000, 1_400_000, 1_400_000, 1_600_000, 3_499_999, 9_000_000} {
		e := trace.Event{ID: int64(i + 1), At: at, Kind: trace.Note, Node: trace.Nobody, Text: "x"}
		tr.Events = append(tr.Events, e)
	}
	var got []string
	for _, line := range strings.Split(textOf(t, tr, trace.TextOptions{}), "\n")[2:9] {
		got = append(got, strings.Fields(line)[1])
	}
	require.Equal(t, []string{"0.000", "0.001200", "0.001400", "0.001400", "0.002", "0.003", "0.009"}, got)
}
