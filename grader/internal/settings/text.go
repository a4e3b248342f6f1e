package settings

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"

	"distlabs/grader/internal/charset"
)

// An Error is a mistake in a line of the file.
type Error struct {
	Line int
	Text string
}

func (e *Error) Error() string { return fmt.Sprintf("%s, line %d: %s", File, e.Line, e.Text) }

// document returns the top node of the file, or nil if it contains only comments.
func document(raw []byte) (*yaml.Node, error) {
	lines, err := linesOf(raw)
	if err != nil {
		return nil, err
	}
	decoder := yaml.NewDecoder(strings.NewReader(strings.Join(lines, "\n")))
	var top *yaml.Node
	for {
		var doc yaml.Node
		err := decoder.Decode(&doc)
		switch {
		case errors.Is(err, io.EOF):
			return top, nil
		case err != nil:
			return nil, syntaxError(err, lines)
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
	decoded, err := charset.Of(raw).NewDecoder().Bytes(raw)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", File, err)
	}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimRight(string(decoded), "\x1a"))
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

var yamlPlace = regexp.MustCompile(`^yaml: (?:line (\d+): )?`)

// syntaxError returns the error of the YAML parser with advice, and with the line that contains the mistake.
func syntaxError(err error, lines []string) error {
	line := 1
	if m := yamlPlace.FindStringSubmatch(err.Error()); m != nil && m[1] != "" {
		line, _ = strconv.Atoi(m[1]) // digits
	}
	// The parser may name the line at which a block begins. The mistake is where the text stops being valid.
	for end := len(lines); end > 0; end-- {
		if yaml.Unmarshal([]byte(strings.Join(lines[:end-1], "\n")), new(yaml.Node)) == nil {
			line = end
			break
		}
	}
	line = min(line, len(lines))
	text := fmt.Sprintf("%q is not valid YAML here (%s). Check the indentation, the brackets and the space after "+
		"each colon. Put double quotes around any value that contains a colon or starts with a symbol",
		strings.TrimSpace(lines[line-1]), yamlPlace.ReplaceAllString(err.Error(), ""))
	return &Error{line, text}
}

// isEmpty reports whether a key has no value.
func isEmpty(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }
