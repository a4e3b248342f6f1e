package settings

import (
	"fmt"
	"strings"

	"distlabs/grader/internal/format"
)

// CheckLate returns an error if the lab's own late rule doesn't mention the course's closing time, limit or grace period.
// An instructor who changes only per_day may or may not want to keep them. l may be nil.
func (l *Lab) CheckLate() error {
	if l == nil {
		return nil
	}
	var keep, drop []string
	add := func(key, value, without string) {
		keep = append(keep, key+": "+value)
		drop = append(drop, key+": "+without)
	}
	if most := l.Omitted.Most; most > 0 && l.Omitted.Percent {
		add("most", fmt.Sprint(most, "%"), "none")
	} else if most > 0 {
		add("most", fmt.Sprint(most), "none")
	}
	if grace := l.Omitted.Grace; grace > 0 {
		add("grace", format.Length(grace), "0")
	}
	if until := l.Omitted.Until; until > 0 {
		add("until", format.Length(until), "never")
	}
	if keep == nil {
		return nil
	}
	return fmt.Errorf("%s has its own late rule in %s, which omits part of the course's rule. To keep that part, add %q "+
		"to the lab's rule. To drop it, add %q", l.Dir, File, strings.Join(keep, ", "), strings.Join(drop, ", "))
}
