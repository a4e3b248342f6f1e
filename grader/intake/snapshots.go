package intake

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/commits"
	"distlabs/grader/internal/stubs"
	"distlabs/labrpc/source"
)

// A snapshot holds some of a commit's files, by path.
type snapshot map[string]blob

// A blob describes a file's contents.
type blob struct {
	id         string // the object name that the file would have with LF line endings
	pkg        string
	isStub     bool
	isExcluded bool // go doesn't compile it
}

// snapshots returns each commit's selected files, by the commit's hash.
func (g *git) snapshots(graph commits.Graph, pathspec []string, stubs map[string][]byte) (map[string]snapshot, error) {
	changes, ids, err := g.changes(graph, pathspec)
	if err != nil || ids == nil {
		return nil, err
	}
	blobs, err := g.blobs(ids, slices.Collect(maps.Values(stubs)))
	if err != nil {
		return nil, err
	}
	return replay(graph, changes, blobs), nil
}

// replay returns the snapshots that each commit's changes lead to.
func replay(graph commits.Graph, changes map[string][]gitFile, blobs map[string]blob) map[string]snapshot {
	all := map[string]snapshot{"": {}}
	for _, n := range slices.Backward(graph) {
		files := all[n.FirstParent()]
		if changes[n.ID] != nil {
			files = maps.Clone(files)
		}
		for _, f := range changes[n.ID] {
			b := cmp.Or(blobs[f.id], blob{id: f.id})
			b.isExcluded = b.isExcluded || source.Excluded(f.name, nil) != ""
			if files[f.name] = b; strings.Trim(f.id, "0") == "" {
				delete(files, f.name)
			}
		}
		all[n.ID] = files
	}
	return all
}

// changes returns the selected files that differ between each commit and its first parent, and all of their object names,
// the newest first. A deleted file's object name is all zeros.
func (g *git) changes(graph commits.Graph, pathspec []string) (found map[string][]gitFile, ids []string, err error) {
	var pairs strings.Builder
	for _, n := range graph {
		fmt.Fprintln(&pairs, strings.TrimSpace(n.ID+" "+n.FirstParent()))
	}
	args := []string{"diff-tree", "--stdin", "--root", "-r", "-z", "--no-renames"}
	text, err := g.runOnHistory(pairs.String(), maxAllFiles, append(args, pathspec...)...)
	found = make(map[string][]gitFile)
	commit := ""
	for rest := strings.Split(text, "\x00"); len(rest) > 1; rest = rest[1:] {
		// Each change has two entries: ":MODE MODE BEFORE AFTER KIND", and the path.
		if fields := strings.Fields(rest[0]); len(fields) == 5 {
			rest = rest[1:]
			found[commit] = append(found[commit], gitFile{name: rest[0], id: fields[3]})
			ids = append(ids, fields[3])
		} else {
			commit = rest[0]
		}
	}
	return found, ids, err
}

// blobs describes files by their object names. It has to read them, because a stub from another release has different
// comments. If it can't read a file, it only recognises an exact copy of a stub.
func (g *git) blobs(ids []string, stubFiles [][]byte) (map[string]blob, error) {
	found := make(map[string]blob)
	for _, stub := range stubFiles {
		withCRLF := bytes.ReplaceAll(withLF(stub), []byte("\n"), []byte("\r\n"))
		for _, text := range [][]byte{withLF(stub), withCRLF, pointerTo(stub)} {
			found[blobID(text, ids[0])] = blob{isStub: true}
		}
	}
	return found, g.readBlobs(ids, found, func(_ string, text []byte) blob {
		return blob{
			pkg:        source.PackageName(text),
			isStub:     slices.ContainsFunc(stubFiles, func(stub []byte) bool { return stubs.Untouched(text, stub) }),
			isExcluded: source.Excluded("any.go", text) != "",
		}
	})
}

// readBlobs adds the description of each file that found lacks, as far as the limits allow.
func (g *git) readBlobs(ids []string, found map[string]blob, describe func(id string, text []byte) blob) error {
	sizes, err := g.runOnHistory(strings.Join(ids, "\n")+"\n", maxAllFiles,
		"cat-file", "--batch-check=%(objectname) %(objectsize)")
	if err != nil {
		return err
	}
	var wanted []gitFile
	left := maxHistoryBytes
	for line := range strings.Lines(sizes) {
		id, number, _ := strings.Cut(strings.TrimSpace(line), " ")
		if size, err := strconv.Atoi(number); err == nil && size <= min(maxFile, left) && found[id] == (blob{}) {
			found[id] = blob{id: id}
			wanted = append(wanted, gitFile{name: id, id: id, size: size})
			left -= size
		}
	}
	return g.read(wanted, maxHistoryBytes, func(i int, text []byte) error {
		id := blobID(withLF(text), ids[0])
		most := min(maxFile, left)
		if stored, err := fromLFS(filepath.Dir(g.objects), text, most); isPointer(text) && err == nil && len(stored) <= most {
			text = stored
			left -= len(stored)
		}
		b := describe(wanted[i].id, text)
		b.id = id
		found[wanted[i].id] = b
		return nil
	})
}

// addsWorkTo is [commits.Node.HasWork].
func (s snapshot) addsWorkTo(parent snapshot) bool {
	for name, b := range s {
		if !b.isStub && b.id != parent[name].id {
			return true
		}
	}
	for name, b := range parent {
		if _, isKept := s[name]; !isKept && !b.isStub {
			return true
		}
	}
	return false
}

// version is [commits.Node.Version].
func (s snapshot) version() string {
	var files []string
	for name, b := range s {
		if !b.isStub {
			files = append(files, path.Base(name)+" "+b.id)
		}
	}
	if files == nil {
		return commits.NoWork
	}
	slices.Sort(files)
	return fmt.Sprintf("%.10x", sha256.Sum256([]byte(strings.Join(files, "\x00"))))
}
