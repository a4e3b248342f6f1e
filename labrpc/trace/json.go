package trace

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// DefaultPayloadMax is the default for the largest size of a payload, in bytes.
const DefaultPayloadMax = 512

// A Writer writes a trace as JSON lines: the header, and then one line for each
// event. Each line is one Write, so that the file contains only complete lines if the
// process dies.
type Writer struct {
	w          io.Writer
	buf        bytes.Buffer
	enc        *json.Encoder
	payloadMax int
}

// NewWriter writes the header to w. Payloads will be cut to about payloadMax bytes.
// Zero means [DefaultPayloadMax].
func NewWriter(w io.Writer, h Header, payloadMax int) (*Writer, error) {
	if payloadMax <= 0 {
		payloadMax = DefaultPayloadMax
	}
	if h.Schema == 0 {
		h.Schema = Schema
	}
	out := &Writer{w: w, payloadMax: payloadMax}
	out.enc = json.NewEncoder(&out.buf)
	out.enc.SetEscapeHTML(false)
	return out, out.line(h)
}

func (w *Writer) Write(e *Event) error { return w.line(lineOfEvent(e, w.payloadMax)) }

func (w *Writer) line(v any) error {
	w.buf.Reset()
	if err := w.enc.Encode(v); err != nil {
		return fmt.Errorf("cannot write the trace: %w", err)
	}
	if _, err := w.w.Write(w.buf.Bytes()); err != nil {
		return fmt.Errorf("cannot write the trace: %w", err)
	}
	return nil
}

// Write writes a trace as JSON lines. Payloads are cut to [DefaultPayloadMax] bytes. The payloads of events that matter
// for a violation may be larger.
func Write(w io.Writer, h Header, events []Event) error {
	buffered := bufio.NewWriter(w)
	out, err := NewWriter(buffered, h, 0)
	if err != nil {
		return err
	}
	f := failureOf(events, violationIn(events), h.Evidence)
	for i := range events {
		out.payloadMax = f.payloadMax(events, i)
		if err := out.Write(&events[i]); err != nil {
			return err
		}
	}
	if err := buffered.Flush(); err != nil {
		return fmt.Errorf("cannot write the trace: %w", err)
	}
	return nil
}

// Read reads the output of [Write] or of a [Log] with a stream. If a line is wrong,
// it returns an error that names the line, and the events before it. The payloads
// are of type [Rendered].
func Read(r io.Reader) (Trace, error) {
	var t Trace
	in := bufio.NewReader(r)
	for n := 1; ; n++ {
		line, err := in.ReadBytes('\n')
		end := errors.Is(err, io.EOF)
		if err != nil && !end {
			return t, fmt.Errorf("cannot read the trace, line %d: %w", n, err)
		}
		switch line = bytes.TrimSpace(line); {
		case len(line) > 0 && n == 1:
			t.Header, err = parseHeader(line)
		case len(line) > 0:
			err = t.parseEvent(line)
		case n == 1:
			err = errors.New("the header is missing")
		default:
			err = nil
		}
		if err != nil {
			return t, fmt.Errorf("cannot read the trace, line %d: %w", n, err)
		}
		if end {
			return t, nil
		}
	}
}

// An eventLine is an event in the file.
type eventLine struct {
	Event
	From *int   `json:"from,omitempty"` // written for every message, also for node 0
	To   *int   `json:"to,omitempty"`
	Load string `json:"payload,omitempty"`

	Logical *ClockEvent `json:"clock,omitempty"`
}

func lineOfEvent(e *Event, payloadMax int) eventLine {
	line := eventLine{Event: *e, Load: render(e.Payload, payloadMax), Logical: e.Clock()}
	if _, ok := e.Payload.(summarizer); ok {
		line.Label = e.Summary(labelMax)
	}
	if e.Kind.message() || e.From != 0 || e.To != 0 {
		line.From, line.To = &e.From, &e.To
	}
	return line
}

func parseHeader(line []byte) (Header, error) {
	var h Header
	if err := json.Unmarshal(line, &h); err != nil {
		return Header{}, fmt.Errorf("invalid trace header: %w", err)
	}
	switch {
	case h.Schema <= 0:
		return Header{}, errors.New(`the header has no "schema", so this is not a trace`)
	case h.Schema > Schema:
		return Header{}, fmt.Errorf("the trace uses schema %d, but this program only supports schemas up to %d; use "+
			"the program that wrote it, or a newer one", h.Schema, Schema)
	}
	return h, nil
}

// parseEvent adds the event in line to t, if it is valid.
func (t *Trace) parseEvent(line []byte) error {
	var in eventLine
	if err := json.Unmarshal(line, &in); err != nil {
		return fmt.Errorf("not an event: %w", err)
	}
	switch n := len(t.Events); {
	case !in.Kind.known():
		return fmt.Errorf("unknown kind of event %q", in.Kind)
	case in.ID <= 0:
		return fmt.Errorf("an event's id must be 1 or more, not %d", in.ID)
	case n > 0 && in.ID != t.Events[n-1].ID+1:
		return fmt.Errorf("event %d cannot follow event %d", in.ID, t.Events[n-1].ID)
	case in.Cause < 0 || in.Cause >= in.ID:
		return fmt.Errorf("event %d cannot be caused by event %d", in.ID, in.Cause)
	case in.Node < Nobody:
		return fmt.Errorf("event %d has an invalid node: %d", in.ID, in.Node)
	}
	e := in.Event
	if in.From != nil {
		e.From = *in.From
	}
	if in.To != nil {
		e.To = *in.To
	}
	if e.From < Nobody || e.To < Nobody {
		return fmt.Errorf("event %d has an invalid node: it goes from node %d to node %d", in.ID, e.From, e.To)
	}
	switch {
	case in.Logical != nil:
		e.Payload = in.Logical
	case in.Load != "":
		e.Payload = Rendered(in.Load)
	default:
		addOlderClock(&e, t.Events)
	}
	t.Events = append(t.Events, e)
	return nil
}

// Rendered is the payload of an event that was read from a file. It holds only the text.
type Rendered string

// Text returns the text, cut to about max bytes.
func (r Rendered) Text(max int) string { return shorten(string(r), max) }

// Unmarshal returns an error, because the value is not in the file.
func (r Rendered) Unmarshal(any) error {
	return errors.New("trace files only store a payload's text; replay the run to see its value")
}

// render returns the text of p in at most max bytes.
func render(p Payload, max int) string {
	if p == nil {
		return ""
	}
	return shorten(p.Text(payloadLimit), max)
}

// payloadLimit is the size up to which payloads are rendered before they are shortened. It is
// enough to see the end of nearly every payload.
const payloadLimit = 64 << 10
