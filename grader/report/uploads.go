package report

import (
	"crypto/sha256"
	"fmt"
	"html"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/disk"
	"distlabs/grader/people"
)

// uploadsFile has the Uploads, in the folder of a report.
const uploadsFile = "uploads.json"

// Uploads are all grades and comments that a report has written for the platforms. The report cannot know which of its
// files were uploaded, so each of them may be there.
type Uploads struct{ all uploadsJSON }

type uploadsJSON struct {
	Latest  time.Time          `json:"latest,omitzero"` // the last time in any worksheet, to recognise older ones
	Records map[string]*record `json:"records"`         // by the keys of a platform
}

// A record has the uploads of one student to one platform.
type record struct {
	Student  people.Person `json:"student"`
	Grades   []sentGrade   `json:"grades,omitempty"`
	Comments []string      `json:"comments,omitempty"` // their digests
	Graded   bool          `json:"graded,omitempty"`   // the student has had a submission
	ByHand   *entry        `json:"by_hand,omitempty"`  // in the newest export, if it is not from this report

	// The decisions of Report.Replace count as long as the platform shows the same.
	Replace string `json:"replace,omitempty"` // the key of an entry that may be replaced
	Without string `json:"without,omitempty"` // the key of a submission that the result does not need

	Imported bool   `json:"imported,omitempty"` // from an earlier version, and not completed yet
	Seen     string `json:"seen,omitempty"`     // of such a record: the grade and time that were not by hand
}

// A sentGrade is a grade in a file for a platform.
type sentGrade struct {
	Grade float64 `json:"grade"`
	Of    float64 `json:"of,omitempty"` // the maximum; 0 if the platform does not convert grades
}

// ReadUploads reads the uploads of the report in a folder. There may be none.
func ReadUploads(out string) (*Uploads, error) {
	u := newUploads()
	if err := disk.ReadJSON(filepath.Join(out, uploadsFile), &u.all); !disk.Missing(err) {
		return u, err
	}
	return u, u.importEarlier(out)
}

func newUploads() *Uploads { return &Uploads{uploadsJSON{Records: make(map[string]*record)}} }

// Write writes them into the folder of a report.
func (u *Uploads) Write(out string) error {
	file := filepath.Join(out, uploadsFile)
	if len(u.all.Records) > 0 || disk.Exists(file) {
		if err := disk.WriteJSON(file, u.all); err != nil {
			return err
		}
	}
	return os.RemoveAll(filepath.Join(out, moodleFile)) // it was imported
}

// Forget removes the records of a student.
func (u *Uploads) Forget(student people.Person) {
	keys := slices.Concat(moodle.keys(student), canvas.keys(student))
	maps.DeleteFunc(u.all.Records, func(key string, r *record) bool {
		return slices.Contains(keys, key) || r.Student.Is(student)
	})
}

// find returns the record of a student, or nil.
func (u *Uploads) find(p *platform, student people.Person) *record {
	if u == nil {
		return nil
	}
	for _, key := range p.keys(student) {
		if r := u.all.Records[key]; r != nil && !r.Student.Contradicts(student) {
			return r
		}
	}
	return nil
}

// of returns the record of a student, which may be new.
func (u *Uploads) of(p *platform, student people.Person) *record {
	r := u.find(p, student)
	if r == nil {
		r = new(record)
		u.all.Records[p.keys(student)[0]] = r
	}
	r.Student = student.Merge(r.Student)
	return r
}

// add adds a row of a file.
func (r *record) add(grade sentGrade, comment string) {
	if !slices.Contains(r.Grades, grade) {
		r.Grades = append(r.Grades, grade)
	}
	for _, digest := range digestsOf(comment) {
		if !slices.Contains(r.Comments, digest) {
			r.Comments = append(r.Comments, digest)
		}
	}
}

var tag = regexp.MustCompile(`</?[a-zA-Z][^<>]*>`)

// digestsOf returns digests of a comment, or nil if it is empty. Moodle stores comments as HTML, and exports them with
// or without tags and entities. Two forms of the same comment have a digest in common.
func digestsOf(comment string) (digests []string) {
	stripped := html.UnescapeString(tag.ReplaceAllString(comment, ""))
	if strings.TrimSpace(stripped) == "" {
		return nil
	}
	for _, text := range []string{stripped, tag.ReplaceAllString(stripped, ""), html.UnescapeString(comment)} {
		text = strings.TrimPrefix(strings.Join(strings.Fields(text), ""), "'") // see cell
		digest := fmt.Sprintf("%.8x", sha256.Sum256([]byte(text)))
		if !slices.Contains(digests, digest) {
			digests = append(digests, digest)
		}
	}
	return digests
}
