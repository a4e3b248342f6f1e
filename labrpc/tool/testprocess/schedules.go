package testprocess

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/simtest"
)

// A Named is a schedule that was read from a lab's schedules folder.
type Named struct {
	Name string // the file's name, without the extension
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
