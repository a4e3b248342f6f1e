package main

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testrun"
)

// A test can add files to a failed run, such as the history of a key, and its message may refer to them. A short run has
// its own versions of these files. Their names have a prefix, because the original run's files are in the same folder.
const shortPrefix = "short-"

// processFolder returns a new value for [testrun.Process.Files]. The process creates the folder and removes it.
func processFolder() string { return filepath.Join(os.TempDir(), "lab-explore-"+rand.Text()) }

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

// shortRunMessage returns the message about a short run's failure, with the names under which its files are saved.
func shortRunMessage(f *result.Failure) message {
	m := recordedMessage(f)
	for _, name := range f.Files {
		for i, detail := range m.details {
			m.details[i] = strings.ReplaceAll(detail, name, shortPrefix+name)
		}
	}
	return m
}
