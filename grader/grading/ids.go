package grading

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/intake/class"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// The staff's decisions and the recorded times belong to a submission's ID, so a submission keeps its ID from one grading
// to the next, even if its name changes.

// keepIDs gives a renamed submission its old ID from the report, so that its decisions and its time remain. Most IDs
// contain a name or an address, and these can change.
func (p *previous) keepIDs(c *class.Class) {
	authors := make(map[string][]people.Person)
	for _, s := range p.record.Students {
		authors[s.Submission] = append(authors[s.Submission], s.Person)
	}
	missing := maps.Clone(p.record.Submissions)
	for _, e := range c.Discarded {
		delete(missing, e.Source.ID)
	}
	var unknown []*class.Entry
	for _, e := range c.Entries {
		if _, found := missing[e.Source.ID]; !found {
			unknown = append(unknown, e)
		}
		delete(missing, e.Source.ID)
	}
	for _, id := range slices.Sorted(maps.Keys(missing)) {
		found := slices.DeleteFunc(slices.Clone(unknown), func(e *class.Entry) bool { return !isRenamed(e, id, authors[id]) })
		if len(found) == 1 {
			found[0].Source.ID = id
		}
	}
}

// IndexOf returns the index in found of the submission that a result belongs to, or -1. It also finds a renamed
// submission, whose result keeps the old ID.
func IndexOf(found []intake.Source, g *marks.Grade) int {
	// A Canvas group's result may have the ID of a former member.
	hasID := func(src intake.Source) bool { return src.ID == g.ID && (g.Canvas == "" || src.Canvas == g.Canvas) }
	if i := slices.IndexFunc(found, hasID); i >= 0 {
		return i
	}
	hasNames := func(src intake.Source) bool { return src.Student == g.Student && slices.Equal(src.People, g.People) }
	return slices.IndexFunc(found, hasNames)
}

// moodleNumber matches the number of the participant or group in the ID of a submission from Moodle.
var moodleNumber = regexp.MustCompile(`_\d+_assignsubmission_file$`)

// isRenamed reports whether a submission is the one that had an ID and these authors. The authors are not known if the
// last export lacked it.
func isRenamed(e *class.Entry, id string, authors []people.Person) bool {
	src := e.Source
	members := e.Members
	if members == nil {
		members = src.People
	}
	if was, is := moodleNumber.FindString(id), moodleNumber.FindString(src.ID); was != "" || is != "" {
		otherStudent := len(members) == 1 && len(authors) == 1 && members[0].Contradicts(authors[0]) && !members[0].Is(authors[0])
		return was == is && !otherStudent
	}
	isNew := func(link people.Link) bool { return link.Likeness != people.Same }
	return authors != nil && len(members) == len(authors) && !slices.ContainsFunc(people.Carry(authors, members), isNew)
}

// keepCanvasIDs gives each Canvas upload the ID that it has in the report, so that its decisions remain. A group's upload
// carries one member's user ID, which changes when that member leaves.
func (p *previous) keepCanvasIDs(entries []*class.Entry) {
	if p.record.Lab == "" || !slices.ContainsFunc(entries, func(e *class.Entry) bool { return e.Source.Canvas != "" }) {
		return
	}
	grades := p.grades()
	heirs := make(map[string][]*class.Entry) // the uploads that could continue each result
	for _, e := range entries {
		var ids []string
		for id, g := range grades {
			if p.isSameUpload(e, g) {
				ids = append(ids, id)
			}
		}
		if slices.Contains(ids, e.Source.ID) {
			heirs[e.Source.ID] = append(heirs[e.Source.ID], e)
		} else if len(ids) == 1 {
			heirs[ids[0]] = append(heirs[ids[0]], e)
		}
	}
	for _, e := range entries {
		src := e.Source
		found, g := heirs[src.ID], grades[src.ID]
		hasPassedOn := len(found) == 1 && found[0] != e || found == nil && g != nil && g.Canvas != "" && g.Canvas != src.Canvas
		if hasPassedOn { // the member who left has submitted other work
			e.Source.ID += " " + src.Student
		}
	}
	for id, found := range heirs {
		if len(found) == 1 {
			found[0].Source.ID = id
		}
	}
}

// isSameUpload reports whether a Canvas upload is from the same student or group as an earlier result. Equal names aren't
// enough, because students can be namesakes.
func (p *previous) isSameUpload(e *class.Entry, g *marks.Grade) bool {
	src := e.Source
	if src.Canvas == "" || g.Canvas == "" || src.Student != g.Student {
		return false
	}
	isStillThere := func(file string) bool { // the name includes the file's own ID
		return slices.Contains(src.Uploads(), strings.Replace(file, "_"+g.Canvas+"_", "_"+src.Canvas+"_", 1))
	}
	showsSameGroup := func(member people.Person) bool {
		isGroupName := member.Canvas == src.Canvas && people.IsUnlikeOwner(src.Student, member, nil)
		return isGroupName && p.succession == sameClass || slices.ContainsFunc(g.Roster, member.Is)
	}
	return src.Canvas == g.Canvas || slices.ContainsFunc(g.Uploads, isStillThere) || slices.ContainsFunc(e.Members, showsSameGroup)
}
