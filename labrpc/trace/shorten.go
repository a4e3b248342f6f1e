package trace

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// shorten returns s in at most max bytes. It first omits the middle of lists and counts
// the missing elements, as in [a b … 37 more … z]. If the text is still too long, it omits
// the middle of the text. The beginning and the end always remain.
func shorten(s string, max int) string {
	for keep := 8; keep > 0 && len(s) > max; keep /= 2 {
		l := lists{text: s, keep: keep}
		s = l.all()
	}
	if len(s) <= max {
		return s
	}
	room := max - len("…")
	if room <= 0 {
		return ""
	}
	from, to := room*2/3, len(s)-(room-room*2/3)
	for from > 0 && !utf8.RuneStart(s[from]) {
		from--
	}
	for to < len(s) && !utf8.RuneStart(s[to]) {
		to++
	}
	return s[:from] + "…" + s[to:]
}

// lists shortens the lists in a text, such as {Term:1 Entries:[a b c]}. It keeps the first
// and the last elements. Brackets that do not match are no error.
type lists struct {
	text string
	at   int
	keep int // the number of elements at each end
}

func (l *lists) all() string {
	out := make([]byte, 0, len(l.text))
	for l.at < len(l.text) {
		if out = l.element(out); l.at < len(l.text) {
			out = append(out, l.next())
		}
	}
	return string(out)
}

func (l *lists) next() byte {
	l.at++
	return l.text[l.at-1]
}

// element appends the text up to the next space or closing bracket.
func (l *lists) element(out []byte) []byte {
	for l.at < len(l.text) {
		switch l.text[l.at] {
		case ' ', ']', '}', ')':
			return out
		case '"':
			quoted, err := strconv.QuotedPrefix(l.text[l.at:])
			if err != nil {
				quoted = `"`
			}
			out = append(out, quoted...)
			l.at += len(quoted)
		case '[':
			out = l.list(out)
		case '{', '(':
			out = l.group(append(out, l.next()))
		default:
			out = append(out, l.next())
		}
	}
	return out
}

// group appends the text up to and including the closing bracket.
func (l *lists) group(out []byte) []byte {
	for l.at < len(l.text) {
		if out = l.element(out); l.at < len(l.text) {
			out = append(out, l.next())
			if out[len(out)-1] != ' ' {
				break
			}
		}
	}
	return out
}

var missing = regexp.MustCompile(`^… (\d+) more …`)

// list appends a list, from its opening to its closing bracket.
func (l *lists) list(out []byte) []byte {
	out = append(out, l.next())
	var starts, counts []int // where each element begins in out, and how many it stands for
	for l.at < len(l.text) && l.text[l.at] != ']' {
		starts = append(starts, len(out))
		counts = append(counts, 1)
		if strings.HasPrefix(l.text[l.at:], "… ") {
			if m := missing.FindStringSubmatch(l.text[l.at:]); m != nil {
				counts[len(counts)-1], _ = strconv.Atoi(m[1]) // a number that is too large is the largest int
				out = append(out, m[0]...)
				l.at += len(m[0])
			}
		}
		if out = l.element(out); l.at < len(l.text) && l.text[l.at] != ']' {
			out = append(out, l.next())
		}
	}
	if n := len(starts); n > 2*l.keep+1 {
		omitted := 0
		for _, c := range counts[l.keep : n-l.keep] {
			omitted += c
		}
		end := string(out[starts[n-l.keep]:])
		out = fmt.Appendf(out[:starts[l.keep]], "… %d more … %s", omitted, end)
	}
	if l.at < len(l.text) {
		out = append(out, l.next())
	}
	return out
}
