package screen

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"distlabs/labrpc/internal/say"
)

// The colours, as parameters of the terminal's escape sequence.
const (
	bold = "1"
	dim  = "2"
	red  = "1;31"
	cyan = "36"
)

var escape = regexp.MustCompile(`\x1b\[[0-9;]*m`)

func (s Screen) paint(colour, text string) string {
	if !s.Colour || text == "" {
		return text
	}
	return say.Paint(colour, text)
}

// heightOf returns how many rows some lines take in a terminal with a width.
func heightOf(lines []string, width int) (rows int) {
	for _, line := range lines {
		rows += max(1, (length(escape.ReplaceAllString(line, ""))+width-1)/width)
	}
	return rows
}

// wrap breaks a text between words into at most a number of rows. The first row begins with first, the others with next.
func (s Screen) wrap(first, next, text string, most int) []string {
	rows := wrap(s.Code.WithFolders(plain(text)), s.Width-length(next), most)
	for i := range rows {
		if i == 0 {
			rows[i] = first + rows[i]
		} else {
			rows[i] = next + rows[i]
		}
	}
	return rows
}

// wrap breaks a text between words into at most a number of rows, and cuts what does not fit.
func wrap(text string, width, most int) (rows []string) {
	var wrapper say.Wrapper
	rows = strings.SplitN(wrapper.Wrap(strings.TrimSpace(text), width), "\n", max(1, most))
	for i, row := range rows {
		rows[i] = cut(strings.ReplaceAll(row, "\n", " "), width)
	}
	return rows
}

// longestWord is the length of a word that is cut rather than left out, in bytes.
const longestWord = 16

// cut shortens a text to a width, if possible between words.
func cut(text string, width int) string {
	if length(text) <= width {
		return text
	}
	text = string([]rune(text)[:width-1])
	if at := strings.LastIndexByte(text, ' '); at > 0 && at > len(text)-longestWord {
		text = text[:at+1]
	}
	return text + "…"
}

func length(text string) int { return utf8.RuneCountInString(text) }

// indentOf returns the spaces with which a line begins.
func indentOf(line string) string {
	const deepest = 8
	return line[:min(deepest, len(line)-len(strings.TrimLeft(line, " ")))]
}

var (
	// pointerMethod matches the name of a method as the runtime prints it.
	pointerMethod = regexp.MustCompile(`\(\*(\w+)(?:\[\.\.\.\])?\)\.(\w+)(?:\.(?:func|gowrap|deferwrap)?\d+|-range\d+)*`)

	// literal matches the suffix of a function literal's name.
	literal = regexp.MustCompile(`(?:\.(?:func|gowrap|deferwrap)?\d+|-range\d+)+$`)
)

var longNumber = regexp.MustCompile(`(^|[^\d.])\d{9,}(\d{4})`)

// shortNumbers keeps only the last digits of long numbers, which are usually random identifiers: "…6591".
func shortNumbers(text string) string { return longNumber.ReplaceAllString(text, "$1…$2") }

// plain turns "(*Raft).ticker.func1" into "Raft.ticker". It replaces control characters, because the student's code has
// produced some of the text.
func plain(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case unicode.IsControl(r):
			return utf8.RuneError
		}
		return r
	}, pointerMethod.ReplaceAllString(text, "$1.$2"))
}
