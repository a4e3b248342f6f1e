package trace

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Fields holds the values of the student's own variables during a run.
type Fields struct {
	Changes []FieldChange    `json:"changes"`           // in the order of the run
	Replies map[int64]string `json:"replies,omitempty"` // by call: the line that last assigned to the reply

	Functions map[string]string `json:"functions,omitempty"` // by line: the function that contains it
	Nodes     []int             `json:"nodes,omitempty"`     // the nodes whose variables are shown at the violation

	// Code holds the student's files that these lines are in, by their names. A test process does not read the files,
	// so it leaves Code nil; see [Fields.AddCode] and [WithCode].
	Code map[string]string `json:"code"`
}

// A FieldChange is a new value of a field of a node.
type FieldChange struct {
	After int64         `json:"after"` // the event or the step after which the field changed
	At    time.Duration `json:"at"`
	Node  int           `json:"node"`
	Field string        `json:"field"`           // "matchIndex[1]"
	Value string        `json:"value,omitempty"` // "" if the element no longer exists
	Place string        `json:"place,omitempty"` // "raft.go:88"; "" if it is not known
}

// AddCode sets Code. files holds the student's files by their base names.
func (f *Fields) AddCode(files map[string][]byte) {
	places, _ := json.Marshal(f) // it contains only numbers and strings
	f.Code = codeFor(places, files)
}

// noCode is in the data of a diagram with fields until WithCode replaces it. Everywhere else, the diagram escapes these
// quotation marks.
const noCode = `"code":null`

// WithCode adds the student's code to a diagram with fields, so that a line number leads to its line. files holds the
// student's files by their base names. Any other page stays as it is.
func WithCode(diagram []byte, files map[string][]byte) []byte {
	before, after, found := bytes.Cut(diagram, []byte(noCode))
	if !found {
		return diagram
	}
	code, _ := json.Marshal(codeFor(before, files)) // escapes <, > and &
	return slices.Concat(before, []byte(`"code":`), code, after)
}

// place matches a line of a file in JSON.
var place = regexp.MustCompile(`"([^"\\:]+\.go):\d+"`)

// codeFor returns the files in which the places in a JSON text are.
func codeFor(data []byte, files map[string][]byte) map[string]string {
	code := make(map[string]string)
	for _, m := range place.FindAllSubmatch(data, -1) {
		name := string(m[1])
		if _, has := code[name]; !has && files[name] != nil {
			code[name] = strings.ToValidUTF8(string(files[name]), "\uFFFD")
		}
	}
	return code
}
