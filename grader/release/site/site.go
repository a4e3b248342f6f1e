// Package site writes the pages of a release as a web site.
//
//	files, err := site.Build(release, site.Course{Name: "Distributed Systems", Labs: labs})
//
// The site needs no server and loads nothing from elsewhere. It contains its figures, a search index and the code
// to which the pages link, so it can be copied anywhere.
package site

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"html/template"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"

	"distlabs/grader/report"
	"distlabs/grader/report/handout"
)

// A Course holds what the site shows around its pages. All texts are plain text.
type Course struct {
	Name    string
	Contact string // may be empty
	Labs    []Lab
}

// A Lab is a lab that students have.
type Lab struct {
	Dir      string
	Title    string
	Deadline string // may be empty
}

// home is the page with which the site begins.
const home = "README.md"

var (
	//go:embed page.html
	layoutText string
	layout     = template.Must(template.New("page.html").Parse(layoutText))

	//go:embed style.css
	style string
)

// A builder holds the state of [Build]. Files of the release are named by their paths in the release.
type builder struct {
	course  Course
	release map[string][]byte
	pages   map[string]*handout.Page
	labs    []group // in the order of course.Labs
	common  []string
	lessons []string
	tests   map[string]string // the file of each test in the labs' folders

	linked []string          // the files and folders that the site must contain, each once
	site   map[string][]byte // by the path in the site
}

// A group is a lab with its pages. The first one is the entrance.
type group struct {
	Lab
	pages []string
}

// Build returns the files of the site for the files of a release. A link to a file that is not among them becomes text.
func Build(release map[string][]byte, course Course) (map[string][]byte, error) {
	colours, err := report.Style()
	if err != nil {
		return nil, err
	}
	b := &builder{
		course:  course,
		release: release,
		pages:   make(map[string]*handout.Page),
		site:    map[string][]byte{"style.css": []byte(string(colours) + handout.Style + style)},
	}
	for _, name := range slices.Sorted(maps.Keys(release)) {
		if name == home || strings.HasPrefix(name, "handouts/") && path.Ext(name) == ".md" {
			b.pages[name] = handout.Parse(release[name], make(handout.IDs))
			b.linked = append(b.linked, name)
		}
	}
	b.groupPages()
	b.findTests()
	if err := b.addSearch(); err != nil {
		return nil, err
	}
	for i := 0; i < len(b.linked); i++ { // a page adds the files to which it links
		if err := b.add(b.linked[i]); err != nil {
			return nil, fmt.Errorf("write the web site: %s: %w", b.linked[i], err)
		}
	}
	return b.site, nil
}

// add writes a page, a figure, a file with code or a folder.
func (b *builder) add(name string) error {
	text, isFile := b.release[name]
	switch page := b.pages[name]; {
	case page != nil:
		body, err := page.Render(handout.Addresses{
			Link:   func(destination string) string { return b.link(name, destination) },
			Source: func(test string) string { return b.linkToTest(name, test) },
			Figure: func(destination string) (string, []byte, error) {
				file, _, _ := handout.Target(name, destination)
				return b.link(name, destination), b.release[file], nil
			},
		})
		if err != nil {
			return err
		}
		return b.write(name, view{Body: body, Pictures: b.pictures(name)})
	case !isFile:
		var files []item
		for _, file := range b.codeIn(name) {
			files = append(files, item{Text: path.Base(file), Href: b.href(name, file)})
		}
		return b.write(name, view{Path: name, Files: files})
	case isCode(name):
		return b.write(name, view{Path: name, Code: withAnchors(text, strings.TrimPrefix(path.Ext(name), "."))})
	}
	b.site[b.place(name)] = text
	return nil
}

// A view is the data of the template. One of Body, Code and Files is set.
type view struct {
	Body  template.HTML
	Path  string // of the code or the files
	Code  template.HTML
	Files []item

	Pictures json.RawMessage // if the page is a lesson

	Course Course
	Title  string
	Root   string // the address of the site's folder
	Script template.JS
	navigation
}

func (b *builder) write(name string, v view) error {
	v.Course = b.course
	v.Title = b.title(name)
	v.Root = b.root(name)
	v.Script = template.JS(handout.Script)
	v.navigation = b.navigation(name)
	var page bytes.Buffer
	err := layout.Execute(&page, v)
	b.site[b.place(name)] = page.Bytes()
	return err
}

func (b *builder) title(name string) string {
	if page := b.pages[name]; page != nil {
		return cmp.Or(page.Title(), path.Base(name))
	}
	return name
}

func isCode(name string) bool { return path.Ext(name) == ".go" || path.Ext(name) == ".json" }

// codeIn returns the files with code in a folder.
func (b *builder) codeIn(dir string) []string {
	var names []string
	for name := range b.release {
		if path.Dir(name) == dir && isCode(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// place returns the path in the site of a file or folder of the release. The site has no folder with the name of a
// lab, so that a submission that contains it has only one.
func (b *builder) place(name string) string {
	_, isFile := b.release[name]
	flat := strings.ReplaceAll(name, "/", "--")
	switch {
	case name == home:
		return "index.html"
	case b.pages[name] != nil:
		return strings.TrimSuffix(name, ".md") + ".html"
	case !isFile || isCode(name):
		return "code/" + flat + ".html"
	case strings.HasPrefix(name, "handouts/"):
		return name
	}
	return "code/" + flat
}

// root returns the address of the site's folder on the page of a file.
func (b *builder) root(from string) string {
	return strings.Repeat("../", strings.Count(b.place(from), "/"))
}

// link returns the address for a destination in a page, or "" if the site cannot have it.
func (b *builder) link(from, destination string) string {
	to, fragment, inCourse := handout.Target(from, destination)
	if !inCourse {
		return destination
	}
	if _, isFile := b.release[to]; !isFile && b.codeIn(to) == nil {
		return ""
	}
	if b.pages[to] == nil || fragment == "" {
		return b.href(from, to)
	}
	place := (&url.URL{Fragment: fragment}).String()
	if to == from {
		return place
	}
	return b.href(from, to) + place
}

// href returns the address of a file or folder on the page of another one, and records that the site needs it.
func (b *builder) href(from, to string) string {
	if !slices.Contains(b.linked, to) {
		b.linked = append(b.linked, to)
	}
	return (&url.URL{Path: b.root(from) + b.place(to)}).String()
}
