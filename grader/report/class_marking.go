package report

import (
	"slices"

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

func awaitsMark(g *marks.Grade) bool {
	return slices.ContainsFunc(g.Marks, func(m marks.Mark) bool { return m.IsPending })
}
