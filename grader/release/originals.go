package release

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"slices"

	"github.com/klauspost/compress/flate"

	"distlabs/labrpc/course"
)

// originals adds the archive [course.Originals]. It must follow all steps that change Go files.
func (r *Release) originals() error {
	stored := Tree{"go.mod": r.Files["go.mod"]}
	for name, text := range r.Files {
		students := slices.ContainsFunc(r.labs, func(l Lab) bool { return owned(l, name) })
		switch {
		case !course.IsOriginal(name):
		case !students:
			stored[name] = text
		case isSource(name):
			stored[course.OriginalStubs+name] = text
		}
	}
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	// The output of compress/flate depends on the version of Go, and the same commit must give the same bytes.
	compressor, err := flate.NewWriter(nil, flate.DefaultCompression)
	if err != nil {
		return err
	}
	archive.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		compressor.Reset(w)
		return compressor, nil
	})
	for _, name := range stored.paths() {
		w, err := archive.Create(name)
		if err == nil {
			_, err = w.Write(stored[name])
		}
		if err != nil {
			return fmt.Errorf("write %s: %w", course.Originals, err)
		}
	}
	if err := archive.Close(); err != nil {
		return fmt.Errorf("write %s: %w", course.Originals, err)
	}
	r.Files[course.Originals] = data.Bytes()
	return nil
}

// isDerived reports whether a file of a release is generated from its other files.
func isDerived(name string) bool { return inSite(name) || name == course.Originals }
