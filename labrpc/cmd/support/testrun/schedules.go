package testrun

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/simtest"
)

// A Named schedule is in the folder of a lab.
type Named struct {
	Name string // of its file, without the extension
	simtest.Schedule
}

// Schedules returns the schedules of a lab, which describe situations that random schedules rarely reach.
func Schedules(lab string) (all []Named, err error) {
	dir := filepath.Join(lab, "schedules")
	files, err := fs.Glob(os.DirFS(dir), "*.json") // the path of dir may contain [ or *
	for _, file := range files {
		if s, err := simtest.ReadSchedule(filepath.Join(dir, file)); err == nil { // students may add others
			all = append(all, Named{Name: strings.TrimSuffix(file, ".json"), Schedule: s})
		}
	}
	return all, err
}
