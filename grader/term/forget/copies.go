package forget

import (
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// addCopies adds erasures for the copies of the student's work that other commands have made. paths holds the files and
// folders that the search found outside of the reports' pages.
func (f *eraser) addCopies(reports []*storedReport, paths []string) {
	for _, path := range paths {
		slug := strings.TrimSuffix(filepath.Base(path), ".html")
		if !f.isOwnSlug(slug, reports) || f.isSpared(path) {
			continue
		}
		if exams := filepath.Dir(filepath.Dir(path)); disk.Exists(filepath.Join(exams, "print.html")) {
			for _, name := range []string{"index.html", "print.html"} {
				if page := filepath.Join(exams, name); slices.Contains(paths, page) {
					f.addPath(page, page+": all the oral exams, which the interview command can write again")
				}
			}
		}
		f.addPath(path, path)
	}
	for _, r := range reports {
		for _, g := range r.results {
			if f.Overlays != "" && !r.isSpared {
				f.addOverlays(r, g)
			}
		}
	}
}

// addOverlays adds erasures for the overlays of a submission, which are named after the path that the staff typed.
func (f *eraser) addOverlays(r *storedReport, g *marks.Grade) {
	submission := record.OwnSubmission(r.dir, g)
	if g.Exported {
		submission = filepath.Join(submission, g.ID)
	}
	for _, source := range []string{submission, filepath.Join(r.dir, "staff", g.Slug, "_code")} {
		for _, path := range []string{source, filepath.Join(source, r.record.Lab)} {
			if overlay := filepath.Join(f.Overlays, format.Slug(locate.Absolute(path))); source != "" && disk.Exists(overlay) {
				f.addPath(overlay, overlay+": an overlay of the submission")
			}
		}
	}
}
