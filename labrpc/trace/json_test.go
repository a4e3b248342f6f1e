package trace_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

func TestATraceSurvivesWritingAndReading(t *testing.T) {
	for name, want := range map[string]trace.Trace{
		"lamport":   lamport(),
		"election":  election(),
		"no events": trace.NewLog(twoNodes, trace.Options{}).Trace(),
	} {
		t.Run(name, func(t *testing.T) {
			var file bytes.Buffer
			require.NoError(t, trace.Write(&file, want.Header, want.Events))
			got, err := trace.Read(&file)
			require.NoError(t, err)
			if len(want.Events) == 0 {
				want.Events = nil
			}
			require.Empty(t, cmp.Diff(want, got))
		})
	}
}

func TestJSONLinesGolden(t *testing.T) {
	tr := lamport()
	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, tr.Header, tr.Events))
	golden(t, "lamport.jsonl", file.String())
}

func TestLongPayloadsAreCutAtACharacter(t *testing.T) {
	tr := trace.Trace{Events: []trace.Event{{ID: 1, Kind: trace.Send, Payload: plain(strings.Repeat("é", 5000))}}}
	var file bytes.Buffer
	require.NoError(t, trace.Write(&file, tr.Header, tr.Events))
	got, err := trace.Read(&file)
	require.NoError(t, err)
	text := string(got.Events[0].Payload.(trace.Rendered))
	require.LessOrEqual(t, len(text), trace.DefaultPayloadMax+len("…"))
	require.Regexp(t, `^é+…é+$`, text)
	require.Error(t, got.Events[0].Payload.Unmarshal(new(int)))
}

func TestReadSaysWhichLineIsWrong(t *testing.T) {
	const header = `{"schema":1,"seed":1}` + "\n"
	const first = `{"id":1,"at":0,"kind":"log","node":0}` + "\n"
	for name, c := range map[string]struct{ file, want string }{
		"empty":        {"", "line 1: "},
		"not a trace":  {"{}\n", `line 1: the header has no "schema"`},
		"not JSON":     {"hello\n", "line 1: "},
		"newer":        {`{"schema":9}`, "schema 9"},
		"cut line":     {header + first + `{"id":2,"at`, "line 3: "},
		"unknown kind": {header + `{"id":1,"kind":"dance"}`, `line 2: unknown kind of event "dance"`},
		"no id":        {header + `{"kind":"log"}`, "id must be 1 or more"},
		"gap":          {header + first + `{"id":3,"kind":"log"}`, "event 3 cannot follow event 1"},
		"cause":        {header + `{"id":1,"kind":"log","cause":1}`, "event 1 cannot be caused by event 1"},
		"node":         {header + `{"id":1,"kind":"log","node":-2}`, "invalid node: -2"},
		"from":         {header + `{"id":1,"kind":"send","from":-7}`, "from node -7"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := trace.Read(strings.NewReader(c.file))
			require.ErrorContains(t, err, c.want)
			require.Len(t, got.Events, strings.Count(c.file, `"id":1,"at":0`), "the events before the line")
		})
	}
}

func FuzzRead(f *testing.F) {
	tr := election()
	var file bytes.Buffer
	require.NoError(f, trace.Write(&file, tr.Header, tr.Events))
	f.Add(file.Bytes())
	f.Add([]byte("{\"schema\":1}\n{\"id\":1,\"kind\":\"send\",\"node\":-1,\"to\":99}"))
	f.Fuzz(func(t *testing.T, data []byte) {
		got, err := trace.Read(bytes.NewReader(data))
		if err != nil {
			return
		}
		// A trace that can be read can also be shown, and written and read again.
		var again, out bytes.Buffer
		require.NoError(t, trace.WriteText(&out, got, trace.TextOptions{}))
		require.NoError(t, trace.WriteHTML(&out, got, trace.HTMLOptions{}))
		require.NoError(t, trace.Write(&again, got.Header, got.Events))
		second, err := trace.Read(&again)
		require.NoError(t, err)
		for i := range got.Events { // long payloads are cut
			got.Events[i].Payload, second.Events[i].Payload = nil, nil
		}
		require.Empty(t, cmp.Diff(got, second))
	})
}

// The first file is in the format of version 0.23, in which a logical clock's event has only a text.
func TestAClocksMessagesAreFoundInOlderFiles(t *testing.T) {
	file := `{"schema":2}
{"id":1,"kind":"log","node":0,"key":"clock","text":"send m1 at (1,0)"}
{"id":2,"kind":"log","node":1,"key":"clock","text":"receive m1 at (1,1)"}
{"id":3,"kind":"log","node":0,"cause":1,"key":"clock","text":"send m2 at (2,0)"}
{"id":4,"kind":"send","node":0,"cause":3,"from":0,"to":1,"method":"Process.Receive"}
{"id":5,"kind":"deliver","node":1,"cause":4,"from":0,"to":1,"method":"Process.Receive"}
{"id":6,"kind":"log","node":1,"cause":5,"key":"clock","text":"receive m2 at (2,2)"}
`
	for range 2 {
		tr, err := trace.Read(strings.NewReader(file))
		require.NoError(t, err)
		require.Equal(t, map[int64]*trace.Event{2: &tr.Events[0]}, trace.Handovers(tr.Events))
		require.Equal(t, "(1,0)", tr.Events[0].Clock().Stamp)

		var today strings.Builder
		require.NoError(t, trace.Write(&today, tr.Header, tr.Events))
		file = strings.ReplaceAll(today.String(), `"key":"clock",`, "") // so that the text doesn't help
	}
}
