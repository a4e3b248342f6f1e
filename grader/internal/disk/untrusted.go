package disk

import (
	"os"
	"path/filepath"
	"regexp"
)

// UntrustedName matches the names of the files left by a run that a report may show. It matches no source files.
var UntrustedName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]*\.(html|txt|json|svg)$`)

// maxRunFileBytes is the maximum size of such a file.
const maxRunFileBytes = 64 << 20

// ReadUntrusted reads a file that a run has left. It returns nil if the file is missing, is too large, or does not match
// [UntrustedName]. The student's code could write to its folder, so it neither follows links, which may lead to a
// hidden test, nor reads devices.
func ReadUntrusted(path string) ([]byte, error) {
	if !UntrustedName.MatchString(filepath.Base(path)) {
		return nil, nil
	}
	info, err := os.Lstat(path)
	if Missing(err) || err == nil && (!info.Mode().IsRegular() || info.Size() > maxRunFileBytes) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}
