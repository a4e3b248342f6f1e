package lab

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/attempt"
)

// solutionFolders may contain a folder with the reference solution of each lab. A release hands them out in the first,
// and the staff's repository has the second.
var solutionFolders = []string{"reference", "solutions"}

// Attempts returns how far the student has got with each part of the lab.
func (l Lab) Attempts() (map[string]attempt.Part, error) {
	overlay, err := source.ReadOverlay(l.Overlay, l.Root)
	if err != nil {
		return nil, err
	}
	work := attempt.Work{Lab: l.Name}
	if work.Files, err = l.readFolders(l.Root, overlay); err != nil {
		return nil, err
	}
	if work.Stubs, err = l.releasedStubs(); err != nil {
		return nil, err
	}
	for _, folder := range solutionFolders {
		if len(work.Solutions) > 0 {
			break
		}
		if work.Solutions, err = l.readFolders(filepath.Join(l.Root, folder), nil); err != nil {
			return nil, err
		}
	}
	return work.Parts(), nil
}

// readFolders reads the student's files of the lab and of the labs that it builds on, from the folders that exist below
// root. The keys are paths such as lab4-raft/raft.go.
func (l Lab) readFolders(root string, overlay map[string]string) (map[string][]byte, error) {
	all := make(map[string][]byte)
	for _, folder := range course.Find(l.Name).Folders() {
		files, err := source.Compiled(filepath.Join(root, folder), overlay)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("read the files of %s: %w", folder, err)
		}
		for name, text := range files {
			all[path.Join(folder, name)] = text
		}
	}
	return all, nil
}

// releasedStubs returns the stubs of the lab and of the labs that it builds on, or nil if they aren't at hand. The staff's
// repository has no archive of originals, but there the stubs are the files that an overlay replaces.
func (l Lab) releasedStubs() (map[string][]byte, error) {
	originals, err := readArchive(filepath.Join(l.Root, filepath.FromSlash(course.Originals)))
	switch {
	case errors.Is(err, fs.ErrNotExist) && l.Overlay != "":
		return l.readFolders(l.Root, nil)
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", course.Originals, err)
	}
	stubs := make(map[string][]byte)
	for stored, text := range originals {
		name, isStub := strings.CutPrefix(stored, course.OriginalStubs)
		if isStub && slices.Contains(course.Find(l.Name).Folders(), path.Dir(name)) {
			stubs[name] = text
		}
	}
	return stubs, nil
}

// UnwrittenLabs returns the labs that this one builds on and in which every part is untouched.
func (l Lab) UnwrittenLabs() (names []string) {
	for _, name := range course.Find(l.Name).On {
		earlier := l
		earlier.Name = name
		attempts, _ := earlier.Attempts() // an error lists no parts
		isUntouched := len(attempts) > 0
		for _, part := range attempts {
			isUntouched = isUntouched && part.State == attempt.Untouched
		}
		if isUntouched {
			names = append(names, name)
		}
	}
	return names
}

// IsUnwritten reports whether a part is still a stub. After an error, the part counts as written.
func (l Lab) IsUnwritten(part string) bool {
	attempts, _ := l.Attempts()
	return attempts[part].State == attempt.Untouched
}
