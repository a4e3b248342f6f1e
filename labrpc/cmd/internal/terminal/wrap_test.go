package terminal

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Lines are broken between words, also if they are written in pieces. Commands stay whole.
func TestWrap(t *testing.T) {
	var b strings.Builder
	s := &Terminal{Out: &b, paper: &wrapper{out: &b, width: 24}}
	s.Printf("    node 1 sent VICTORY to %s\n", "itself")
	s.Printf("%s  Test", "\x1b[31mFAIL\x1b[0m")
	s.Printf("  %s\n\n", "LastLongWordOfTheLine")
	s.Printf("    reproduce:  lab replay lab1-clocks TestEchoes1A\n")
	s.Printf("Continue? ")
	s.Printf("\r[====] 3 of 10 runs \x1b[K")
	s.Printf("\r\x1b[K")
	s.Printf("a %s\n", strings.Repeat("ä", 22))
	require.Equal(t, strings.Join([]string{
		"    node 1 sent VICTORY",
		"    to itself",
		"\x1b[31mFAIL\x1b[0m  Test",
		"LastLongWordOfTheLine",
		"",
		"    reproduce:  lab replay lab1-clocks TestEchoes1A",
		"Continue? \r[====] 3 of 10 runs \x1b[K\r\x1b[Ka " + strings.Repeat("ä", 22),
		"",
	}, "\n"), b.String(), fmt.Sprintf("%q", b.String()))
}

// Errors are broken in the same way, and what the quiz breaks itself is not broken again.
func TestNarrowTerminal(t *testing.T) {
	var b strings.Builder
	paper := &wrapper{out: &b, width: 60}
	text := strings.TrimSpace(strings.Repeat("some words of a text ", 12))
	s := &Terminal{Out: &b, Err: &b, paper: paper, errPaper: paper}
	s.Errorf("lab test: %s\n", text)
	s.PrintParagraph("a) ", text)
	lines := strings.Split(strings.TrimSpace(b.String()), "\n")
	require.Len(t, lines, 10)
	for i, line := range lines {
		require.LessOrEqual(t, len(line), 60)
		if i != 4 && i != 9 { // the last lines of the paragraphs
			require.Greater(t, len(line), 54, "%q", line)
		}
	}
}
