package marks

import (
	"fmt"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/format"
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

// A LateDocument holds the charge for a document that came later than the rest of its submission. The submission's own
// penalty already covers the part, so only the further days cost points.
type LateDocument struct {
	Days   int     `json:"days"`                // since the deadline
	Free   int     `json:"free_used,omitempty"` // see [Charge.Free]
	Points float64 `json:"points,omitempty"`    // that were subtracted from the mark
}

// BeLate subtracts what a part's document costs beyond the part's share of the submission's penalty.
func (m *Mark) BeLate(own, share Charge) {
	if own.Days > share.Days {
		rest := Charge{Cost: max(0, own.Cost-share.Cost)}.On(m.Points).Points
		m.Late = &LateDocument{Days: own.Days, Free: own.Free, Points: Round(m.Points - rest)}
		m.Points = rest
	}
}

// Given returns the points in the staff's sheet.
func (m Mark) Given() float64 {
	if m.Late == nil {
		return m.Points
	}
	return Round(m.Points + m.Late.Points)
}

func (m Mark) describeLateness() string {
	if m.Late == nil {
		return ""
	}
	cost := format.Counted(m.Late.Points, "point")
	if m.Late.Free > 0 {
		cost = format.Counted(m.Late.Free, "free day") + " and " + cost
	}
	return fmt.Sprintf(" %s was %s late, which cost %s.", m.Document.Name, format.Counted(m.Late.Days, "day"), cost)
}

// FreeDaysUsed returns the free days that a grade uses. A deadline is charged once, so the latest work decides.
func (g *Grade) FreeDaysUsed() int {
	used := g.Charge().Free
	for _, m := range g.Marks {
		if m.Late != nil {
			used = max(used, m.Late.Free)
		}
	}
	return used
}

// HasLateDocument reports whether more time could save a document's own charge, or let a missing document count.
func (g *Grade) HasLateDocument() bool {
	return slices.ContainsFunc(g.Marks, func(m Mark) bool { return m.Late != nil || m.Document.IsMissing() && m.Document.Later != nil })
}

// HasDocument reports whether the student may have handed in a document for any part.
func (g *Grade) HasDocument() bool {
	return slices.ContainsFunc(g.Marks, func(m Mark) bool { return m.Document != nil && !m.Document.IsMissing() })
}
