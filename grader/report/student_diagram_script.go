package report

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	drawing "distlabs/labrpc/stage"
)

// A diagram of package trace contains a script that draws the moments of the run. A report stores this script once in
// each folder of a student. A self-contained page includes it once for all of its diagrams.

// drawingFile returns the name of the script's file. The name contains a hash of the script, because a report may keep
// diagrams from earlier versions.
var drawingFile = sync.OnceValue(func() string {
	return fmt.Sprintf("drawing-%.4x.js", sha256.Sum256([]byte(drawing.Script())))
})

func writeDrawing(dir string) error {
	return disk.WriteAll(dir, map[string][]byte{drawingFile(): []byte(drawing.Script())})
}

// commandsOf returns the diagrams of a result, each with the command that repeats its run.
func commandsOf(g *marks.Grade) map[string]string {
	commands := make(map[string]string)
	for ; g != nil; g = g.Other {
		for _, e := range g.AllEvidence() {
			for _, name := range diagramFiles(*e) {
				commands[name] = e.Again
			}
		}
	}
	return commands
}

// writeStaffsDrawing writes the script into the staff's folder of a student, if there are diagrams. The script also
// inserts the staff's commands, because the diagrams are shared with the student.
func writeStaffsDrawing(g *marks.Grade, staff string) error {
	commands := commandsOf(g)
	if len(commands) == 0 {
		return nil
	}
	list, err := json.Marshal(commands)
	if err != nil {
		return err
	}
	setCommand, err := script("command.js")
	if err != nil {
		return err
	}
	text := fmt.Appendf(nil, "%s\n%s\nsetCommand(%s);\n", drawing.Script(), setCommand, list)
	return disk.ReplaceUnsynced(filepath.Join(staff, drawingFile()), text)
}

// shareDrawing makes the diagram in a file use the script of its folder. A diagram with another script stays as it is,
// because the student's code could write it.
//
// The page allows this script with a nonce. The nonce is a hash of the page, so that no text in the page can contain
// it.
func shareDrawing(page []byte, file string) []byte {
	before, after, found := bytes.Cut(page, []byte(`<script id="drawing">`+drawing.Script()+`</script>`))
	if !found && usesDrawing(page) {
		return useOwnDrawing(page, file) // it comes from a report
	}
	if !found {
		return page
	}
	sum := sha256.Sum256(page)
	nonce := base64.StdEncoding.EncodeToString(sum[:])
	before = bytes.Replace(before, []byte("script-src "), []byte("script-src 'nonce-"+nonce+"' "), 1)
	const element = `<script id="drawing" src="%s%s" nonce="%s"></script>`
	return fmt.Appendf(before, element+"%s", above(file), drawingFile(), nonce, after)
}

// renewDrawings makes the diagrams in a staff's folder of an earlier version use the script of that folder.
func renewDrawings(g *marks.Grade, staff string) error {
	if err := writeStaffsDrawing(g, staff); err != nil {
		return err
	}
	for name := range commandsOf(g) {
		file := filepath.Join(staff, filepath.FromSlash(name))
		old, err := disk.ReadUntrusted(file)
		if err == nil && old != nil {
			err = disk.ReplaceUnsynced(file, shareDrawing(old, name))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// above returns the path from a file of a student to the folder of the student.
func above(file string) string { return strings.Repeat("../", strings.Count(file, "/")) }

// sharedDrawing matches what shareDrawing has written.
var sharedDrawing = regexp.MustCompile(
	`<script id="drawing" src="((?:\.\./)*)(drawing-[0-9a-f]+\.js)" nonce="[^"]*"></script>`)

// usesDrawing reports whether a diagram uses the script of this version, from a file.
func usesDrawing(page []byte) bool {
	m := sharedDrawing.FindSubmatch(page)
	return m != nil && string(m[2]) == drawingFile()
}

// useOwnDrawing makes a diagram use the script in the folder of its student. In old reports, the staff's diagrams share
// one script for all students.
func useOwnDrawing(page []byte, file string) []byte {
	at := sharedDrawing.FindSubmatchIndex(page)
	if at == nil {
		return page
	}
	return bytes.Join([][]byte{page[:at[2]], []byte(above(file)), page[at[3]:]}, nil)
}

// takeDrawing removes the reference to the script from a diagram that becomes part of the page, and keeps the
// script for it.
func (p *gradePage) takeDrawing(page []byte) ([]byte, error) {
	at := sharedDrawing.FindSubmatchIndex(page)
	if at == nil {
		return page, nil
	}
	script, err := os.ReadFile(filepath.Join(p.embedDir, path.Base(string(page[at[4]:at[5]]))))
	if disk.Missing(err) {
		return page, nil
	}
	p.drawing = script
	return bytes.Join([][]byte{page[:at[0]], page[at[1]:]}, nil), err
}

// Drawing returns the script for all diagrams in the page. They look for an element with this id.
func (p *gradePage) Drawing() template.HTML {
	if p.drawing == nil {
		return ""
	}
	return template.HTML(`<script id="drawing" type="text/plain">` + string(p.drawing) + `</script>`)
}
