package marks

import (
	"time"

	"distlabs/grader/commits"
)

// Limits on what a report keeps of a document. A larger file still counts, but the staff must open it in the submission.
const (
	MaxDocumentText  = 1 << 20  // bytes of a Markdown or text file
	MaxDocumentBytes = 10 << 20 // bytes of all of a document's files together
)

// A Document is what a student handed in for a marked part that names a file. It is never modified.
type Document struct {
	Name string `json:"name"` // the file that course.yaml asks for, such as DESIGN.md

	// Files holds the version that counts: the file with that name and its other formats, such as design.pdf, or else the
	// student's other documents. It is empty if there is nothing to mark.
	Files []DocumentFile `json:"files,omitempty"`

	Images []DocumentFile `json:"images,omitempty"` // those that the Markdown files mention
	Others []DocumentFile `json:"others,omitempty"` // the student's further documents at that version

	Problem string `json:"problem,omitempty"` // why the submission can't be searched for documents, or ""

	Commit commits.Ref   `json:"commit,omitzero"` // the commit with this version; zero outside a repository
	At     time.Time     `json:"at,omitzero"`     // when this version was submitted; zero if it is not known
	Later  []commits.Ref `json:"later,omitempty"` // the commits with later versions, the earliest first
}

// IsMissing reports whether there is certainly nothing to mark. It is false for nil, which is a part without a file.
func (d *Document) IsMissing() bool { return d != nil && len(d.Files) == 0 && d.Problem == "" }

// AllFiles returns pointers to the files, the images and the other documents. d may be nil.
func (d *Document) AllFiles() (all []*DocumentFile) {
	if d == nil {
		return nil
	}
	for _, files := range [][]DocumentFile{d.Files, d.Images, d.Others} {
		for i := range files {
			all = append(all, &files[i])
		}
	}
	return all
}

// A DocumentFile is one of a document's files.
type DocumentFile struct {
	Path string       `json:"path"` // in the submission, with slashes
	Kind DocumentKind `json:"kind"`
	Size int64        `json:"size"` // in bytes

	// Stored is the path of the report's copy, relative to the staff's folder for the student. It is "" if the file is beyond
	// the limits.
	Stored string `json:"stored,omitempty"`

	Data []byte `json:"-"` // the contents; nil in a grade that was read from a report
}

// A DocumentKind says how a page can show a file.
type DocumentKind string

// The values of a DocumentKind.
const (
	Markdown    DocumentKind = "markdown"
	PlainText   DocumentKind = "text"
	PDF         DocumentKind = "pdf"
	Image       DocumentKind = "image"
	OtherFormat DocumentKind = "other"
)
