package report

import (
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// A marking shows how far the staff have got with a marked part's documents.
type marking struct {
	Part, File string
	Documents  []*marks.Grade // the submissions with something to mark
	Pending    []*marks.Grade // those of them without a mark
}

// Markings returns an element for each marked part that names a file.
func (v *classView) Markings() (all []marking) {
	for _, part := range v.Report.Lab.Marked {
		found := marking{Part: part.Name}
		for _, g := range v.Grades {
			i := slices.IndexFunc(g.Marks, func(m marks.Mark) bool { return m.Name == part.Name && m.Document != nil })
			if i < 0 {
				continue
			}
			m := g.Marks[i]
			found.File = m.Document.Name
			if !m.Document.IsMissing() {
				found.Documents = append(found.Documents, g)
			}
			if m.IsPending {
				found.Pending = append(found.Pending, g)
			}
		}
		if found.File != "" {
			all = append(all, found)
		}
	}
	return all
}

// SheetFile returns the name of the sheet of marks that a grading may write into the report's folder. The lab must have a
// marked part.
func SheetFile(lab *marks.Lab) string { return "marks-" + format.Slug(lab.Marked[0].Name) + ".csv" }

// Sheet returns the name of that sheet if it exists and a mark is still missing, or else "".
func (v *classView) Sheet() string {
	if !slices.ContainsFunc(v.Grades, awaitsMark) || !disk.Exists(filepath.Join(v.Report.Out, SheetFile(v.Report.Lab))) {
		return ""
	}
	return SheetFile(v.Report.Lab)
}

// HasResults reports whether statistics make sense. Without tests, they would count each missing mark as a total of 0.
func (v *classView) HasResults() bool {
	return v.Report.Lab.HasTests() || !slices.ContainsFunc(v.Grades, awaitsMark)
}

func awaitsMark(g *marks.Grade) bool {
	return slices.ContainsFunc(g.Marks, func(m marks.Mark) bool { return m.IsPending })
}
