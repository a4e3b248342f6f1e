package site

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/trace"
)

// A recording is the trace of a correct run, in the file handouts/runs/PART.jsonl.
const (
	Recordings         = "handouts/runs"
	recordingExtension = ".jsonl"
)

// Observed is the Text of the last events of a recording. They are not part of the run, but hold the states
// that its picture shows (see [trace.HTMLOptions]).
const Observed = "observed"

// IsRecording reports whether a file of the course is a recording.
func IsRecording(name string) bool {
	return path.Dir(name) == Recordings && path.Ext(name) == recordingExtension
}

// pageOfRecording returns the diagram of a recording.
func pageOfRecording(name string, text []byte) ([]byte, error) {
	run, err := trace.Read(bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	var states []trace.Event
	isObserved := func(e trace.Event) bool { return e.Kind == trace.State && e.Text == Observed }
	if first := slices.IndexFunc(run.Events, isObserved); first >= 0 {
		run.Events, states = run.Events[:first], run.Events[first:]
	}
	part := strings.TrimSuffix(path.Base(name), recordingExtension)
	var page bytes.Buffer
	err = trace.WriteHTML(&page, run, trace.HTMLOptions{
		Title: fmt.Sprintf("A correct run of part %s", part),
		About: fmt.Sprintf(`Our solution in %s. Time runs downwards. To play the run as a picture, `+
			`press "Show this moment".`, run.Header.Test),
		States: states,
	})
	return page.Bytes(), err
}
