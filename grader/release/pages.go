package release

import (
	_ "embed"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"distlabs/grader/internal/handout"
)

// testingPage explains the commands. It applies to all labs.
const testingPage = "handouts/testing.md"

// pages adds the common page, the handouts of the released labs, and all files of the folder handouts to which
// these link, such as quizzes and figures. The pages describe only the released labs, with the course's points.
func (r *Release) pages() error {
	files := make(Tree)
	pages := make(Tree)
	for _, name := range r.course.Tree.Below("handouts") {
		switch path.Ext(name) {
		case ".md":
			pages[name] = r.course.Tree[name]
		case ".go": // tests of the pages
		default:
			files[name] = r.course.Tree[name]
		}
	}
	course := handout.Course{All: r.course.Labs, Used: r.labs}
	fitted, err := course.Fit(pages)
	if err != nil {
		return err
	}
	maps.Copy(files, fitted)

	next := []string{testingPage}
	for _, lab := range r.labs {
		page := handout.Entrance(lab.Dir)
		if files[page] == nil {
			return fmt.Errorf("%s has no handout: write %s", lab.Dir, page)
		}
		next = append(next, page)
	}
	for len(next) > 0 {
		name := next[0]
		next = next[1:]
		if files[name] != nil && r.Files[name] == nil {
			r.Files[name] = files[name]
			next = append(next, links(name, files[name])...)
		}
	}
	return nil
}

// links returns the paths in the course to which a page links.
func links(page string, text []byte) []string {
	if path.Ext(page) != ".md" {
		return nil
	}
	var targets []string
	for _, link := range handout.Parse(text, make(handout.IDs)).Links() {
		if target, _, ok := handout.Target(page, link); ok {
			targets = append(targets, target)
		}
	}
	return targets
}

//go:embed README.md.tmpl
var readmeText string

var readme = template.Must(template.New("README.md").Funcs(template.FuncMap{"base": path.Base}).Parse(readmeText))

// opened is a row in the README's table of the files that students open.
type opened struct {
	Lab   string
	Stubs []stub
	Types []string // folders
	Rules []string
}

// A stub is a file with places for the student's code of these parts.
type stub struct{ File, Parts string }

var yourCode = regexp.MustCompile(`Your (?:code|fields) here \(([^)]+)\)`)

func (r *Release) opened(lab Lab) opened {
	o := opened{Lab: lab.Dir}
	for _, name := range r.Files.Below(lab.Dir) {
		dir := path.Dir(name)
		switch {
		case owned(lab, name):
			var parts []string
			for _, m := range yourCode.FindAllSubmatch(r.Files[name], -1) {
				parts = append(parts, strings.Split(string(m[1]), ", ")...)
			}
			if slices.Sort(parts); parts != nil {
				o.Stubs = append(o.Stubs, stub{name, strings.Join(slices.Compact(parts), ", ")})
			}
		case strings.HasSuffix(dir, "api") && !slices.Contains(o.Types, dir):
			o.Types = append(o.Types, dir)
		case path.Base(name) == "rules.go":
			o.Rules = append(o.Rules, name)
		}
	}
	slices.SortStableFunc(o.Stubs, func(a, b stub) int { return strings.Compare(a.Parts, b.Parts) })
	return o
}

// A handedOut is a row in the README's list of solutions.
type handedOut struct {
	Lab string
	For string // the lab that builds on it; "" if none does
}

func (r *Release) readme() error {
	var solved []handedOut
	for _, dir := range r.options.Reference {
		row := handedOut{Lab: dir}
		for _, lab := range r.course.Labs {
			if slices.Contains(lab.On, dir) {
				row.For = lab.Dir
			}
		}
		solved = append(solved, row)
	}
	var open []opened
	for _, lab := range r.labs {
		open = append(open, r.opened(lab))
	}
	var out strings.Builder
	err := readme.Execute(&out, map[string]any{"Labs": r.labs, "Open": open, "First": r.labs[0].Dir, "Part": r.labs[0].Parts[0].Name, "Reference": solved, "Version": r.Version})
	r.Files["README.md"] = []byte(out.String())
	return err
}

// staffLine is the line of the Makefile that includes the staff's targets. A release ends
// there, and has noLab instead.
const staffLine = "-include grader/staff.mk"

const noLab = `ifeq ($(LAB),)
test stress replay show lint:
	@echo 'make: name the lab: make $@ LAB=%s' >&2; exit 1
endif
`

// makefile removes the staff's part of the Makefile.
func (r *Release) makefile() error {
	body, _, found := strings.Cut(string(r.course.Tree["Makefile"]), "\n"+staffLine+"\n")
	if !found {
		return fmt.Errorf("the Makefile has no line %q, where the part for students ends", staffLine)
	}
	var kept []string
	for line := range strings.SplitSeq(body, "\n") {
		if !strings.Contains(line, "grader/") {
			kept = append(kept, line)
		} else if n := len(kept); kept[n-1] == "#" {
			kept = kept[:n-1] // the empty line before it
		}
	}
	r.Files["Makefile"] = fmt.Appendf(nil, "%s\n"+noLab, strings.Join(kept, "\n"), r.labs[0].Dir)
	return nil
}
