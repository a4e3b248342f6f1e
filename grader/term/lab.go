package term

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/warning"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner"
)

// A Lab holds the reports of a lab. No two of them cover the same part.
type Lab struct {
	Dir     string
	Share   float64 // of the course grade, in percent
	Reports []*Report
}

// Max returns the sum of the maximum points of the lab's reports, without bonus points.
func (l *Lab) Max() (sum int) {
	for _, r := range l.Reports {
		sum += r.Lab.Points()
	}
	return sum
}

// readLab assesses the reports on a lab, and checks that they cover it.
func readLab(
	course *runner.Course, row *marks.Lab, reports []*grading.Stored, rosters map[*grading.Stored]*Rosters, remark func(string),
) (Lab, error) {
	lab := Lab{Dir: row.Dir, Share: course.Settings.Share(row.Dir)}
	in := make(map[string]string) // the report of each part
	for _, s := range reports {
		r, err := Assess(course, s, *rosters[s])
		if err != nil {
			return lab, fmt.Errorf("%s: %w", s.Out, err)
		}
		for _, text := range r.warnings {
			remark(warning.GradesByHand.Textf("%s: %s", r.Dir, text).String())
		}
		for _, part := range r.Lab.AllParts() {
			if other, twice := in[part.Name]; twice {
				return lab, fmt.Errorf("%s and %s both cover part %s: list only the reports that count, as in %s "+
					"total REPORT REPORT", other, r.Dir, part.Name, format.Grader())
			}
			in[part.Name] = r.Dir
		}
		lab.Reports = append(lab.Reports, r)
	}
	if err := checkCovered(course.Settings, row, reports, in, remark); err != nil {
		return lab, err
	}
	if lab.Max() == 0 {
		return lab, fmt.Errorf("%s has only bonus points, so it has no percentage: set its weight to 0", row.Dir)
	}
	return lab, nil
}

// checkCovered returns an error unless each required part of a lab is in a report. So must each bonus part be that is
// due, unless an update brought it into the course after the lab was graded. in holds the report of each part.
func checkCovered(
	course *settings.Course, row *marks.Lab, reports []*grading.Stored, in map[string]string, remark func(string),
) error {
	var missing, missingBonus, unmarked []string
	for _, part := range row.AllParts() {
		isOlder := func(stored *grading.Stored) bool { return stored.Predates(part) }
		switch due, _ := course.Lab(row.Dir).DeadlineOf(part.Name); {
		case in[part.Name] != "", part.Bonus && part.Points() == 0:
		case part.Tests == nil && len(in) > 0 && !due.After(time.Now()):
			unmarked = append(unmarked, part.Name)
		case !part.Bonus:
			missing = append(missing, part.Name)
		case due.After(time.Now()):
			remark(fmt.Sprintf("left out: bonus part %s of %s, because it isn't due yet", part.Name, row.Dir))
		case course.Lab(row.Dir).Parts == nil && part.Tests != nil && slices.ContainsFunc(reports, isOlder):
			remark(fmt.Sprintf("left out: bonus part %s of %s, because it was added after the lab was graded", part.Name, row.Dir))
		default:
			missingBonus = append(missingBonus, part.Name)
		}
	}
	if missing != nil {
		return fmt.Errorf("no report covers %s of %s: grade it, or list all the report folders. To compute "+
			"grades without this lab, set its weight to 0 in %s",
			strings.Join(missing, ", "), row.Dir, settings.File)
	}
	if unmarked != nil {
		return fmt.Errorf("no report covers %s of %s: grade the parts with the same deadline again, with -marks, and "+
			"add it to any -parts flag", strings.Join(unmarked, ", "), row.Dir)
	}
	if missingBonus != nil {
		return fmt.Errorf("no report covers bonus %s %s of %s: grade it, or list only the parts that you use under "+
			`the lab's "parts" in %s`, format.Plural(len(missingBonus), "part"), strings.Join(missingBonus, ", "), row.Dir, settings.File)
	}
	return nil
}
