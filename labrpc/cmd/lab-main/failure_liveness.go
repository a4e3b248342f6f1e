package main

import (
	"slices"

	"distlabs/labrpc/course"
)

// schedulesCheckLiveness reports whether a schedule for the job's test can fail because something doesn't happen. Most
// labs' schedules check only safety rules.
func (j job) schedulesCheckLiveness() bool {
	return j.lab.isProject() || slices.Contains(course.Find(j.lab.name).Live, j.lab.partOf(j.test))
}
