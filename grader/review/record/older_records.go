package record

import (
	"regexp"
	"strconv"

	"distlabs/grader/commits"
)

// upgrade adds what a record from an older version lacks. out is the folder of its report.
func (r *Record) upgrade(out string) {
	r.carryKeys(r.Former) // earlier versions have stored none
	rows := Old{Out: out}.rows()
	r.restoreWork(rows)
	for key, s := range r.Submissions {
		s.ByFileTimes = s.ByFileTimes || r.Schema < 4
		r.Submissions[key] = s
	}
	if r.Schema < 7 {
		r.restoreFinalCommits()
	}
	if r.Schema < 6 {
		r.restoreTimes()
	}
	if r.Schema < 2 {
		r.keepFinalGrades(rows)
	}
}

// restoreFinalCommits sets each submission's FinalCommits to the commit of its last final grade.
func (r *Record) restoreFinalCommits() {
	for _, s := range r.Students {
		if facts, ok := r.Submissions[s.Submission]; ok && s.Final != nil && s.Final.Commit != "" && !facts.ByCommitFlag {
			facts.FinalCommits = []commits.Final{{Commit: s.Final.Commit, Points: s.Final.Points}}
			r.Submissions[s.Submission] = facts
		}
	}
}

// restoreTimes sets [Final.Deadline] and [Gradebook.UsedAt] to the best values that an older record has.
func (r *Record) restoreTimes() {
	for _, s := range r.Students {
		if s.Final != nil {
			s.Final.Deadline = r.Submissions[s.Submission].Deadline.At
		}
	}
	r.Gradebook.UsedAt = r.WrittenAt
}

// keepFinalGrades sets [Student.WasFinal]. rows holds the rows of grades.csv.
func (r *Record) keepFinalGrades(rows []oldRow) {
	final := make(map[string]bool) // by name, because the staff may have sorted the file
	for _, row := range rows {
		areNamesakesFinal, hasNamesake := final[row["student"]]
		final[row["student"]] = row["final_points"] != "" && (areNamesakesFinal || !hasNamesake)
	}
	for _, s := range r.Students {
		s.WasFinal = final[s.Name]
	}
}

// restoreWork sets [Student.Work] in a record from a version that didn't store it. rows holds the rows of grades.csv.
func (r *Record) restoreWork(rows []oldRow) {
	if len(rows) != len(r.Students) {
		return
	}
	for i, s := range r.Students {
		_, isCurrent := rows[i]["final_points"]
		if isCurrent || s.Work != nil || s.Submission == "" || rows[i].number("points") != s.Basis.Points {
			continue
		}
		w := &Work{
			Points:     s.Basis.Points,
			Parts:      make(map[string]int),
			Submission: s.Basis.Submission,
			Files:      s.Basis.Files,
			At:         r.Submissions[s.Submission].At,
		}
		for heading, cell := range rows[i] {
			if points, _ := strconv.Atoi(cell); points > 0 && partName.MatchString(heading) {
				w.Parts[heading] = points
			}
		}
		if len(w.Parts) > 0 {
			s.Work = w
		}
	}
}

var partName = regexp.MustCompile(`^[0-9]+[A-Z]$`)
