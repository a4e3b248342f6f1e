package main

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

// attempts returns how far the student has got with each part of the lab.
func (l lab) attempts() (map[string]attempt.Part, error) {
	overlay, err := source.ReadOverlay(l.overlay, l.root)
	if err != nil {
		return nil, err
	}
	work := attempt.Work{Lab: l.name}
	if work.Files, err = l.readFolders(l.root, overlay); err != nil {
		return nil, err
	}
	if work.Stubs, err = l.releasedStubs(); err != nil {
		return nil, err
	}
	for _, folder := range solutionFolders {
		if len(work.Solutions) > 0 {
			break
		}
		if work.Solutions, err = l.readFolders(filepath.Join(l.root, folder), nil); err != nil {
			return nil, err
		}
	}
	return work.Parts(), nil
}

// readFolders reads the student's files of the lab and of the labs that it builds on, from the folders that exist below
// root. The keys are paths such as lab4-raft/raft.go.
func (l lab) readFolders(root string, overlay map[string]string) (map[string][]byte, error) {
	all := make(map[string][]byte)
	for _, folder := range course.Find(l.name).Folders() {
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
func (l lab) releasedStubs() (map[string][]byte, error) {
	originals, err := readArchive(filepath.Join(l.root, filepath.FromSlash(course.Originals)))
	switch {
	case errors.Is(err, fs.ErrNotExist) && l.overlay != "":
		return l.readFolders(l.root, nil)
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", course.Originals, err)
	}
	stubs := make(map[string][]byte)
	for stored, text := range originals {
		name, isStub := strings.CutPrefix(stored, course.OriginalStubs)
		if isStub && slices.Contains(course.Find(l.name).Folders(), path.Dir(name)) {
			stubs[name] = text
		}
	}
	return stubs, nil
}

// notBegun returns the parts, among the given ones, that are untouched.
func (l lab) notBegun(among []string) (parts []string, err error) {
	attempts, err := l.attempts()
	for _, part := range among {
		if attempts[part].State == attempt.Untouched {
			parts = append(parts, part)
		}
	}
	return parts, err
}

// unwrittenLabs returns the labs that this one builds on and in which every part is untouched.
func (l lab) unwrittenLabs() (names []string) {
	for _, name := range course.Find(l.name).On {
		earlier := l
		earlier.name = name
		attempts, _ := earlier.attempts() // an error lists no parts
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
