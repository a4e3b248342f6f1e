package record

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// GradeFile is the file that stores the complete result, in the staff's folder of a student.
const GradeFile = "card.json"

// MembersFile lists the folders of the students in the report. The staff's folder may also contain students of earlier
// gradings.
const MembersFile = "staff/members.json"

// WriteMembers writes membersFile.
func WriteMembers(out string, grades []*marks.Grade) error {
	slugs := make([]string, len(grades))
	for i, g := range grades {
		slugs[i] = g.Slug
	}
	slices.Sort(slugs)
	return disk.WriteJSON(filepath.Join(out, MembersFile), slugs)
}

// ReadGrades reads the results in a report, in the order of the folders' names. If some cards are missing or damaged, it
// returns the other results along with an error.
func ReadGrades(out string) ([]*marks.Grade, error) {
	var slugs []string
	err := disk.ReadJSON(filepath.Join(out, MembersFile), &slugs)
	if disk.Missing(err) {
		return nil, fmt.Errorf("%s has no report: the file %s is missing; specify the folder that grade wrote",
			out, MembersFile)
	}
	if err != nil {
		return nil, err
	}
	grades, err := readCards(out, slugs)
	for _, g := range grades {
		classifyTrouble(g)
		if g.Lab != grades[0].Lab {
			return nil, fmt.Errorf("%s contains results for both %s and %s; remove one lab's results", out, grades[0].Lab, g.Lab)
		}
	}
	return grades, err
}

// readCards returns the results that it can read, and the first error.
func readCards(out string, slugs []string) (grades []*marks.Grade, first error) {
	for _, slug := range slugs {
		g := &marks.Grade{Slug: slug}
		card := filepath.Join(out, "staff", slug, GradeFile)
		err := readCard(out, card, g)
		if disk.Missing(err) {
			err = &disk.DamageError{Path: card, Cause: fs.ErrNotExist}
		}
		if err == nil {
			grades = append(grades, g)
		}
		first = cmp.Or(first, err)
	}
	return grades, first
}

// classifyTrouble sets the kind of a trouble that an earlier version has stored without one.
func classifyTrouble(g *marks.Grade) {
	t := g.Rejection
	if t == nil || t.Cause != marks.CauseIngest || t.Kind != "" {
		return
	}
	t.Kind = marks.Mistake
	if intake.NeedsStaff(t.Text) {
		t.Kind = marks.ForStaff
	}
}

// ReadAll reads all results in the staff's folder, including the results of earlier gradings. Like [ReadGrades], it can
// return results along with an error.
func ReadAll(out string) (grades []*marks.Grade, err error) {
	cards, _ := fs.Glob(os.DirFS(out), "staff/*/"+GradeFile) // the pattern is valid
	var slugs []string
	for _, card := range cards {
		slugs = append(slugs, filepath.Base(filepath.Dir(card)))
	}
	return readCards(out, slugs)
}

// Erase deletes a student's folders, overrides and correction. It deletes [GradeFile] last, so that [ReadAll] still
// finds the student after an interruption. The class pages must no longer name the student.
func Erase(out string, g *marks.Grade) error {
	err := errors.Join(
		deleteFrom(filepath.Join(out, OverridesFile), func(o Override) bool { return o.Of(g) }),
		deleteFrom(filepath.Join(out, CorrectionsFile), func(c Correction) bool { return c.ID == g.ID }),
		deleteFrom(filepath.Join(out, MembersFile), func(slug string) bool { return slug == g.Slug }),
	)
	staff := filepath.Join(out, "staff", g.Slug)
	paths := []string{
		filepath.Join(out, CorrectedFolder, g.Slug),
		filepath.Join(out, BeforeFolder, g.Slug),
		filepath.Join(out, "students", g.Slug),
	}
	entries, _ := os.ReadDir(staff)
	for _, e := range entries {
		if e.Name() != GradeFile {
			paths = append(paths, filepath.Join(staff, e.Name()))
		}
	}
	for _, path := range append(paths, staff) {
		if err == nil {
			err = disk.RemoveAll(path)
		}
	}
	return err
}

// deleteFrom deletes elements from the JSON list in a file, if the file exists.
func deleteFrom[T any](file string, del func(T) bool) error {
	var all []T
	if err := disk.ReadJSON(file, &all); disk.Missing(err) {
		return nil
	} else if err != nil {
		return err
	}
	return disk.WriteJSON(file, slices.DeleteFunc(all, del))
}

// Matches returns the results that match student, which is a name, an identifier or the name of a folder in the report.
func Matches(grades []*marks.Grade, student string) (found []*marks.Grade) {
	all := make([]people.Team, len(grades))
	for i, g := range grades {
		if g.Student == student || g.Slug == student || NameOf(g) == student {
			found = append(found, g)
		}
		all[i] = TeamOf(g).With(g.Roster)
	}
	if i := slices.IndexFunc(found, func(g *marks.Grade) bool { return g.Slug == student }); i >= 0 {
		return found[i : i+1] // each result has its own folder
	}
	if found != nil {
		return found
	}
	for _, i := range people.Find(people.Row{Who: student}, all) {
		found = append(found, grades[i])
	}
	return found
}

// ErrAmbiguous is wrapped by the error about a name that fits several students.
var ErrAmbiguous = errors.New("can be any of these")

// Find returns the result of a student, by a name, an identifier or the name of the folder in the report. It
// is an error if several students match.
func Find(grades []*marks.Grade, student string) (*marks.Grade, error) {
	found := Matches(grades, student)
	var names []string
	switch len(found) {
	case 0:
		if len(grades) == 0 {
			return nil, fmt.Errorf("there is no %s in this report, which has no students", format.Plain(student))
		}
		var teams []people.Team
		for _, g := range grades {
			names = append(names, format.Plain(NameOf(g)))
			teams = append(teams, TeamOf(g).With(g.Roster))
		}
		if err := people.CheckPartialName(student, teams); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("there is no %s in this report; choose from: %s",
			format.Plain(student), strings.Join(names, ", "))
	case 1:
		return found[0], nil
	}
	for _, g := range found {
		names = append(names, format.Plain(TeamOf(g).With(g.Roster).String()))
	}
	return nil, fmt.Errorf("%s %w: %s; identify the student by ID number, "+
		"email address or report folder", format.Plain(student), ErrAmbiguous, strings.Join(names, "; "))
}
