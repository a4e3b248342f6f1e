package release

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/release/site"
	"distlabs/grader/report/handout"
)

// A lesson is a row in the README's table of lessons.
type lesson struct {
	Part  string // with its title, such as "4B: log replication"
	Title string
	Page  string
}

// lessonsPart matches the line in which a lesson names its part.
var lessonsPart = regexp.MustCompile(`(?m)^A lesson for \[?([^\]\n]+)`)

// lessons returns the lessons of the release, in the order of the links to them in the handouts.
func (r *Release) lessons() (all []lesson) {
	read := func(name string) []byte { return r.Files[name] }
	var linked []string
	for _, lab := range r.labs {
		for _, page := range handout.PagesOf(lab.Dir, read) {
			linked = append(linked, links(page, read(page))...)
		}
	}
	for i, name := range linked {
		part := lessonsPart.FindSubmatch(read(name))
		if path.Dir(name) != site.Lessons || part == nil || slices.Index(linked, name) < i {
			continue
		}
		all = append(all, lesson{
			Part:  strings.TrimSpace(string(part[1])),
			Title: handout.Parse(read(name), make(handout.IDs)).Title(),
			Page:  name,
		})
	}
	return all
}
