package search

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testrun"
)

// A test can add files to a failed run, such as the history of a key, and its message may refer to them. A short run has
// its own versions of these files. Their names have a prefix, because the original run's files are in the same folder.
const shortPrefix = "short-"

// newProcess returns a process that runs schedules with a test's nodes. It creates and removes its own folder.
func newProcess(s *build.Suite, test string) *testrun.Process {
	return &testrun.Process{
		Lab:    s.Lab.Name,
		Test:   test,
		Binary: s.Binary.Path,
		Dir:    s.Binary.Dir,
		Env:    s.Binary.Env,
		Files:  filepath.Join(os.TempDir(), "lab-explore-"+rand.Text()),
	}
}

// shortFiles holds the contents of the files that a test has added to a short run, by their names without the prefix.
type shortFiles map[string][]byte

// shortFilesOf reads the files of the last run of a process, which has ended with the failure f. f may be nil.
func shortFilesOf(p *testrun.Process, f *result.Failure) shortFiles {
	if f == nil {
		return nil
	}
	all := make(shortFiles)
	for _, name := range f.Files {
		if text, err := os.ReadFile(filepath.Join(p.Files, name)); err == nil { // otherwise the failure is shown without it
			all[name] = text
		}
	}
	return all
}

// write saves the files in a folder.
func (all shortFiles) write(dir string) error {
	for name, text := range all {
		if err := os.WriteFile(filepath.Join(dir, shortPrefix+name), text, 0o666); err != nil {
			return err
		}
	}
	return nil
}

// ShortRunMessage returns the message about a short run's failure, with the names under which its files are saved.
func ShortRunMessage(f *result.Failure) run.Message {
	m := run.RecordedMessage(f)
	for _, name := range f.Files {
		for i, detail := range m.Details {
			m.Details[i] = strings.ReplaceAll(detail, name, shortPrefix+name)
		}
	}
	return m
}
