package grading

import (
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// recordCanvasGroups notes whether the students without a submission may be members of Canvas groups, and returns a
// warning if so.
func (gr *Grading) recordCanvasGroups() []string {
	var absent []people.Person
	for _, a := range gr.Class.Absent {
		if !a.Team.Rows[0].HasNone() {
			absent = append(absent, a.Team.People...)
		}
	}
	if !gr.startsAfresh() {
		gr.unsettled.ConfirmedUploads = gr.previous.confirmedUploads()
	}
	example := "" // an upload whose members the roster doesn't name
	unconfirmed := ""
	for _, e := range gr.Class.Entries {
		src := e.Source
		for _, owner := range e.Members {
			if src.Canvas == "" || owner.Canvas != src.Canvas {
				continue
			}
			if !people.IsUnlikeOwner(src.People[0].Name, owner, absent) {
				continue
			}
			if !slices.Contains(gr.unsettled.ConfirmedUploads, record.UploadKey(src.ID, src.Student)) {
				gr.unsettled.HasNewGroup = true
				unconfirmed = src.Student
			}
			if rows := e.Team.Rows; example == "" && len(rows) == 1 && rows[0].HandIn == "" {
				example = src.Student
			}
		}
	}
	if absent == nil || example == "" {
		return nil
	}
	gr.unsettled.SomeGroups = true
	gr.unsettled.HoldsZeros = true
	warnings := []string{fmt.Sprintf("uploads such as %s aren't named after their students, so they may be from groups. "+
		"Canvas's export identifies only one member of each group. Enter the upload's name in the roster's hand_in "+
		"column for every member, so that -complete doesn't give the others zeros", format.Plain(example))}
	if gr.unsettled.HasNewGroup && gr.previous.record.ConfirmedZeros && !gr.startsAfresh() {
		warnings = append(warnings, fmt.Sprintf("your confirmation of the zeros has expired, because the new upload %s may "+
			"be a group's. Any zeros that you have already imported are still in Canvas", format.Plain(unconfirmed)))
	}
	return warnings
}

// confirmedUploads returns the value for [record.Unsettled.ConfirmedUploads].
func (p *previous) confirmedUploads() []string {
	keys := slices.Clone(p.record.Unsettled.ConfirmedUploads)
	if p.record.ConfirmedZeros {
		grades := p.grades()
		for _, s := range p.record.Students {
			if g := grades[s.Submission]; g != nil {
				keys = append(keys, record.UploadKey(g.ID, g.Student))
			}
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}
