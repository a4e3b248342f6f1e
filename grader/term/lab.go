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

// isAhead reports whether course.yaml has a later deadline for all parts of a report. A -deadline that has passed wins.
func isAhead(course *settings.Course, s *grading.Stored, now time.Time) bool {
	isDue := func(part marks.Part) bool {
		due, _ := course.Lab(s.Lab.Dir).DeadlineOf(part.Name)
		return part.Points() > 0 && !due.After(now)
	}
	return !slices.ContainsFunc(s.Lab.AllParts(), isDue) && (s.Deadline == "" || generalDeadline(s.Dates, "").After(now))
}

// readLab assesses the reports on a lab, and checks that they cover it. Its share shrinks with the points that aren't due
// yet, and may be 0.
func readLab(
	course *runner.Course, row *marks.Lab, reports []*grading.Stored, rosters map[*grading.Stored]*Rosters,
	now time.Time, remark func(string),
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
	ahead, err := checkCovered(course.Settings, row, reports, in, now, remark)
	if err != nil {
		return lab, err
	}
	if ahead > 0 {
		lab.Share *= float64(row.Points()-ahead) / float64(row.Points())
	} else if lab.Max() == 0 {
		return lab, fmt.Errorf("%s has only bonus points, so it has no percentage: set its weight to 0", row.Dir)
	}
	return lab, nil
}

// checkCovered returns an error unless each part of a lab that is due is in a report, apart from bonus parts that an update
// added after the lab was graded. in holds the report of each part. It returns the required points that aren't due yet.
func checkCovered(
	course *settings.Course, row *marks.Lab, reports []*grading.Stored, in map[string]string, now time.Time, remark func(string),
) (ahead int, err error) {
	var later, missing, missingBonus, unmarked []string
	for _, part := range row.AllParts() {
		isOlder := func(stored *grading.Stored) bool { return stored.Predates(part) }
		switch due, _ := course.Lab(row.Dir).DeadlineOf(part.Name); {
		case in[part.Name] != "", part.Bonus && part.Points() == 0:
		case due.After(now) && part.Bonus:
			remark(fmt.Sprintf("left out: bonus part %s of %s, because it isn't due yet", part.Name, row.Dir))
		case due.After(now):
			later = append(later, part.Name)
			ahead += part.Points()
		case part.Tests == nil && len(in) > 0:
			unmarked = append(unmarked, part.Name)
		case !part.Bonus:
			missing = append(missing, part.Name)
		case course.Lab(row.Dir).Parts == nil && part.Tests != nil && slices.ContainsFunc(reports, isOlder):
			remark(fmt.Sprintf("left out: bonus part %s of %s, because it was added after the lab was graded", part.Name, row.Dir))
		default:
			missingBonus = append(missingBonus, part.Name)
		}
	}
	if later != nil {
		remark(fmt.Sprintf("left out: %s of %s (%d of its %d points), because the deadline is still ahead",
			strings.Join(later, ", "), row.Dir, ahead, row.Points()))
	}
	if missing != nil {
		return 0, fmt.Errorf("no report covers %s of %s: grade it, or list all the report folders. If it isn't due yet, "+
			"give it its deadline in %s", strings.Join(missing, ", "), row.Dir, settings.File)
	}
	if unmarked != nil {
		return 0, fmt.Errorf("no report covers %s of %s: run grade with -marks, and with all the parts that share its deadline",
			strings.Join(unmarked, ", "), row.Dir)
	}
	if missingBonus != nil {
		return 0, fmt.Errorf("no report covers bonus %s %s of %s: grade it, or list only the parts that you use under "+
			`the lab's "parts" in %s`, format.Plural(len(missingBonus), "part"), strings.Join(missingBonus, ", "), row.Dir, settings.File)
	}
	return ahead, nil
}
