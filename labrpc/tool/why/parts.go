package why

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/testprocess"
)

// Schedules returns the schedules in the folder of the lab.
func (l Local) Schedules() (all []simtest.Schedule, err error) {
	named, err := testprocess.Schedules(l.Dir)
	for _, s := range named {
		all = append(all, s.Schedule)
	}
	return all, err
}

// A Part is a part of a lab.
type Part struct {
	Name  string
	Tests []string // in the order of the test binary
}

// Parts returns the parts of the lab, by name. The further tests are left out: the answers are about the public ones.
func (l Local) Parts(ctx context.Context) (parts []Part, err error) {
	tests, err := l.tests().List(ctx)
	for _, test := range slices.DeleteFunc(tests, course.IsFurther) {
		name := course.PartOf(filepath.Base(l.Dir), test)
		at := slices.IndexFunc(parts, func(p Part) bool { return p.Name == name })
		if at < 0 {
			at, parts = len(parts), append(parts, Part{Name: name})
		}
		parts[at].Tests = append(parts[at].Tests, test)
	}
	slices.SortFunc(parts, func(a, b Part) int { return strings.Compare(a.Name, b.Name) })
	return parts, err
}
