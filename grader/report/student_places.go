package report

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"distlabs/grader/marks"
	"distlabs/labrpc/source"
)

// A program finds the places in a student's code that belong to a failure or to a message, as fragments of the page
// with the code.
type program struct {
	grade  *marks.Grade
	folder string // of the staff, with the diagrams

	// calls returns, by method, the places of the handler and of the call that sends the request; "" if there is none.
	calls func() map[string][2]string
}

func newProgram(g *marks.Grade, folder string) *program {
	return &program{
		grade:  g,
		folder: folder,
		calls:  sync.OnceValue(func() map[string][2]string { return callsIn(g.Code) }),
	}
}

// callsIn finds the handler and the sender of each method that is in a string of the program.
func callsIn(code map[string][]byte) map[string][2]string {
	p := source.New(code)
	calls := make(map[string][2]string)
	place := func(at token.Pos) string {
		position := p.Position(at)
		return fmt.Sprintf("%s:%d", position.Filename, position.Line)
	}
	for _, file := range p.Syntax {
		ast.Inspect(file, func(n ast.Node) bool {
			if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING {
				if method, _ := strconv.Unquote(lit.Value); calls[method][1] == "" && methodName.MatchString(method) {
					calls[method] = [2]string{"", place(lit.Pos())}
				}
			}
			return true
		})
	}
	for method, places := range calls {
		service, name, _ := strings.Cut(method, ".")
		for _, fn := range p.Functions() {
			if fn.Name.Name != name || !p.IsHandler(fn) {
				continue
			}
			if places[0] == "" || strings.HasPrefix(source.FuncName(fn), service+".") {
				places[0] = place(fn.Pos())
			}
		}
		calls[method] = places
	}
	return calls
}

var methodName = regexp.MustCompile(`^\w+\.[A-Z]\w*$`)

// places returns the source locations that a failure names. If it names none, places returns the lines that the report
// quotes from the failure's story, followed by the code that ran at the events that show the violation.
func (p *program) places(e *marks.Evidence) []string {
	if named := quotesIn(p.grade, append([]string{e.Text}, e.Detail...)...); named != nil {
		return quotedFirst(named, nil)
	}
	others := placesIn(p.grade, e) // unlike a quote, a link may guess between files with the same name
	if len(others) == 0 && e.Trace != "" && len(p.grade.Code) > 0 {
		text, _ := os.ReadFile(filepath.Join(p.folder, filepath.FromSlash(e.Trace))) // a page without it is still useful
		d := readDiagram(text)
		others = p.ranAt(&d)
	}
	_, quotes := quotesFor(p.grade, e.Failure)
	if quotes == nil {
		quotes = p.quotesNear(e, func(other marks.Evidence) bool { return other.Rule == e.Rule })
	}
	if quotes == nil && others == nil {
		quotes = p.quotesNear(e, func(marks.Evidence) bool { return true })
	}
	return quotedFirst(quotes, others)
}

// quotesNear returns the quotes for another suitable failure in the same part as e. Only a few failures have a story,
// and the report lets them stand for the rest.
func (p *program) quotesNear(e *marks.Evidence, isSuitable func(marks.Evidence) bool) []quote {
	isSame := func(other marks.Evidence) bool {
		return other.Seed == e.Seed && other.Trace == e.Trace && other.Text == e.Text
	}
	for _, part := range p.grade.Parts {
		var failures []marks.Evidence
		for _, test := range part.Tests {
			failures = append(failures, test.Evidence...)
		}
		if !slices.ContainsFunc(failures, isSame) {
			continue
		}
		for _, other := range failures {
			if _, quotes := quotesFor(p.grade, other.Failure); quotes != nil && isSuitable(other) {
				return quotes
			}
		}
	}
	return nil
}

// quotedFirst returns the quotes' places and then the other places, without duplicates.
func quotedFirst(quotes []quote, others []string) (places []string) {
	add := func(place string) {
		if !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	for _, q := range quotes {
		add(fmt.Sprintf("%s:%d", q.file, q.Number))
	}
	for _, place := range others {
		add(place)
	}
	return places
}

// ranAt returns the code that handled the messages that show the violation, in their order, and the code that ran
// at the last event that shows it. The mistake is often in the code that handled an earlier message.
func (p *program) ranAt(d *diagramData) (places []string) {
	add := func(messages ...diagramEvent) {
		for _, m := range messages {
			side := 0
			if (m.Kind == "send") != m.Reply { // the node sends the request, or receives the reply
				side = 1
			}
			if place := p.calls()[d.word(m.Method)][side]; place != "" {
				if !slices.Contains(places, place) {
					places = append(places, place)
				}
				return
			}
		}
	}
	for i, e := range d.Events {
		if slices.Contains(d.Evidence, e.ID) && e.isMessage() {
			add(d.Events[d.deliveryOf(i)])
		}
	}
	add(d.last()...)
	return places
}

// A diagramData is what a diagram of package trace contains, as far as a report needs it.
type diagramData struct {
	Words     []string
	Evidence  []int64
	Violation int
	Events    []diagramEvent
}

type diagramEvent struct {
	ID     int64
	Kind   string
	Node   int
	Reply  bool
	Cause  int64 // the event before it, such as the sending of a message
	Method int   // an index in Words
	Key    int   // an index in Words; the rule of a violation
}

// readDiagram returns what the text of a diagram contains. The student's code could write it, so everything may be
// wrong.
func readDiagram(text []byte) (d diagramData) {
	_, rest, _ := bytes.Cut(text, []byte(`<script id="data" type="application/json">`))
	if data, _, found := bytes.Cut(rest, []byte("</script>")); found {
		_ = json.Unmarshal(data, &d) // without data, the page shows less
	}
	return d
}

// frameHeight returns the height of a frame for the diagram in pixels: as much as its events need, but no more than
// fits on half a sheet of paper.
func (d *diagramData) frameHeight() int { return min(max(560, 230+24*len(d.Events)), 760) }

func (d *diagramData) word(n int) string {
	if n < 0 || n >= len(d.Words) {
		return ""
	}
	return d.Words[n]
}

// last returns the messages at the node of the last event that shows the violation, up to this event, the latest first.
func (d *diagramData) last() (messages []diagramEvent) {
	at := len(d.Events) - 1
	isLastEvidence := func(e diagramEvent) bool { return len(d.Evidence) > 0 && e.ID == slices.Max(d.Evidence) }
	if i := slices.IndexFunc(d.Events, isLastEvidence); i >= 0 {
		at = i
	} else if d.Violation > 0 && d.Violation < len(d.Events) {
		at = d.Violation - 1
	}
	at = d.deliveryOf(at)
	for i := at; i >= 0; i-- {
		if e := d.Events[i]; e.Node == d.Events[at].Node && e.isMessage() {
			messages = append(messages, e)
		}
	}
	return messages
}

// deliveryOf returns the index of the event that delivered a message, if the event at index at sent the message and it
// arrived before the violation. Otherwise it returns at.
func (d *diagramData) deliveryOf(at int) int {
	if at >= 0 && d.Events[at].Kind == "send" {
		before := d.Events[:max(0, min(d.Violation, len(d.Events)))]
		delivers := func(e diagramEvent) bool { return e.Kind == "deliver" && e.Cause == d.Events[at].ID }
		if i := slices.IndexFunc(before, delivers); i >= 0 {
			return i
		}
	}
	return at
}

func (e *diagramEvent) isMessage() bool {
	return slices.Contains([]string{"send", "deliver", "duplicate"}, e.Kind)
}
