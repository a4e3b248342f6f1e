package people

import "regexp"

// assignment matches the heading of an assignment in Canvas's gradebook: its title and its number.
var assignment = regexp.MustCompile(`^(.*) \(\d+\)$`)

// Scores returns the cells of an assignment in Canvas's gradebook, by the lines of the rows. The assignment is the
// only one with the first of the titles that any has. Scores returns nil if there is none.
func (l *List) Scores(titles ...string) map[int]string {
	if !l.Gradebook {
		return nil
	}
	for _, title := range titles {
		var found []int
		for i := range l.table.heads.cells {
			heading := l.table.heads.cell(i)
			short := assignment.ReplaceAllString(heading, "$1")
			if letters(heading) == letters(title) || letters(short) == letters(title) {
				found = append(found, i)
			}
		}
		if len(found) != 1 {
			continue
		}
		scores := make(map[int]string)
		for _, r := range l.table.rows {
			scores[r.line] = r.cell(found[0])
		}
		return scores
	}
	return nil
}
