package simtest

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	disk "distlabs/labrpc/files"
	"distlabs/labrpc/result"
)

// MaxArtifact is the maximum size in bytes of a file that [World.Artifact] adds.
const MaxArtifact = 8 << 20

// An artifact is a file that a test writes if the run fails.
type artifact struct {
	name  string
	write func(io.Writer) error
}

var errTooLarge = fmt.Errorf("it is larger than %d MB", MaxArtifact>>20)

// keepArtifacts writes the artifacts of a run into a folder. r is the run's result, and f is its failure. Without a
// failure, nothing is written.
func keepArtifacts(artifacts []artifact, r *result.Result, f *result.Failure, dir string) (err error) {
	if f == nil {
		return nil
	}
	for _, a := range artifacts {
		err = errors.Join(err, a.keep(r, f, dir))
	}
	return err
}

// keep writes an artifact and adds it to the files of the run's failure. If it cannot
// be written, the result gets a note.
func (a artifact) keep(r *result.Result, f *result.Failure, dir string) error {
	if slices.Contains(f.Files, a.name) {
		return nil
	}
	if a.name != filepath.Base(a.name) {
		return fmt.Errorf("the artifact name %s must be a plain file name, not a path", a.name)
	}
	path := filepath.Join(dir, a.name)
	err := writeFile(path, func(w *os.File) error { return a.write(&bounded{w: w, left: MaxArtifact}) })
	if err != nil {
		r.Notes = append(r.Notes, result.Note{Rule: "Artifact", Text: fmt.Sprintf("%s was not saved: %v", a.name, err)})
		return disk.RemoveAll(path)
	}
	f.Files = append(f.Files, a.name)
	return nil
}

// A bounded writer fails after a number of bytes.
type bounded struct {
	w    io.Writer
	left int
}

func (b *bounded) Write(p []byte) (int, error) {
	if b.left -= len(p); b.left < 0 {
		return 0, errTooLarge
	}
	return b.w.Write(p)
}
