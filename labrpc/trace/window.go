package trace

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strconv"
)

// A program that has a finished diagram can look up which events it shows, and add a note to it. These functions search
// for keys in the page's data. Everywhere else, the page escapes their quotation marks.

// DefaultMax is the largest number of events in a diagram if [HTMLOptions.Max] is zero.
const DefaultMax = 20_000

// A Window is the part of a run that a diagram shows.
type Window struct {
	Before    int64 `json:"before,omitempty"`    // the number of earlier events
	Violation int64 `json:"violation,omitempty"` // the ID of the violation, or 0
}

var (
	beforeInPage    = regexp.MustCompile(`"before":(\d{1,15})`)
	violationInPage = regexp.MustCompile(`"violation":(\d{1,15})`)
)

// WindowOf returns the window of a diagram. For any other page, it returns the beginning of a run.
func WindowOf(diagram []byte) (w Window) {
	if m := beforeInPage.FindSubmatch(diagram); m != nil {
		w.Before, _ = strconv.ParseInt(string(m[1]), 10, 64) // 15 digits always fit
	}
	if m := violationInPage.FindSubmatch(diagram); m != nil {
		index, _ := strconv.ParseInt(string(m[1]), 10, 64)
		w.Violation = w.Before + index + 1
	}
	return w
}

// Contains reports whether a diagram needs the nodes' states after this number of events.
func (w Window) Contains(events int64) bool {
	return events >= w.Before && events <= w.Before+DefaultMax
}

// IsUnread reports whether a diagram was written with [HTMLOptions.NotRead].
func IsUnread(diagram []byte) bool { return bytes.Contains(diagram, []byte(`"unread":true`)) }

// A Preface is a remark above the picture of a diagram.
type Preface struct {
	Text    string `json:"text"`
	Link    string `json:"link,omitempty"`    // the text of a link that follows; may be ""
	Address string `json:"address,omitempty"` // where the link leads
}

// WithPreface makes a diagram open with its picture, below a remark. Any other page stays as it is.
func WithPreface(diagram []byte, p Preface) []byte {
	text, _ := json.Marshal(p) // escapes <, > and &
	return bytes.Replace(diagram, []byte(`"preface":null`), append([]byte(`"preface":`), text...), 1)
}
