package diagnose

import (
	"path/filepath"
	"strings"
)

// Assertion explains the message of an assertion library. testify writes
// blocks with labels ("Error Trace:", "Error:", "Messages:"). Any other text is a
// sentence and further lines.
func Assertion(text string) (f Explanation) {
	blocks := labelled(text)
	if len(blocks["Error"]) == 0 {
		lines := nonBlank(strings.Split(text, "\n"))
		if len(lines) == 0 {
			lines = []string{"the test failed without a message"}
		}
		f.Text, f.Detail = lines[0], lines[1:]
		return f
	}
	f.Text = blocks["Error"][0]
	f.Detail = blocks["Error"][1:]
	if words := blocks["Messages"]; len(words) > 0 {
		f.Text = strings.Join(words, " ") + ": " + f.Text
	}
	if at := blocks["Error Trace"]; len(at) > 0 {
		f.Text = filepath.Base(at[0]) + ": " + f.Text
	}
	return f
}

// labelled parses lines of the form "\tLabel:\ttext" and their continuation lines.
func labelled(text string) map[string][]string {
	blocks := make(map[string][]string)
	label := ""
	for line := range strings.SplitSeq(text, "\n") {
		head, rest, ok := strings.Cut(strings.TrimPrefix(line, "\t"), "\t")
		if !ok {
			continue
		}
		if name, colon := strings.CutSuffix(strings.TrimSpace(head), ":"); colon {
			label = name
		}
		if rest = strings.TrimRight(rest, " \t"); label != "" && strings.TrimSpace(rest) != "" {
			blocks[label] = append(blocks[label], rest)
		}
	}
	return blocks
}

func nonBlank(lines []string) (out []string) {
	for _, line := range lines {
		if line = strings.TrimSpace(line); line != "" {
			out = append(out, line)
		}
	}
	return out
}
