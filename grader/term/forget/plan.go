package forget

import (
	"context"
	"errors"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/people"
)

// A plan is stored while forget is deleting. A repeated command needs it, because the data that led to a place may
// already be gone, and a half-deleted folder may no longer look like a submission.
type plan struct {
	Person people.Person `json:"person"`
	Paths  []string      `json:"paths"` // absolute paths of the files and folders that are deleted completely

	// Slugs names the student's folder in each report, by the report's path relative to the searched folder. After the
	// roster's row is gone, a new grading no longer links that folder to the student's identifiers.
	Slugs map[string]string `json:"slugs"`

	// Folder is the absolute path of the folder in which the plan was stored. Earlier versions omit it.
	Folder string `json:"folder,omitempty"`

	file string
}

// readPlan reads the plan of an interrupted command, or else prepares an empty plan.
func (f *eraser) readPlan() error {
	name := ".forget-" + format.Slug(f.Student) + ".json"
	f.plan.file = filepath.Join(f.In, name)
	if early := filepath.Join(f.Clones, name); !disk.Exists(f.In) || disk.Exists(early) {
		f.plan.file = early // there were no reports yet
	}
	if err := disk.ReadJSON(f.plan.file, &f.plan); err != nil && !disk.Missing(err) {
		return err
	}
	f.person = f.plan.Person
	move := locate.Since(f.plan.Folder, filepath.Dir(f.plan.file))
	var own []string
	for _, path := range f.plan.Paths {
		if now, isOwn := move.Follow(path); isOwn {
			own = append(own, now)
		} else {
			f.otherPaths = append(f.otherPaths, path)
		}
	}
	f.plan.Paths = own
	return nil
}

// addPlanned adds an erasure for each path that only the interrupted command could find.
func (f *eraser) addPlanned() {
	for _, path := range f.plan.Paths {
		if disk.Exists(path) && !slices.Contains(f.paths, path) && !f.isSpared(path) {
			f.addPath(path, locate.Short(path)+": left over from an interrupted forget command")
		}
	}
}

// addPath adds an erasure that deletes a file or folder.
func (f *eraser) addPath(path, description string) {
	f.notePath(path)
	f.add(description, func(context.Context) error { return disk.RemoveSynced(path) })
}

// notePath notes for the plan that a file or folder will be deleted, and checks that this is permitted.
func (f *eraser) notePath(path string) {
	f.require(disk.CheckRemovable(path))
	if abs, err := filepath.Abs(path); err == nil {
		f.paths = append(f.paths, abs)
	}
}

// planKey returns a report's key in [plan.Slugs].
func (f *eraser) planKey(r *storedReport) string {
	key, _ := filepath.Rel(f.In, r.dir) // it was found below f.In
	return key
}

func (f *eraser) writePlan(reports []*storedReport) error {
	plan := plan{Person: f.person, Paths: f.paths, Slugs: make(map[string]string)}
	plan.Folder = locate.Absolute(filepath.Dir(f.plan.file))
	for _, r := range reports {
		if r.results != nil {
			plan.Slugs[f.planKey(r)] = r.grade.Slug
		}
	}
	return errors.Join(disk.RemoveUnfinished(f.plan.file), disk.WriteJSON(f.plan.file, plan))
}
