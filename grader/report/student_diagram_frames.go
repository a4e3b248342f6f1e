package report

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"html/template"
	"os"
	"path"
	"path/filepath"
	"slices"

	"distlabs/grader/marks"
)

// maxDiagramBytes limits the total size of the diagrams in a self-contained page to 1.5 MB. The rest of the page is
// smaller than 0.5 MB, and many platforms accept only files of up to 2 MB.
const maxDiagramBytes = 3 << 19

// A frame is a diagram inside a page.
type frame struct {
	Title string
	Page  template.HTMLAttr // "" if there was no room for it
	High  int               // in pixels
	Open  bool              // the first one is open
}

// embed reads the diagrams that the page contains: the short runs first, then the smallest, as long as there is room.
// It also reads the code that the page quotes.
func (p *gradePage) embed() (err error) {
	if p.Grade.Code == nil { // the result was read from an existing report
		if p.Grade.Code, err = ReadCode(filepath.Join(p.Report.Out, "staff", p.Grade.Slug)); err != nil {
			return err
		}
	}
	type file struct {
		name string
		size int64
	}
	var short, whole []file
	for _, e := range withoutStubFailures(p.Grade).AllEvidence() {
		for _, name := range diagramsOf(*e) {
			info, err := os.Stat(filepath.Join(p.embedDir, filepath.FromSlash(name)))
			if err != nil {
				continue // an old report may lack it
			}
			if f := (file{name, info.Size()}); isShort(name) {
				short = append(short, f)
			} else {
				whole = append(whole, f)
			}
		}
	}
	slices.SortStableFunc(whole, func(a, b file) int { return cmp.Compare(a.size, b.size) })
	p.frames = make(map[string]frame)
	left := maxDiagramBytes
	for _, f := range append(short, whole...) {
		p.frames[f.name] = frame{}
		if f.size > int64(left) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(p.embedDir, filepath.FromSlash(f.name)))
		if err != nil {
			return err
		}
		data := readDiagram(text)
		drawing := p.drawing
		if text, err = p.takeDrawing(text); err != nil {
			return err
		}
		page := `srcdoc="` + html.EscapeString(string(bytes.ToValidUTF8(text, nil))) + `"`
		size := len(page) + len(p.drawing) - len(drawing)
		if size > left {
			p.drawing = drawing
			continue
		}
		left -= size
		p.frames[f.name] = frame{Page: template.HTMLAttr(page), High: data.frameHeight()}
	}
	return nil
}

// Frames returns the diagrams of a failure for a page without other files.
func (p *gradePage) Frames(e marks.Evidence) (frames []frame) {
	for _, file := range diagramsOf(e) {
		f, ok := p.frames[file]
		if !ok {
			continue
		}
		switch {
		case isShort(file):
			f.Title = "The short run"
		case file == e.Trace && e.Seed == 0:
			f.Title = "The full run"
		case file == e.Trace:
			f.Title = fmt.Sprintf("The full run with seed %d", e.Seed)
		default:
			f.Title = path.Base(file)
		}
		if f.Page != "" {
			f.Open = !p.opened
			p.opened = true
		}
		frames = append(frames, f)
	}
	return frames
}

// diagramsOf returns the diagrams of a failure that a page shows. A diagram cannot show a data race.
func diagramsOf(e marks.Evidence) []string {
	if isRace(e) {
		return nil
	}
	return diagramFiles(e)
}

// diagramFiles returns all of a failure's files that contain a diagram.
func diagramFiles(e marks.Evidence) []string {
	return slices.DeleteFunc(append(slices.Clone(e.Files), e.Trace), func(file string) bool {
		return path.Ext(file) != ".html"
	})
}
