package intake

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
)

// If the staff unpack an export in a folder that iCloud manages, macOS may replace any of its files with a hidden
// placeholder. That file may be a student's newest work, so the submission can't be graded until it is back.

// withCloudFiles returns a listing in which each placeholder appears under its file's name. It omits documents and
// pictures, and the files that have been downloaded again.
func (l *listing) withCloudFiles() *listing {
	all := *l
	all.dirs, all.files, all.inCloud = slices.Clone(l.dirs), slices.Clone(l.files), nil
	for _, name := range l.inCloud {
		ending := strings.ToLower(path.Ext(name))
		hasNoWork := name == "" || ignored(name) || isHarmless(name) || slices.Contains([]string{".pdf", ".png", ".jpg", ".jpeg"}, ending)
		if hasNoWork || slices.Contains(all.files, name) || slices.Contains(all.dirs, name) {
			continue
		}
		all.inCloud = append(all.inCloud, name)
		if ending == "" {
			all.dirs = append(all.dirs, name)
		} else {
			all.files = append(all.files, name)
		}
	}
	return &all
}

func (l *listing) isInCloud(name string) bool { return slices.Contains(l.inCloud, name) }

// refuseIfInCloud makes one of an export's submissions unreadable if any part of it is in iCloud.
func (l *listing) refuseIfInCloud(h *Source) {
	if name := filepath.Base(h.Path); h.Inside == nil && l.isInCloud(name) {
		h.refused = errInCloud(name)
	}
	for i, m := range h.Inside {
		if name := path.Base(m.Name); l.isInCloud(name) {
			h.refused = errInCloud(name)
			h.Inside[i] = Member{Name: l.top + "." + name + ".icloud"} // so that Erase deletes it
		}
	}
}

func errInCloud(name string) error {
	return fmt.Errorf("%s is still in iCloud; download it, and grade again", format.Plain(name))
}
