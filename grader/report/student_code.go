package report

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// CodeDir is the folder that stores the graded files, inside the staff's folder of a student. The underscore makes the
// go command ignore it.
const CodeDir = "_code"

// codePage is the page with these files.
const codePage = "code.html"

// A codeFile is a file on the page with the student's code.
type codeFile struct {
	Path  string
	Lines []string
}

// code writes the graded files, a page with them, and for each diagram a page that shows it beside the code.
func (r *Report) code(p *program, staff string) error {
	g := p.grade
	if len(g.Code) == 0 {
		return nil
	}
	texts := make(map[string][]byte)
	var files []codeFile
	for _, name := range slices.Sorted(maps.Keys(g.Code)) {
		if fs.ValidPath(name) && filepath.IsLocal(filepath.FromSlash(name)) {
			texts[name] = g.Code[name]
			files = append(files, codeFile{name, record.LinesOf(g.Code[name])})
		}
	}
	if err := disk.WriteAll(filepath.Join(staff, CodeDir), texts); err != nil {
		return err
	}
	data := map[string]any{"Grade": g, "Files": files}
	if err := writePage("code.html", filepath.Join(staff, codePage), data); err != nil {
		return err
	}
	for each := g; each != nil; each = each.Other {
		prefix := "" // see gradeView
		if each != g {
			prefix = string(each.Base) + "-"
		}
		for t, e := range each.Failures() {
			if e.Trace == "" {
				continue
			}
			err := writePage("beside.html", filepath.Join(staff, filepath.FromSlash(beside(e.Trace))), map[string]any{
				"Student": record.NameOf(g),
				"Back":    above(e.Trace) + "index.html#" + prefix + t.Test,
				"Test":    t.Test,
				"Seed":    e.Seed,
				"Trace":   path.Base(e.Trace),
				"Code":    above(e.Trace) + codePage,
				"Places":  p.places(e),
				"Calls":   p.calls(),
				"Files":   slices.Sorted(maps.Keys(texts)),
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// beside returns the name of the page that shows a diagram beside the code.
func beside(trace string) string { return strings.TrimSuffix(trace, ".html") + "-code.html" }

// ReadCode reads the graded files from the staff's folder of a student. It returns nil for an old report, which does
// not store them.
func ReadCode(staff string) (map[string][]byte, error) {
	code := make(map[string][]byte)
	dir := os.DirFS(filepath.Join(staff, CodeDir))
	err := fs.WalkDir(dir, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			code[name], err = fs.ReadFile(dir, name)
		}
		return err
	})
	if disk.Missing(err) {
		return nil, nil
	}
	return code, err
}

// An excerpt shows the lines around a place.
type excerpt struct {
	Place string
	Lines []codeLine
}

// A codeLine is a line of an excerpt.
type codeLine struct {
	Number int
	Text   string
	At     bool // it is the place
}

// excerpts returns the lines around the first places.
func excerpts(g *marks.Grade, places []string) (all []excerpt) {
	const most, around = 3, 5
	for _, at := range places[:min(most, len(places))] {
		file, digits, _ := strings.CutLast(at, ":")
		line, _ := strconv.Atoi(digits)
		lines := record.LinesOf(g.Code[file])
		x := excerpt{Place: at}
		for n := max(1, line-around); n <= min(len(lines), line+around); n++ {
			x.Lines = append(x.Lines, codeLine{Number: n, Text: lines[n-1], At: n == line})
		}
		all = append(all, x)
	}
	return all
}

// place matches a place in a Go file.
var place = regexp.MustCompile(`([\w./-]+\.go):(\d+)`)

// placesIn returns the places in the student's files that a failure names, as fragments of the page with the code.
func placesIn(g *marks.Grade, e *marks.Evidence) (places []string) {
	for _, m := range mention.FindAllStringSubmatch(strings.Join(append([]string{e.Text}, e.Detail...), "\n"), -1) {
		files, _ := filesOf(g, m)
		for _, name := range files {
			if at := name + ":" + m[2]; !slices.Contains(places, at) {
				places = append(places, at)
				break
			}
		}
	}
	return places
}
