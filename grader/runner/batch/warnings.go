package batch

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"sync"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner/store"
)

// vet is [runner.Course.VetParts], but it keeps the warnings in the store, because starting the linter for each student
// is a large part of a grading that has nothing to run. A submission with rejected files is vetted every time.
//
// The warnings are not part of the task, because students with identical files share a task, and their paths may
// differ. Paths can also contain names, and [store.Store.Erase] deletes every result that has no task.
//
// If the store fails, vet only loses time. The steps that need the store will report the error.
func (g *Grading) vet(ctx context.Context, sub *intake.Submission, lab *marks.Lab) (warnings []string, err error) {
	key := g.warningsKey(sub, lab)
	if key == "" {
		return g.Course.VetParts(ctx, sub, lab)
	}
	if known, err := g.Store.Outcomes(ctx, key); err == nil && json.Unmarshal(known[key].Outcome, &warnings) == nil {
		return warnings, nil
	}
	begin := time.Now()
	warnings, err = g.Course.VetParts(ctx, sub, lab)
	// The key changes if VetParts has removed a file, or if the grader was replaced meanwhile.
	if err == nil && g.warningsKey(sub, lab) == key {
		_, _ = g.Store.Record(ctx, store.Result{
			Key:     key,
			Suite:   key,
			Verdict: marks.Pass.String(),
			Outcome: toJSON(warnings),
			Took:    time.Since(begin),
			At:      begin,
		})
	}
	return warnings, err
}

// warningsKey returns a hash of everything that a submission's warnings depend on, or "" if the linter is unknown.
func (g *Grading) warningsKey(sub *intake.Submission, lab *marks.Lab) string {
	digest := linter().currentDigest()
	if digest == "" {
		return ""
	}
	return keyOf("warnings", digest, g.Course.Labs, lab, sub.Files, sub.Paths)
}

// linter returns the grader's own executable, which is also the linter. The sources in the course's folder can't
// identify the linter, because the grader may have been compiled before they were edited.
var linter = sync.OnceValue(func() executable {
	path, _ := os.Executable() // an empty path can't be read
	return readExecutable(path)
})

// An executable is a program's file as it was when it was read.
type executable struct {
	path   string
	info   fs.FileInfo
	digest string // the size and a checksum; "" if the file could not be read
}

func readExecutable(path string) executable {
	file, err := os.Open(path)
	if err != nil {
		return executable{}
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return executable{}
	}
	hash := crc32.NewIEEE() // nobody forges the grader, and SHA-256 would take longer than linting a submission
	if _, err := io.Copy(hash, file); err != nil {
		return executable{}
	}
	return executable{path: path, info: info, digest: fmt.Sprint(info.Size(), hash.Sum32())}
}

// currentDigest returns the digest, or "" if the file has been replaced since it was read.
func (e executable) currentDigest() string {
	now, err := os.Stat(e.path)
	if err != nil || !os.SameFile(now, e.info) || !now.ModTime().Equal(e.info.ModTime()) {
		return ""
	}
	return e.digest
}
