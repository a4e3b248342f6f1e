package settings

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"

	"distlabs/grader/internal/disk"
)

// An Error is a mistake in a line of the file.
type Error struct {
	Line int
	Text string
}

func (e *Error) Error() string { return fmt.Sprintf("%s, line %d: %s", File, e.Line, e.Text) }

// MaxSize is the size limit of the file in bytes. A course's settings need only a few kilobytes.
const MaxSize = 1 << 20

// document returns the top node of the file, or nil if it contains only comments.
func document(raw []byte) (*yaml.Node, error) {
	if len(raw) > MaxSize {
		return nil, fmt.Errorf("%s is larger than the limit of %d MB: check that it contains only your settings",
			File, MaxSize>>20)
	}
	lines, err := linesOf(raw)
	if err != nil {
		return nil, err
	}
	input := &lineReader{lines: lines}
	decoder := yaml.NewDecoder(input)
	var top *yaml.Node
	for {
		var doc yaml.Node
		err := decoder.Decode(&doc)
		switch {
		case errors.Is(err, io.EOF):
			return top, nil
		case err != nil:
			return nil, syntaxError(err, lines[:input.started])
		case isEmpty(doc.Content[0]):
		case top != nil:
			return nil, &Error{doc.Line, "--- begins a second document: remove this line"}
		default:
			top = doc.Content[0]
		}
	}
}

// linesOf decodes the file. It refuses the characters that editors show as spaces, and that YAML does not accept for
// indentation.
func linesOf(raw []byte) ([]string, error) {
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimRight(string(disk.DecodeAny(raw)), "\x1a"))
	if strings.TrimSpace(text) == "" { // an editor may have failed to save it
		return nil, &Error{1, "the file is empty: restore it, or remove it to use the default labs and points"}
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		rest := strings.TrimLeftFunc(line, unicode.IsSpace)
		indent := line[:len(line)-len(rest)]
		switch {
		case strings.HasPrefix(line, `{\rtf`), strings.ContainsAny(line, "\x00\uFFFD"):
			return nil, &Error{i + 1, "some characters cannot be read: save the file as plain UTF-8 text"}
		case rest == "", rest[0] == '#':
			lines[i] = rest
		case strings.Contains(indent, "\t"):
			return nil, &Error{i + 1, "the line is indented with a tab: use two spaces per level"}
		case strings.Trim(indent, " ") != "":
			return nil, &Error{i + 1, "the line is indented with non-breaking spaces: use ordinary spaces"}
		default:
			lines[i] = strings.ReplaceAll(line, "\u00a0", " ")
		}
	}
	return lines, nil
}

// isEmpty reports whether a key has no value.
func isEmpty(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }
