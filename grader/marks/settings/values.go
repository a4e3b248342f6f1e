package settings

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/hbollon/go-edlib"
	"go.yaml.in/yaml/v3"
)

// An entry is a key with its value.
type entry struct {
	key   string
	line  int
	value *yaml.Node
}

// A reader reads values, and collects all mistakes. After a mistake, a method returns the zero value.
type reader struct{ mistakes []*Error }

func (r *reader) fail(e entry, format string, args ...any) {
	r.mistakes = append(r.mistakes, &Error{e.line, fmt.Sprintf(format, args...)})
}

// entries returns the keys below a key. A list of names is read as keys without values.
func (r *reader) entries(e entry, example string) (all []entry) {
	lineOf := make(map[string]int) // by key
	add := func(key, value *yaml.Node) {
		if value.Kind == yaml.AliasNode {
			value = value.Alias
		}
		found := entry{key: key.Value, line: key.Line, value: value}
		if line, isRepeated := lineOf[found.key]; isRepeated {
			r.fail(found, "%s already appears on line %d: keep only one of them", found.key, line)
			return
		}
		lineOf[found.key] = found.line
		all = append(all, found)
	}
	items := []*yaml.Node{e.value}
	if e.value.Kind == yaml.SequenceNode {
		items = e.value.Content
	}
	for _, item := range items {
		switch {
		case isEmpty(item):
		case item.Kind == yaml.MappingNode:
			for pair := range slices.Chunk(item.Content, 2) {
				add(pair[0], pair[1])
			}
		case item.Kind == yaml.ScalarNode && item != e.value:
			add(item, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!null"})
		default:
			r.fail(entry{line: item.Line}, "%s must contain key-value pairs such as %q (with a space after "+
				"the colon), got %q", e.key, example, item.Value)
		}
	}
	return all
}

// known reports whether the key of an entry is one of some names. what describes them.
func (r *reader) known(e entry, what string, names []string) bool {
	const most = 8 // more names are not listed
	if slices.Contains(names, e.key) {
		return true
	}
	text := fmt.Sprintf("%q is not %s; did you mean %s?", e.key, what, nearest(e.key, names))
	if strings.Contains(e.key, ":") {
		text += " Put a space after the colon."
	}
	if len(names) <= most {
		text += " Choose from: " + strings.Join(names, ", ")
	}
	r.fail(e, "%s", text)
	return false
}

// text returns a value as one line.
func (r *reader) text(e entry) string {
	if e.value.Kind != yaml.ScalarNode {
		r.fail(e, "%s needs a single value: if it contains brackets or a colon, put it in double quotes", e.key)
		return ""
	}
	separates := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
	return strings.Join(strings.FieldsFunc(e.value.Value, separates), " ")
}

var numberSign = regexp.MustCompile(`^#[^ #]`)

// prose returns a text that students read.
func (r *reader) prose(e entry) string {
	if e.value.Style == 0 && numberSign.MatchString(e.value.LineComment) {
		r.fail(e, "%q is read as a comment: put the whole value in double quotes, or add a space after the #",
			e.value.LineComment)
	}
	return r.text(e)
}

// choice returns a value that is one of some words.
func (r *reader) choice(e entry, words ...string) string {
	word := entry{key: strings.ToLower(r.text(e)), line: e.line}
	const mostTypos = 2 // a more distant word may mean the opposite, like "ours" and "own"
	switch {
	case e.value.Kind != yaml.ScalarNode:
	case edlib.LevenshteinDistance(word.key, nearest(word.key, words)) > mostTypos:
		r.fail(e, "%q is not a valid value for %s. Choose from: %s", word.key, e.key, strings.Join(words, ", "))
	case r.known(word, "a valid value for "+e.key, words):
		return word.key
	}
	return ""
}

func (r *reader) boolean(e entry) *bool {
	word := r.choice(e, "true", "false", "yes", "no")
	return new(word == "true" || word == "yes")
}

// maxNumber limits all numbers, so that no product overflows.
const maxNumber = 100_000

var wholeNumber = regexp.MustCompile(`^(\d+)(?:[.,]0{1,2})? ?(%|points?)?$`)

// amount returns a whole number, and whether it is a percentage.
func (r *reader) amount(e entry, least int) (n int, percent bool) {
	text := r.text(e)
	if m := wholeNumber.FindStringSubmatch(text); m != nil {
		if n, err := strconv.Atoi(m[1]); err == nil && n >= least && n <= maxNumber {
			return n, m[2] == "%"
		}
	}
	if e.value.Kind == yaml.ScalarNode {
		r.fail(e, "%s must be a whole number from %d to %d, got %q", e.key, least, maxNumber, text)
	}
	return 0, false
}

// points returns a positive whole number.
func (r *reader) points(e entry) int {
	n, percent := r.amount(e, 1)
	if percent {
		r.fail(e, "%s must be a number without a %% sign", e.key)
	}
	return n
}

// percentage returns a number from 0 to 100. Any number but 0 needs a % sign, because it could be meant as points.
func (r *reader) percentage(e entry) int {
	text := r.text(e)
	if m := wholeNumber.FindStringSubmatch(text); m != nil {
		if n, err := strconv.Atoi(m[1]); err == nil && n <= 100 && (m[2] == "%" || n == 0) {
			return n
		}
	}
	if e.value.Kind == yaml.ScalarNode {
		r.fail(e, "%s must be a whole percentage from 0%% to 100%%, such as 10%%, got %q", e.key, text)
	}
	return 0
}

var fraction = regexp.MustCompile(`^(\d{1,6}(?:\.\d+|,\d{1,2})?) ?%?$`)

// weight returns a number that may have a fraction.
func (r *reader) weight(e entry) float64 {
	m := fraction.FindStringSubmatch(r.text(e))
	if m == nil {
		r.fail(e, "%s must be a number such as 40 or 12.5, got %q", e.key, e.value.Value)
		return 0
	}
	weight, _ := strconv.ParseFloat(strings.Replace(m[1], ",", ".", 1), 64) // the pattern has checked it
	return weight
}

// zone returns a time zone, or UTC after a mistake. Abbreviations such as EST are refused, because they have no summer
// time.
func (r *reader) zone(e entry) *time.Location {
	name := r.text(e)
	if zone, err := time.LoadLocation(name); err == nil && (name == "UTC" || strings.Contains(name, "/")) {
		return zone
	}
	if len(name) <= len("CEST") && !strings.EqualFold(name, "UTC") {
		r.fail(e, "%q is not a time zone name: use a name such as America/New_York, Europe/Berlin or UTC", name)
	} else {
		r.fail(e, "%q is not a time zone; did you mean %s? A zone is named after its largest city",
			name, nearest(name, zoneNames()))
	}
	return time.UTC
}
