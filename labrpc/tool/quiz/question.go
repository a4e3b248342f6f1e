package quiz

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/leaveout"
)

// A Question is a multiple-choice question about a student's program. Experiments have shown that exactly one option is
// right.
type Question struct {
	ID      string   // the same for the same statement in another session
	Subject string   // the section of the handout about the part of the lab, such as "4B: log replication"
	Facts   []string // what a test reports
	Ask     string   // the question itself, in one sentence
	Options []Option
	Right   int      // the number of the right option, from 0
	Reason  []string // why it is right
	More    string   // the place of the statement for "lab why"
}

// An Option is a possible answer to a question.
type Option struct {
	Lines  []string
	Reason []string // why it is wrong
}

// mostCode is the number of lines of a statement that an option shows.
const mostCode = 4

// lines describes a case as an option.
func (m *Maker) lines(c *experiment) []string {
	st := c.statement
	lines := []string{fmt.Sprintf("%s (%s, %s):", m.Engine.Program.Opening(st), placeOf(st), st.Function)}
	last := st.Last
	if st.Part {
		last = st.Line
	}
	file := strings.Split(string(m.Engine.Program.Files[st.File]), "\n")
	code := slices.Clone(file[st.Line-1 : min(last, st.Line+mostCode-1)])
	indent := code[0][:len(code[0])-len(strings.TrimLeft(code[0], "\t "))]
	for _, line := range code {
		line = strings.TrimSuffix(line, "\r")
		lines = append(lines, "    "+strings.ReplaceAll(strings.TrimPrefix(line, indent), "\t", "    "))
	}
	if last >= st.Line+mostCode {
		lines = append(lines, "    …")
	}
	return lines
}

func placeOf(st leaveout.Statement) string { return fmt.Sprintf("%s:%d", st.File, st.Line) }

// question returns the question about the first of some cases. The others are wrong options.
func (m *Maker) question(group []*experiment) Question {
	c, f := group[0], group[0].right.Failure
	q := Question{
		ID:      m.names[c.number],
		Subject: m.subject(c),
		More:    c.statement.Place(),
		Ask:     "Which change to your program causes this?",
	}
	q.Facts = []string{fmt.Sprintf("%s violates %s after a change:", c.right.Test, f.Rule), "    " + sentence(f)}
	q.Facts = append(q.Facts, details(f)...)
	for n, i := range m.Rand.Perm(len(group)) {
		option := Option{Lines: m.lines(group[i])}
		if i == 0 {
			q.Right = n
		} else {
			option.Reason = m.wrong(group[i], c)
		}
		q.Options = append(q.Options, option)
	}
	q.Reason = []string{
		fmt.Sprintf("Your program needs %s to satisfy %s:", placeOf(c.statement), f.Rule),
		"    " + f.Why,
	}
	if a := m.Engine.Results.Experiment(c.number).Answer; a != nil && a.Short() && a.Failure.Rule == f.Rule {
		q.Reason = append(q.Reason, a.Heading())
		q.Reason = append(q.Reason, a.Lines()...)
	}
	return q
}

// wrong explains what a case causes instead of the violation of another one.
func (m *Maker) wrong(o, right *experiment) []string {
	test, f := right.right.Test, o.right.Failure
	what := fmt.Sprintf("passes, but %s violates %s", o.right.Test, f.Rule)
	violates := func(rule string) string {
		if rule == right.right.Failure.Rule {
			return fmt.Sprintf("violates %s in a different way", rule)
		}
		return fmt.Sprintf("violates %s instead", rule)
	}
	if rules := o.Reports[test].Rules; o.right.Test == test {
		what = violates(f.Rule)
	} else if len(rules) > 0 {
		what = fmt.Sprintf("%s, and %s violates %s", violates(rules[0]), o.right.Test, f.Rule)
	}
	heading := fmt.Sprintf("With the change you chose, %s %s:", test, what)
	return append([]string{heading, "    " + sentence(f)}, details(f)...)
}

func details(f *result.Failure) (lines []string) {
	for _, detail := range f.Detail {
		if detail != simtest.ExactSleep { // the cause is one of the options
			lines = append(lines, "    "+shortIDs(detail))
		}
	}
	return lines
}

// sentence returns what went wrong, with a capital letter and a period.
func sentence(f *result.Failure) string {
	text := shortIDs(strings.TrimRight(f.Text, "."))
	if !strings.HasSuffix(text, "?") {
		text += "."
	}
	return strings.ToUpper(text[:1]) + text[1:]
}

var longNumber = regexp.MustCompile(`\b\d{12,}\b`)

// shortIDs shortens the random numbers of clients.
func shortIDs(text string) string {
	return longNumber.ReplaceAllStringFunc(text, func(id string) string { return "…" + id[len(id)-4:] })
}
