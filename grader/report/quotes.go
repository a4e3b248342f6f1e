package report

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
)

// A quote is a line of the student's code.
type quote struct {
	Title  string // as the message names it, such as "write at lamport.go:31 in (*Clock).Tick"
	Number int
	Text   string
	file   string
}

// mention matches a source position in a message. Its groups are the file, the line and the function, if there is one.
var mention = regexp.MustCompile(`(?:(?:read|write) at )?([\pL\d_./-]+\.go):(\d+)(?:,? in (?:\(\*\w+\)\.)?(\w+)(?:\.\w+)*)?`)

// quotesFor returns the lines that a failure's message names. If it names none, quotesFor returns the last lines in the
// failure's story, with a caption that says so.
func quotesFor(g *marks.Grade, f marks.Failure) (caption string, quotes []quote) {
	if quotes := quotesIn(g, append([]string{f.Text}, f.Detail...)...); quotes != nil {
		return "", firstLines(quotes)
	}
	// A story marks what the student's code did with a dot. Earlier steps usually involve other, innocent nodes.
	for _, line := range slices.Backward(f.Story()) {
		if strings.Contains(line, "· ") {
			quotes = append(quotes, quotesIn(g, line)...)
		} else if quotes != nil {
			break
		}
	}
	if quotes == nil {
		return "", nil
	}
	quotes = firstLines(quotes)
	slices.Reverse(quotes)
	return "This code ran shortly before the failure, but the bug itself may be elsewhere:", quotes
}

// firstLines returns the first few quotes that show different lines.
func firstLines(quotes []quote) (first []quote) {
	const most = 3
	for _, q := range quotes {
		isSame := func(other quote) bool { return q.file == other.file && q.Number == other.Number }
		if len(first) < most && !slices.ContainsFunc(first, isSame) {
			first = append(first, q)
		}
	}
	return first
}

// quotesIn returns the student's lines that some messages name, in order.
func quotesIn(g *marks.Grade, messages ...string) (quotes []quote) {
	const longest = 200 // bytes
	for _, m := range mention.FindAllStringSubmatch(strings.Join(messages, "\n"), -1) {
		file := fileNamed(g, m[1], m[3])
		lines := decision.LinesOf(g.Code[file])
		n, _ := strconv.Atoi(m[2]) // an overflow is out of range, too
		if file == "" || n < 1 || n > len(lines) {
			continue
		}
		text := strings.TrimSpace(lines[n-1])
		if len(text) > longest {
			text = strings.ToValidUTF8(text[:longest], "") + "…"
		}
		quotes = append(quotes, quote{Title: m[0], Number: n, Text: text, file: file})
	}
	return quotes
}

// fileNamed returns the path of the student's file that has a name and contains an identifier. Two labs can have files
// with the same name, so it returns "" rather than guess.
func fileNamed(g *marks.Grade, name, identifier string) string {
	var found []string
	for file, text := range g.Code {
		if path.Base(file) == path.Base(name) && bytes.Contains(text, []byte(identifier)) {
			found = append(found, file)
		}
	}
	if len(found) > 1 {
		found = slices.DeleteFunc(found, func(file string) bool { return !strings.HasSuffix("/"+file, "/"+name) })
	}
	if len(found) != 1 {
		return ""
	}
	return found[0]
}
