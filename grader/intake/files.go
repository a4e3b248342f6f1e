package intake

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/calendar"
)

// Digest returns a hash of the graded files. It ignores the difference between LF and CRLF line endings.
func (s *Submission) Digest() string {
	hash := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(s.Files)) {
		fmt.Fprintf(hash, "%q %q\n", name, withLF(s.Files[name]))
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}

// Uploaded returns the time of the student's newest file in an export. It returns the zero time if the submission is
// not in an export, or if its files have no times.
//
// The files inside a student's own archive do not count, because their times come from the student's computer.
func (h Source) Uploaded() (newest time.Time) {
	add := func(at time.Time) {
		if calendar.IsKnown(at) && at.After(newest) {
			newest = at
		}
	}
	for _, m := range h.Inside {
		switch {
		case h.export == nil:
		case !strings.HasSuffix(m.Name, "/"):
			add(h.export.file(m.Name).at)
		case h.export.packed():
			for name, f := range h.export.zipped {
				if strings.HasPrefix(name, m.Name) && !strings.HasSuffix(name, "/") {
					add(f.Modified)
				}
			}
		default:
			// Read reports the errors.
			_ = fs.WalkDir(os.DirFS(h.export.where(m.Name)), ".", func(_ string, e fs.DirEntry, err error) error {
				if err != nil || e.IsDir() || ignored(e.Name()) {
					return nil
				}
				if info, err := e.Info(); err == nil {
					add(info.ModTime())
				}
				return nil
			})
		}
	}
	return newest
}
