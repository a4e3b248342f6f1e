package intake

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
)

// Erase deletes a submission from the disk. In an export, it deletes only this student's files. It returns an
// error if the export is an archive other than a .zip.
func (h Source) Erase() error {
	info, err := os.Stat(h.Path)
	switch {
	case disk.Missing(err):
		return nil
	case err != nil:
		return err
	case len(h.Inside) == 0:
		return disk.RemoveSynced(h.Path)
	case !info.IsDir():
		return h.eraseZipped()
	}
	for _, m := range h.Inside {
		err = errors.Join(err, disk.RemoveSynced(filepath.Join(h.Path, filepath.FromSlash(m.Name))))
	}
	return err
}

// eraseZipped rewrites a .zip without the student's files.
func (h Source) eraseZipped() error {
	other := fmt.Errorf("%s also contains other students' files and is not a plain .zip", h.Path)
	from, err := zip.OpenReader(h.Path)
	if err != nil {
		return other
	}
	defer from.Close()
	erased := 0
	if err := disk.RemoveUnfinished(h.Path); err != nil {
		return err
	}
	return disk.Replace(h.Path, disk.FileMode, func(w io.Writer) error {
		to := zip.NewWriter(w)
		for _, f := range from.File {
			name := zippedName(f)
			if slices.ContainsFunc(h.Inside, func(m Member) bool {
				return name == m.Name || strings.HasSuffix(m.Name, "/") && strings.HasPrefix(name, m.Name)
			}) {
				erased++
			} else if err := to.Copy(f); err != nil {
				return err
			}
		}
		if erased == 0 {
			return other
		}
		return to.Close()
	})
}
