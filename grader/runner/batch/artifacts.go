package batch

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner/store"
	"distlabs/labrpc/result"
)

// The files that a failed run leaves for the report, such as its trace, are stored as blobs. A stored outcome
// names such a file by the blob's digest, a slash and the file's name.

// keepArtifacts stores the files of a run, and replaces their paths in the outcome by their stored names. If
// its first failure violates a rule of the lab, it adds a short run (short.go) and the nodes' states (picture.go).
// An endless loop has no short run, but gets the last changes of the student's variables.
// It drops the files of this failure if a run with a lower number failed in the same way, because the report shows
// only the first. made holds the test's other runs, which need not have been executed in the order of their numbers.
// It also drops them in a skipped bonus part, whose failures the report doesn't show at all.
func (w *chunkWork) keepArtifacts(ctx context.Context, run marks.Run, o *marks.Outcome,
	made map[int]marks.Outcome) error {
	shown := false
	for number, other := range made {
		if number < run.Number && len(o.Failures) > 0 && slices.ContainsFunc(other.Failures, o.Failures[0].Like) {
			shown = true
		}
	}
	keep := func(path string) (string, error) { return keepArtifact(ctx, w.Store, path) }
	for i := range o.Failures {
		f := &o.Failures[i]
		if i == 0 && !shown && (f.Cause == marks.CauseViolation || f.Rule == result.EndlessLoop) {
			if err := w.shorten(ctx, run, f); err != nil {
				return err
			}
		}
		if i == 0 && !shown {
			if err := w.readNodes(ctx, run, f); err != nil {
				return err
			}
		}
		if i == 0 && (shown || w.task.isSkipped(run.Test)) {
			f.Trace = ""
			f.Files = nil
		}
		if err := f.MapFiles(keep); err != nil {
			return err
		}
	}
	for i := range o.Ignored {
		if err := o.Ignored[i].MapFiles(keep); err != nil {
			return err
		}
	}
	return nil
}

// keepArtifact stores a file and returns its stored name, or "" if the report does not use the file (see
// disk.ReadUntrusted).
func keepArtifact(ctx context.Context, s *store.Store, path string) (name string, err error) {
	data, err := disk.ReadUntrusted(path)
	if err != nil || data == nil {
		return "", err
	}
	digest, err := s.PutBlob(ctx, data)
	return digest + "/" + filepath.Base(path), err
}

// fetchArtifacts writes the stored files of all failures into dir, and puts their paths into
// the result.
func fetchArtifacts(ctx context.Context, s *store.Store, grade *marks.Grade, dir string) error {
	fetch := func(name string) (string, error) {
		digest, base, ok := strings.Cut(name, "/")
		if !ok || !disk.UntrustedName.MatchString(base) {
			return name, nil
		}
		data, err := s.Blob(ctx, digest)
		if err != nil {
			return "", err
		}
		err = disk.WriteAll(filepath.Join(dir, digest), map[string][]byte{base: data})
		return filepath.Join(dir, digest, base), err
	}
	for ; grade != nil; grade = grade.Other {
		for _, e := range grade.AllEvidence() {
			if err := e.MapFiles(fetch); err != nil {
				return err
			}
		}
	}
	return nil
}
