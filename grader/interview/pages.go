package interview

import (
	"embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"os"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/report"
)

//go:embed interview.html interview.css
var files embed.FS

var pages = template.Must(template.New("interview").Funcs(template.FuncMap{
	"line":  line,
	"plain": format.Plain,
	"slug":  format.Slug,
	"inc":   func(i int) int { return i + 1 },
	"style": func() (template.CSS, error) {
		common, err := report.Style()
		own, err2 := files.ReadFile("interview.css")
		return common + template.CSS(own), errors.Join(err, err2)
	},
}).ParseFS(files, "interview.html"))

// line returns a text of a submission as one line of a page: without control characters, and not too long for paper.
// The staff's questions and answers are never shortened.
func line(text string) string {
	const most = 400
	if r := []rune(text); len(r) > most {
		text = string(r[:most]) + " …"
	}
	return format.Plain(text)
}

// printed is the page with all questions and answers.
const printed = "print.html"

// Pages holds the data for a class's pages:
//
//	index.html           the class
//	print.html           all questions and answers, for a printer
//	students/NAME.html   the questions for a student
//	staff/NAME.html      the answers, for the examiner
type Pages struct {
	Lab     *marks.Lab
	Sheets  []*Sheet
	LeftOut []string // files that are not submissions, with the reason
}

// A page is about one submission.
type page struct {
	*Sheet
	Lab *marks.Lab
}

// Write writes the pages into a folder. It replaces the pages from an earlier call.
func (p *Pages) Write(dir string) error {
	if entries, err := os.ReadDir(dir); err == nil && len(entries) > 0 && !disk.Exists(filepath.Join(dir, printed)) {
		return fmt.Errorf("%s is not empty and is not from an earlier interview; choose another folder with -o", dir)
	}
	err := errors.Join(os.RemoveAll(filepath.Join(dir, "students")), os.RemoveAll(filepath.Join(dir, "staff")))
	write := func(to, name string, data any) {
		render := func(w io.Writer) error { return pages.ExecuteTemplate(w, name, data) }
		err = errors.Join(err, disk.Create(filepath.Join(dir, to), render))
	}
	for _, one := range p.Each() {
		name := format.Slug(one.Student) + ".html"
		if len(one.Questions) > 0 {
			write("students/"+name, "student.html", one)
		}
		write("staff/"+name, "examiner.html", one)
	}
	write(printed, printed, p)
	write("index.html", "index.html", p)
	return err
}

// Each returns the pages of all submissions.
func (p *Pages) Each() (all []page) {
	for _, s := range p.Sheets {
		all = append(all, page{s, p.Lab})
	}
	return all
}
