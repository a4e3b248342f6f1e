// Package report writes the results of a class as pages and as files for other programs, and
// reads them back.
package report

import (
	"embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

//go:embed *.html *.css
var templates embed.FS

// A Report writes the results of a class into a folder. Only the files in the folder students are for
// students:
//
//	index.html              the class
//	instructor.html         how good the tests are; see instructor.go
//	handout.html            the lab's handout, which explains the rules
//	tests.html              the sources of the tests
//	grades.csv, ...         the class for other programs; see formats.go
//	staff/NAME/index.html   the results of all tests, and the same for other programs
//	staff/drawing-SUM.js    the script with which the diagrams show a moment, also in students/NAME
//	staff/NAME/traces/      the diagrams and other files of failures, also beside the code
//	staff/NAME/code.html    the graded files, which the folder _code has too
//	_before/NAME/           the staff's pages about the student's own files, if corrected ones were graded
//	students/NAME/          what the student may see of this, to be handed out
//
// If a lab builds on others, the pages show the results on the student's own files and those on the
// reference.
//
// The pages need no network, and text from students is escaped.
type Report struct {
	Out        string
	Lab        *marks.Lab
	Disclosure *decision.Disclosure        // what students may see; nil is the default before the deadline
	Handout    *Handout                    // nil if there is none
	Tests      map[string]marks.TestSource // by their names; nil if their sources are unknown
	Checks     string                      // the folder with the results of grader check; it may be missing
	Soaks      string                      // the folder with the results of grader soak; it may be missing
	Plan       marks.Plan
	When       time.Time        // for the footer
	Stopped    bool             // the grading was stopped before its end
	LeftOut    []string         // files that were not graded, with the reason
	Sandbox    string           // a description of the sandbox; "" for none
	Roster     *decision.Roster // the students of the course; may be nil
	Moodle     *Moodle          // the grades in Moodle; nil for those that the folder has
	Reference  *marks.Grade     // of our solution in the same grading; nil for that of an earlier one, if any

	UploadLimit      int  // the largest file that Moodle accepts, in MB; 0 if it is not known
	DespiteReference bool // the files for upload are written even if the reference has failed

	written     map[string]bool         // the students, by Slug, whose pages this report has written
	omitted     []omission              // the rows that the files for the platforms leave out
	submissions []*marks.Grade          // of the class
	shown       map[string]*marks.Grade // what the students may see of them, by Slug
}

var pages = template.Must(template.New("report").Funcs(template.FuncMap{
	"style":   Style,
	"share":   share,
	"glyph":   glyph,
	"plain":   say.Plain,
	"shown":   shown,
	"seconds": func(d time.Duration) string { return fmt.Sprintf("%.3f s", d.Seconds()) },
	"nodes":   nodes,
	"seeds":   seeds,
	"plural":  say.Plural,
	"onWhat":  (*marks.Grade).OnWhat,
	"verdict": (*marks.Grade).Verdict,
	"counted": marks.TestScore.Counted,
	"base":    path.Base,
	"isShort": isShort,
	"points":  pointsOn,
	"taken":   (*marks.Lateness).Taken,
	"tests":   testsOf,
	"name":    decision.NameOf,
	"untimed": untimed,
	"beside":  beside,
	"enough":  func() int { return enough },
	"inc":     func(i int) int { return i + 1 },
	"usual":   func() string { return marks.Policy{}.String() },
	"link":    linkTo,
	"later":   func(g *marks.Grade) int { _, points := g.Held(); return points },
}).ParseFS(templates, "*.html"))

// Student writes the two folders of a student. It must be called while the files of the student's runs
// still exist.
func (r *Report) Student(g *marks.Grade) error {
	overrides, err := decision.ReadOverrides(r.Out)
	if err != nil {
		return err
	}
	decision.Apply(g, overrides)
	staff, student := filepath.Join(r.Out, "staff", g.Slug), filepath.Join(r.Out, "students", g.Slug)
	if g.Corrected == nil {
		if err := os.RemoveAll(filepath.Join(r.Out, BeforeFolder, g.Slug)); err != nil {
			return err
		}
	}
	for _, dir := range []string{staff, student} {
		if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
			return err
		}
	}
	if err = errors.Join(writeDrawing(filepath.Dir(staff)), writeDrawing(student)); err == nil {
		err = takeTraces(g, staff)
	}
	var shown *marks.Grade
	if err == nil {
		shown, err = r.disclosure().ForStudent(g)
	}
	if err == nil {
		err = copyTraces(shown, staff, student)
	}
	if err != nil {
		return fmt.Errorf("report on %s: %w", g.Student, err)
	}
	if r.written == nil {
		r.written = make(map[string]bool)
	}
	r.written[g.Slug] = true
	p := newProgram(g, staff)
	return errors.Join(r.code(p, staff), r.folder(staff, g, p), r.folder(student, shown, nil))
}

// disclosure returns what students may see.
func (r *Report) disclosure() *decision.Disclosure {
	if r.Disclosure == nil {
		return &decision.Disclosure{Lab: r.Lab, Early: true}
	}
	return r.Disclosure
}

// folder writes the page of a student, and the files for other programs. The staff's page has the student's program.
func (r *Report) folder(dir string, g *marks.Grade, code *program) error {
	staff := code != nil
	p := &gradePage{Report: r, Grade: g, Staff: staff, Formats: studentFormats, folder: dir, program: code}
	if staff {
		p.Formats = staffFormats
	}
	for _, f := range p.Formats {
		if err := disk.Create(filepath.Join(dir, f.Name), func(w io.Writer) error { return f.write(w, g) }); err != nil {
			return err
		}
	}
	if r.Handout != nil && staff {
		p.Handout = "../../handout.html"
	} else if r.Handout != nil {
		p.Handout = "handout.html"
		if err := r.handout(dir); err != nil {
			return err
		}
	}
	return r.page("student.html", filepath.Join(dir, "index.html"), p)
}

// handout writes the handout into a folder, if there is one. Each student's folder has a copy, because it
// is handed out alone.
func (r *Report) handout(dir string) error {
	if r.Handout == nil {
		return nil
	}
	return r.page("handout.html", filepath.Join(dir, "handout.html"), r)
}

// Class writes the pages and files about the whole class.
func (r *Report) Class(grades []*marks.Grade) error {
	overrides, err := decision.ReadOverrides(r.Out) // there may be new ones
	if err != nil {
		return err
	}
	r.Lab = decision.Counting(r.Lab, overrides)
	for _, g := range grades {
		decision.Apply(g, overrides)
	}
	r.Roster.Name(grades)
	r.submissions, r.shown = grades, make(map[string]*marks.Grade)
	for _, g := range grades {
		if r.shown[g.Slug], err = r.disclosure().ForStudent(g); err != nil {
			return err
		}
	}
	students := r.Roster.Each(r.Lab, grades)
	if err := r.reference(); err != nil {
		return err
	}
	if err := r.writeFormats(classFormats, students); err != nil {
		return err
	}
	uploads, err := r.uploads(students)
	if err != nil {
		return err
	}
	class := classView(r, grades)
	class.Formats = slices.Concat(class.Formats, uploads)
	view, err := instructor(r, grades)
	if err != nil {
		return err
	}
	return errors.Join(r.handout(r.Out), r.page("tests.html", filepath.Join(r.Out, testsPage), r), writeMembers(r.Out, grades),
		r.page("instructor.html", filepath.Join(r.Out, "instructor.html"), view),
		r.page("index.html", filepath.Join(r.Out, "index.html"), class))
}

// uploads writes the files for the platforms, unless they are withheld, and returns them.
func (r *Report) uploads(students []*marks.Grade) ([]classFormat, error) {
	if r.Withheld() != nil {
		return nil, r.withholdUploads()
	}
	if err := os.RemoveAll(filepath.Join(r.Out, earlierUploads)); err != nil {
		return nil, err
	}
	if err := r.inMoodle(students); err != nil {
		return nil, err
	}
	if err := r.writeFormats(uploadFormats, students); err != nil {
		return nil, err
	}
	feedback, err := r.feedback(students)
	return slices.Concat(uploadFormats, feedback), err
}

func (r *Report) writeFormats(formats []classFormat, students []*marks.Grade) error {
	for _, f := range formats {
		if err := disk.Create(filepath.Join(r.Out, f.Name), func(w io.Writer) error { return f.write(w, r, students) }); err != nil {
			return err
		}
	}
	return nil
}

func (r *Report) page(name, to string, data any) error {
	return disk.Create(to, func(w io.Writer) error { return pages.ExecuteTemplate(w, name, data) })
}

// pointsOn returns the points on the student's own files or on the reference, or "" if the submission did
// not run there.
func pointsOn(g *marks.Grade, on marks.Ground) string {
	if g.Ground != on {
		g = g.Other
	}
	if g == nil {
		return ""
	}
	return strconv.Itoa(g.Points)
}

// Style returns the style sheet, which each page contains.
func Style() (template.CSS, error) {
	text, err := templates.ReadFile("style.css")
	return template.CSS(text), err
}

// share returns part of whole in percent, at most 100.
func share(part, whole int) int {
	if whole == 0 {
		return 0
	}
	return min(100, part*100/whole)
}

// glyph returns a symbol for a verdict, for readers who do not see its colour.
func glyph(v marks.Verdict) string {
	return [...]string{marks.Pass: "✓", marks.Fail: "✗", marks.Skipped: "–", marks.Broken: "!"}[v]
}

func nodes(ids []int) string { return say.Plural(len(ids), "node") + " " + list(ids) }

// seeds returns the first seeds that failed.
func seeds(all []uint64) string {
	const most = 8
	if len(all) > most {
		return list(all[:most]) + ", …"
	}
	return list(all)
}

func list[T any](all []T) string {
	return strings.Trim(strings.ReplaceAll(fmt.Sprint(all), " ", ", "), "[]")
}
