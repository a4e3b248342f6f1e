package settings

import (
	"fmt"
	"io"
	"regexp"
	"sort"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A lineReader gives the parser at most one line at a time, so that we know how far it got before an error.
type lineReader struct {
	lines   []string
	started int    // the number of lines that have been read, at least in part
	unread  string // the rest of the last of these
}

func (r *lineReader) Read(p []byte) (int, error) {
	for r.unread == "" {
		if r.started == len(r.lines) {
			return 0, io.EOF
		}
		r.unread = r.lines[r.started]
		if r.started++; r.started < len(r.lines) {
			r.unread += "\n"
		}
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

var yamlPlace = regexp.MustCompile(`^yaml: (?:line (\d+): )?`)

// syntaxError returns the YAML parser's error with advice, and with the line that contains the mistake. It needs the
// lines that the parser has read.
func syntaxError(err error, lines []string) error {
	line := mistakenLine(lines)
	text := fmt.Sprintf("%q is not valid YAML here (%s). Check the indentation, the closing quotes and brackets, "+
		"and the space after each colon. Put double quotes around any value that contains a colon or starts "+
		"with a symbol",
		strings.TrimSpace(lines[line-1]), yamlPlace.ReplaceAllString(err.Error(), ""))
	return &Error{line, text}
}

// mistakenLine returns the number of the line at which the text stops being valid. The parser's error isn't enough,
// because it may name the line at which the enclosing block begins.
func mistakenLine(lines []string) int {
	parsedBytes := 0
	parseFirst := func(count int) error {
		text := strings.Join(lines[:count], "\n")
		parsedBytes += len(text)
		return yaml.Unmarshal([]byte(text), new(yaml.Node))
	}

	// Remove one line at a time. Bisection could blame a correct value that spans several lines.
	var err error
	line := len(lines)
	for ; line > 1 && parsedBytes < 3*MaxSize; line-- {
		isComment := lines[line-1] == "" || lines[line-1][0] == '#'
		if isComment && line < len(lines) {
			continue // the parser got past it
		}
		if err = parseFirst(line - 1); err == nil {
			return line
		}
	}
	if line == 1 {
		return 1
	}

	// A quote or bracket has been open for so long that going on would take quadratic time. The error usually names
	// its line or the previous one, so bisect from there.
	valid := 0
	if m := yamlPlace.FindStringSubmatch(err.Error()); m != nil {
		named, _ := strconv.Atoi(m[1]) // 0 if it names no line
		for _, count := range []int{named - 1, named} {
			if count > 0 && count < line && parseFirst(count) == nil {
				valid = count
			}
		}
	}
	return valid + sort.Search(line-valid, func(i int) bool { return parseFirst(valid+i) != nil })
}
