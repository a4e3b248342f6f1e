// Package report writes the results of a class as pages and as files for other programs, and
// reads them back.
package report

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/handin"
	"distlabs/grader/internal/record"
	"distlabs/grader/marks"
)

// A Report writes the results of a class into a folder. Only the files in the folder students are for
// students:
//
//	index.html              the class
//	class.js                its students, so that the staff's page of a student can lead to the next one
//	instructor.html         how good the tests are; see instructor.go
//	handout.html            the lab's handout, which explains the rules
//	tests.html              the sources of the tests
//	grades.csv, ...         the class for other programs; see formats.go
//	record.json             what the grading has decided, and from what; see package record
//	uploads.json            all grades that were written for the platforms; see uploads.go
//	staff/NAME/index.html   the results of all tests, and the same for other programs
//	staff/NAME/drawing-*.js the script with which the diagrams show a moment, also in students/NAME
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
	Uploads    *Uploads         // nil for those that the folder has
	Moodle     *Moodle          // of an earlier version, if Uploads is nil and the folder has none
	Reference  *marks.Grade     // of our solution in the same grading; nil for that of an earlier one, if any

	// Record is the record that the folder had when the command began, and after [Report.Class] the new one. If it is
	// nil, the report reads it from the folder.
	Record *record.Record

	// Opened is false for a new grading, which matches the Roster to the submissions. If it is true, the students come
	// from the Record, and a Roster only adds to them.
	Opened bool

	// Regraded is true if a new grading has read the roster of the earlier one. The students and the gradebook then
	// come from the Record, which may have those of newer rosters.
	Regraded bool

	// Submissions holds what a new grading has found out about the submissions, by their keys.
	Submissions map[string]record.Submission

	Dates    handin.Dates // of the grading, for the deadlines of students without a submission
	Complete bool         // the staff have confirmed that the export has all submissions
	Changed  []string     // the students, by Slug, whose pages have changed since the grading

	Arguments []string // of the grade command that repeats the grading: each flag with its value, and the paths

	UploadLimit      int  // the largest file that Moodle accepts, in MB; 0 if it is not known
	DespiteReference bool // the files for upload are written even if the reference has failed

	written     map[string]bool                  // the students, by Slug, whose pages this report has written
	omitted     []omission                       // the rows that the files for the platforms leave out
	outdated    []string                         // decisions and cells of the roster that have no effect
	inherited   []string                         // decisions that were made for earlier files
	today       *record.Record                   // the record that Class writes
	results     []*marks.Grade                   // one for each of its students, in the same order
	recorded    map[*marks.Grade]*record.Student // the student of each of these results
	absent      []*marks.Grade                   // the results of the students without a submission
	inDoubt     map[string]bool                  // the submissions, by Slug, whose pages must not be uploaded yet
	submissions []*marks.Grade                   // of the class
	shown       map[string]*marks.Grade          // what the students may see of them, by Slug
}

// Class writes the pages and files about the whole class.
func (r *Report) Class(grades []*marks.Grade) error {
	students, err := r.prepare(grades)
	if err != nil {
		return err
	}
	r.today.Compare(r.Record, r.Lab, students, time.Now())
	if err := r.writeFormats(classFormats, students); err != nil {
		return err
	}
	uploads, err := r.uploads(students)
	if err != nil {
		return err
	}
	if err := r.today.Write(r.Out); err != nil {
		return err
	}
	r.Record = r.today
	return r.classPages(grades, uploads)
}

// prepare applies the decisions to the results, and returns a result for each student. It writes no grades.
func (r *Report) prepare(grades []*marks.Grade) ([]*marks.Grade, error) {
	overrides, err := decision.ReadOverrides(r.Out) // there may be new ones
	if err != nil {
		return nil, err
	}
	for _, g := range grades {
		decision.Apply(g, overrides)
	}
	students, err := r.students(grades)
	if err != nil {
		return nil, err
	}
	if err := r.show(grades); err != nil {
		return nil, err
	}
	return students, r.reference()
}

// show determines what the students may see of the results of the class.
func (r *Report) show(grades []*marks.Grade) (err error) {
	r.submissions = grades
	r.shown = make(map[string]*marks.Grade)
	for _, g := range grades {
		if r.shown[g.Slug], err = r.disclosure().ForStudent(g); err != nil {
			return err
		}
	}
	return nil
}

// uploads writes the files for the platforms, unless they are withheld, and returns them.
func (r *Report) uploads(students []*marks.Grade) ([]classFormat, error) {
	r.importBases(students)
	if r.Withheld() != nil {
		return nil, r.withholdUploads()
	}
	if err := os.RemoveAll(filepath.Join(r.Out, earlierUploads)); err != nil {
		return nil, err
	}
	if err := r.recordUploads(students); err != nil {
		return nil, err
	}
	r.omitted = r.omissions(students)
	r.inDoubt = make(map[string]bool)
	for _, o := range r.omitted {
		if o.slug != "" && (o.cause == fallen || o.cause == otherDeadline) {
			r.inDoubt[o.slug] = true
		}
	}
	if err := r.writeFormats(uploadFormats, students); err != nil {
		return nil, err
	}
	feedback, err := r.feedback(students)
	return slices.Concat(uploadFormats, feedback), err
}

func (r *Report) writeFormats(formats []classFormat, students []*marks.Grade) error {
	for _, f := range formats {
		write := func(w io.Writer) error { return f.write(w, r, students) }
		if err := disk.Create(filepath.Join(r.Out, f.Name), write); err != nil {
			return err
		}
	}
	return nil
}
