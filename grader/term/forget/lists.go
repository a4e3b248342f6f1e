package forget

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/intake/marksheet"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/people"
)

// addLists adds an erasure for each roster, extension list or sheet of marks that contains the student.
func (f *eraser) addLists(reports []*storedReport) {
	var sheets []string
	for _, r := range reports {
		if r.state != nil {
			sheets = slices.Concat(sheets, r.state.Marks, grading.MarksCopies(r.dir))
		}
	}
	shares := sharedMarks(reports)
	for _, r := range reports {
		if r.state == nil {
			continue
		}
		for _, path := range slices.Concat([]string{r.state.Roster, r.state.Extensions}, r.state.Marks, grading.ListCopies(r.dir)) {
			f.addList(r, path, slices.Contains(sheets, path), shares)
		}
	}
}

// addList adds an erasure if one of a report's lists contains the student. A sheet of marks may also be a roster or an
// extension list, so it is searched in both ways.
func (f *eraser) addList(r *storedReport, path string, isSheet bool, shares []marksheet.Share) {
	find := func() []people.Row {
		list, err := people.Read(path)
		if err != nil {
			f.noteIfUnread(path, err)
			return nil
		}
		return list.RowsOf(r.student, f.person)
	}
	rows, line := find(), 0
	for _, row := range rows {
		f.person = f.person.Merge(row.AcrossAssignments())
	}
	if len(rows) > 0 {
		line = rows[0].Line
	} else if isSheet {
		_, line, _ = marksheet.Without(path, r.student, f.person, shares) // find has noted any error
	}
	if line == 0 {
		return
	}
	replace := func(text []byte, err error) error {
		if err != nil {
			return err
		}
		return errors.Join(disk.RemoveUnfinished(path), disk.Replace(path, disk.FileMode, disk.Text(text)))
	}
	r.listed = true
	f.require(disk.CheckWritable(filepath.Dir(path)))
	f.add(fmt.Sprintf("%s: line %d", locate.Short(path), line), func(context.Context) error {
		if isSheet {
			if text, line, err := marksheet.Without(path, r.student, f.person, shares); line > 0 || err != nil {
				if err := replace(text, err); err != nil {
					return err
				}
			}
		}
		return replace(people.Without(path, find()))
	})
}

// sharedMarks returns the marked parts that the student handed in with a partner.
func sharedMarks(reports []*storedReport) (all []marksheet.Share) {
	for _, r := range reports {
		if r.grade == nil {
			continue
		}
		for _, partner := range authorsOf(r.grade) {
			isOwn := slices.ContainsFunc(r.record.Find(r.student), partner.Is)
			for _, m := range r.grade.Marks {
				if !isOwn && r.results == nil {
					all = append(all, marksheet.Share{Part: m.Name, Partner: partner.AcrossAssignments()})
				}
			}
		}
	}
	return all
}
