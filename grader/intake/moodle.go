package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/people"
)

// moodleName matches the name of a folder or file in an export of Moodle: the name and participant
// number of a student, or the name and id of a group, the kind of submission, and for a file the name
// that the student gave it. The students without a group have a folder without a number. Moodle removes
// some punctuation, so nothing is left of a group named ":/".
var moodleName = regexp.MustCompile(`^(.*?)(?:_(\d+))?_assignsubmission_([a-z]+)_?(.*)$`)

// isFromMoodle reports whether a name that looks hidden belongs to a submission. A student with only one name is often
// registered with the first name ".", and a group may call itself ".NET".
func isFromMoodle(name string) bool {
	m := moodleName.FindStringSubmatch(name)
	if m == nil || strings.HasPrefix(name, "._") || inCloud(name) {
		return false
	}
	isFolder := m[4] == ""
	return isFolder || strings.HasPrefix(strings.TrimLeft(name, ".,"), " ")
}

// participants are the words that Moodle writes instead of the names with anonymous grading, in several
// languages and without the characters that file names cannot have.
var participants = []string{
	"Participant", "Teilnehmerin", "Teilnehmerinnen", "Participante", "Partecipante", "Deelnemer", "Участник",
}

// moodleExport recognises a folder of such folders or files.
func moodleExport(l *listing) (*export, error) {
	names := slices.Concat(l.dirs, l.files)
	if !most(names, moodleName.MatchString) {
		return nil, nil
	}
	e := &export{form: "an export of Moodle"}
	index := make(map[string]int) // in found, by the name and number
	groups := false
	for _, entry := range names {
		m := moodleName.FindStringSubmatch(entry)
		if m == nil {
			e.addStray(l, entry, "the name is not in Moodle's format")
			continue
		}
		name, number, as := m[1], m[2], m[4]
		if strings.HasPrefix(as, ".") || as == "" {
			as = m[3] + as // onlinetext.html
		}
		member := Member{Name: entry, As: as, Upload: true}
		if slices.Contains(l.dirs, entry) {
			member = Member{Name: entry + "/", Upload: true}
		}
		h := l.member(member)
		h.ID = strings.TrimSuffix(name+"_"+number, "_") + "_assignsubmission_file" // the name of the folder
		if i, is := index[h.ID]; is {
			e.found[i].Inside = append(e.found[i].Inside, h.Inside...)
			continue
		}
		index[h.ID] = len(e.found)
		name = cmp.Or(name, h.standInName())
		h.People = []people.Person{{Name: name, MoodleFolder: number}}
		if slices.Contains(participants, name) {
			name += " " + number
			h.People = []people.Person{{Name: name, Moodle: number}}
		}
		h.Student = name
		h.Keys = []string{name}
		groups = groups || number == ""
		e.found = append(e.found, h)
	}
	for i := range e.found {
		if e.found[i].Groups = groups; groups { // all numbers are ids of groups
			group := &e.found[i].People[0]
			group.MoodleFolder, group.MoodleGroup = "", cmp.Or(group.MoodleFolder, "0")
		}
	}
	return e, nil
}
