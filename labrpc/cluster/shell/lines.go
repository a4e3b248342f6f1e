package shell

import (
	"os"
	"slices"
	"strings"
)

// maxLines is the number of lines that are kept for the next time.
const maxLines = 1000

// A typed holds the lines that were typed in this and earlier sessions, the oldest first. It is the history of a
// [term.Terminal].
type typed struct {
	path     string
	lines    []string
	commands []string // their names, for the Tab key
}

func readHistory(path string, commands []string) *typed {
	text, _ := os.ReadFile(path) // there is none the first time
	lines := slices.Collect(strings.Lines(string(text)))
	for i, line := range lines {
		lines[i] = strings.TrimSuffix(line, "\n")
	}
	return &typed{path: path, lines: lines[max(0, len(lines)-maxLines):], commands: commands}
}

// Add adds a line. If it cannot be written, it is only missing the next time.
func (h *typed) Add(line string) {
	if strings.TrimSpace(line) == "" || len(h.lines) > 0 && line == h.lines[len(h.lines)-1] {
		return
	}
	h.lines = append(h.lines, line)
	os.WriteFile(h.path, []byte(strings.Join(h.lines[max(0, len(h.lines)-maxLines):], "\n")+"\n"), 0o600)
}

// Len returns the number of lines.
func (h *typed) Len() int { return len(h.lines) }

// At returns a line; 0 is the latest.
func (h *typed) At(i int) string { return h.lines[len(h.lines)-1-i] }

// complete completes the name of a command, or a key that was typed before, as far as it is clear.
func (h *typed) complete(line string, pos int, key rune) (string, int, bool) {
	if key != '\t' {
		return "", 0, false
	}
	before := strings.Fields(line[:pos])
	if pos == 0 || line[pos-1] == ' ' {
		before = append(before, "")
	}
	var known []string
	switch len(before) {
	case 1:
		known = slices.Clone(h.commands)
	case 2:
		for _, line := range h.lines {
			if words := strings.Fields(line); len(words) > 1 {
				known = append(known, words[1])
			}
		}
	}
	begun := before[len(before)-1]
	known = slices.DeleteFunc(known, func(word string) bool { return !strings.HasPrefix(word, begun) })
	if len(known) == 0 {
		return line, pos, true
	}
	common := known[0]
	for _, word := range known {
		for !strings.HasPrefix(word, common) {
			common = common[:len(common)-1]
		}
	}
	if slices.Min(known) == slices.Max(known) {
		common += " "
	}
	return line[:pos-len(begun)] + common + line[pos:], pos - len(begun) + len(common), true
}
