package run

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/files"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/trace"
)

// maxDrawnBytes limits how much of a trace's end is drawn after a panic or a timeout. An endless run may write
// gigabytes.
const maxDrawnBytes = 16 << 20

// KeepLive handles the trace that was written while the run happened. If the run has no
// other one, for example after a panic, it becomes the trace of the run, with a diagram.
func (o *Outcome) KeepLive() {
	live := filepath.Join(o.Job.Dir, testprocess.TraceFile)
	kept := filepath.Join(o.Job.Dir, result.TraceFile)
	if !files.Exists(live) {
		return
	}
	if files.Exists(kept) {
		os.Remove(live) // an error only wastes space
		return
	}
	files.Rename(live, kept) // after an error there is no trace
	if o.Passed {
		return
	}
	t, err := ReadEnd(kept, maxDrawnBytes)
	if err != nil {
		return
	}
	if t.Header.Seed != 0 {
		o.seed = &t.Header.Seed
	}
	end := trace.Event{ID: 1, Kind: trace.Violation, Node: trace.Nobody, Key: o.Rule, Text: o.Text}
	if n := len(t.Events); n > 0 {
		last := t.Events[n-1]
		end.ID = last.ID + 1
		end.At = last.At
		end.Cause = last.ID
	}
	t.Events = append(t.Events, end)
	// If one of these fails, the other file is still useful.
	options := trace.HTMLOptions{Violation: &end, NotRead: "the program ended in the middle of the run"}
	Draw(filepath.Join(o.Job.Dir, result.HTMLFile), t, options)
	appendEvent(kept, t.Header, &end)
}

// appendEvent adds an event to the file of a trace.
func appendEvent(path string, h trace.Header, e *trace.Event) error {
	var line bytes.Buffer
	w, err := trace.NewWriter(&line, h, 0)
	if err != nil {
		return err
	}
	line.Reset() // the file already starts with the header
	if err := w.Write(e); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(line.Bytes())
	return errors.Join(err, f.Close())
}

// ReadEnd reads the events in the last bytes of a trace.
func ReadEnd(path string, bytes int64) (trace.Trace, error) {
	f, err := os.Open(path)
	if err != nil {
		return trace.Trace{}, err
	}
	defer f.Close()
	in := bufio.NewReader(f)
	header, err := in.ReadString('\n')
	if info, bad := f.Stat(); err == nil && bad == nil && info.Size() > bytes {
		_, err = f.Seek(-bytes, io.SeekEnd)
		in.Reset(f)
		in.ReadString('\n') // the rest of an event
	}
	if err != nil && !errors.Is(err, io.EOF) {
		return trace.Trace{}, err
	}
	t, err := trace.Read(io.MultiReader(strings.NewReader(header), in))
	if err != nil && len(t.Events) == 0 {
		return t, fmt.Errorf("%s: %w", path, err)
	}
	return t, nil
}

// Draw writes the diagram of a trace.
func Draw(page string, t trace.Trace, opt trace.HTMLOptions) error {
	f, err := os.Create(page)
	if err != nil {
		return err
	}
	return errors.Join(trace.WriteHTML(f, t, opt), f.Close())
}
