package report

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/labrpc/trace"
)

// takeTraces copies the traces and other files of all failures into the folder traces of a student's
// folder, and puts their new names into the result.
func takeTraces(all *marks.Grade, dir string) error {
	code := ownCode(all)
	for g, folder := all, "traces"; g != nil; g = g.Other {
		for t, e := range g.AllEvidence() {
			to := fmt.Sprintf("%s/%s-%d", folder, t.Test, e.Seed)
			if e.Race {
				to += "-race" // the plain run with this seed may have failed too
			}
			if err := takeTrace(e, dir, to, code); err != nil {
				return err
			}
		}
		if g.Other != nil {
			folder += "/" + string(g.Other.Base)
		}
	}
	return writeStaffsDrawing(all, dir)
}

// ownCode returns the student's files by their base names, without the files of the labs that the lab builds on.
func ownCode(g *marks.Grade) map[string][]byte {
	code := make(map[string][]byte)
	for name, text := range g.Code {
		if !slices.Contains(g.On, path.Base(path.Dir(name))) {
			code[path.Base(name)] = text
		}
	}
	return code
}

// takeTrace copies the files of a failure to places below dir that begin with to. It removes the names of
// missing files from the failure, because the page does not need them.
func takeTrace(e *marks.Evidence, dir, to string, code map[string][]byte) error {
	whole := e.Trace
	return e.MapFiles(func(from string) (string, error) {
		name := to + "/" + filepath.Base(from)
		if from == whole {
			name = to + ".html"
		}
		data, err := disk.ReadUntrusted(from)
		if err != nil || data == nil {
			return "", err
		}
		data = withCommand(trace.WithCode(data, code), e.Again)
		return name, disk.WriteAll(dir, map[string][]byte{name: shareDrawing(data, name)})
	})
}

// shareTraces copies the files that the student may see from the staff's folder, and writes the script of the diagrams.
// shown is the student's copy of g.
func (r *Report) shareTraces(g, shown *marks.Grade, staff, student string) error {
	var all error
	for each := shown; each != nil; each, g = each.Other, g.Other {
		staffs := make(map[string]string)
		for from, to := range r.Policy().SharedFiles(g) {
			staffs[to] = filepath.Join(staff, filepath.FromSlash(from))
		}
		for _, e := range each.AllEvidence() {
			_ = e.MapFiles(func(name string) (string, error) {
				all = errors.Join(all, r.shareTrace(each, e.Again, name, staffs[name], student))
				return name, nil
			})
		}
	}
	if len(commandsOf(shown)) > 0 {
		all = errors.Join(all, writeDrawing(student))
	}
	return all
}

// shareTrace gives the student a file of the staff, with the student's command. If nothing must be hidden from the
// student, both folders get the same file, which is stored once: each is still complete if the other one is moved or
// deleted.
func (r *Report) shareTrace(shown *marks.Grade, command, name, staffs, student string) error {
	students := filepath.Join(student, filepath.FromSlash(name))
	old, err := os.ReadFile(staffs)
	if disk.Missing(err) {
		return nil // the staff have deleted it
	}
	if err != nil {
		return err
	}
	text := withCommand(useOwnDrawing(old, name), command)
	redacted := r.Policy().WithoutSeeds(Redact(shown, text))
	if err := disk.ReplaceUnsynced(students, redacted); err != nil {
		return err
	}
	// If the diagram uses the current script, that script inserts the staff's own command.
	sameForBoth := bytes.Equal(redacted, old) || bytes.Equal(redacted, text) && usesDrawing(text)
	if !sameForBoth {
		return nil
	}
	link := staffs + ".link"
	if os.Link(students, link) != nil {
		return nil // the file system has no hard links, so the staff keep their copy
	}
	return disk.Rename(link, staffs)
}

// replay matches the command in a diagram (package trace) that repeats the run. The diagram escapes this text
// everywhere else.
var replay = regexp.MustCompile(`"replay":"(?:[^"\\]|\\.)*"`)

// withCommand replaces the command in a diagram. The command that the test wrote works only for students who can run
// the test.
func withCommand(diagram []byte, command string) []byte {
	text, _ := json.Marshal(command) // a string cannot fail
	if at := replay.FindIndex(diagram); at != nil {
		diagram = slices.Concat(diagram[:at[0]], []byte(`"replay":`), text, diagram[at[1]:])
	}
	return diagram
}
