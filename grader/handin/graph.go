package handin

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/commits"
	"distlabs/grader/internal/stubtext"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
)

// Graph lists the commits that lead up to any branch, to HEAD or to the graded commit. h.History must be set.
// stubs holds the lab's unchanged files.
func (h HandIn) Graph(box sandbox.Sandbox, stubs map[string][]byte) (graph commits.Graph, err error) {
	past := h.History
	zone := past.Commit.At.Location()
	err = inRepository(box, gitDir(h.home()), func(g *git) error {
		branches, err := g.branches("refs/heads/", "refs/remotes/")
		if err != nil {
			return err
		}
		current := g.currentBranch()
		names := make(map[string][]commits.Branch)
		tips := append([]string{"HEAD", past.Commit.ID}, past.Others...)
		for _, b := range branches {
			name := strings.TrimPrefix(b.name, "origin/")
			names[b.id] = append(names[b.id], commits.Branch{Name: say.Plain(name), Commit: b.id, IsDefault: name == current})
			tips = append(tips, b.id)
		}
		if tips, err = g.existing(tips); err != nil || tips == nil {
			return err
		}
		all, err := g.log(strings.Join(tips, "\n")+"\n", "--stdin")
		if err != nil {
			return err
		}
		changes, err := g.changes(all, labPathspec(h.labs, past.Paths))
		if err != nil {
			return err
		}
		isStub, err := g.stubsAmong(changes, stubs, all[0].id)
		if err != nil {
			return err
		}
		setVersions(all, changes, isStub)
		for _, n := range all {
			addsWork := func(c change) bool { return !isStub[c.after] || c.isDeletion() && !isStub[c.before] }
			commit := commits.Node{
				Ref:        commits.Ref{ID: n.id, At: n.committed.In(zone)},
				AuthoredAt: n.authored.In(zone),
				WrittenAt:  n.began().In(zone),
				IsCut:      n.cut,
				Branches:   names[n.id],
				HasWork:    slices.ContainsFunc(changes[n.id], addsWork),
				Version:    n.version,
			}
			if past.IsPacked { // any commit may have changed an archive
				commit.HasWork = true
				commit.Version = n.id
			}
			for _, parent := range n.parents {
				commit.Parents = append(commit.Parents, parent.id)
			}
			graph = append(graph, commit)
		}
		return nil
	})
	return graph, pathless(err, h.Path)
}

// existing returns the hashes of those named commits that are in the repository.
func (g *git) existing(names []string) (ids []string, err error) {
	text, err := g.run(strings.Join(names, "\n")+"\n", maxRefBytes, "cat-file", "--batch-check=%(objectname) %(objecttype)")
	for line := range strings.Lines(text) {
		if id, ok := strings.CutSuffix(line, " commit\n"); ok {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// A change is a file that differs between a commit and its first parent.
type change struct {
	path          string
	before, after string // object names; all zeros for a missing file
}

func (c change) isDeletion() bool { return strings.Trim(c.after, "0") == "" }

// changes returns each commit's changes to the selected files.
func (g *git) changes(all []*node, pathspec []string) (map[string][]change, error) {
	var pairs strings.Builder
	for _, n := range all {
		if parent := n.firstParent(); parent != nil {
			fmt.Fprintln(&pairs, n.id, parent.id)
		} else {
			fmt.Fprintln(&pairs, n.id)
		}
	}
	args := []string{"diff-tree", "--stdin", "--root", "-r", "-z", "--no-renames"}
	text, err := g.run(pairs.String(), maxAllFiles, append(args, pathspec...)...)
	found := make(map[string][]change)
	commit := ""
	for rest := strings.Split(text, "\x00"); len(rest) > 1; rest = rest[1:] {
		// Each change has two entries: ":MODE MODE BEFORE AFTER KIND", and the path.
		if fields := strings.Fields(rest[0]); len(fields) == 5 {
			rest = rest[1:]
			found[commit] = append(found[commit], change{path: rest[0], before: fields[2], after: fields[3]})
		} else {
			commit = rest[0]
		}
	}
	return found, err
}

// stubsAmong returns the object names of the stubs, and the name for a missing file. A stub from another release has
// different comments, so it reads each file that replaces a stub or a missing file. See [blobID] for like.
func (g *git) stubsAmong(changes map[string][]change, stubs map[string][]byte, like string) (map[string]bool, error) {
	isStub := map[string]bool{strings.Repeat("0", len(like)): true}
	byName := make(map[string][][]byte) // two labs may use the same name
	for name, stub := range stubs {
		byName[path.Base(name)] = append(byName[path.Base(name)], stub)
		withCRLF := bytes.ReplaceAll(withLF(stub), []byte("\n"), []byte("\r\n"))
		for _, text := range [][]byte{stub, withLF(stub), withCRLF, pointerTo(stub)} {
			isStub[blobID(text, like)] = true
		}
	}
	for {
		unread := make(map[string]string) // the name of each file
		for _, c := range slices.Concat(slices.Collect(maps.Values(changes))...) {
			if _, isKnown := isStub[c.after]; !isKnown && isStub[c.before] && byName[path.Base(c.path)] != nil {
				unread[c.after] = path.Base(c.path)
			}
		}
		if len(unread) == 0 {
			return isStub, nil
		}
		texts, err := g.smallBlobs(slices.Collect(maps.Keys(unread)))
		if err != nil {
			return nil, err
		}
		for id, name := range unread {
			isStub[id] = slices.ContainsFunc(byName[name], func(stub []byte) bool { return stubtext.Untouched(texts[id], stub) })
		}
	}
}

// smallBlobs reads files by their object names. It skips any that are missing, or too large to be graded.
func (g *git) smallBlobs(ids []string) (map[string][]byte, error) {
	sizes, err := g.run(strings.Join(ids, "\n")+"\n", maxRefBytes, "cat-file", "--batch-check=%(objectname) %(objectsize)")
	if err != nil {
		return nil, err
	}
	all := make(map[*file]gitFile)
	wanted := make(map[*file]bool)
	for line := range strings.Lines(sizes) {
		id, number, _ := strings.Cut(strings.TrimSpace(line), " ")
		if size, err := strconv.Atoi(number); err == nil && size <= maxFile {
			f := new(file)
			all[f] = gitFile{name: id, id: id, size: size}
			wanted[f] = true
		}
	}
	texts := make(map[string][]byte)
	return texts, g.fetch(all, wanted, func(f *file, from io.Reader) (err error) {
		texts[all[f].id], err = io.ReadAll(from)
		return err
	})
}

// setVersions gives each commit the version that [commits.Node] describes.
func setVersions(all []*node, changes map[string][]change, isStub map[string]bool) {
	work := make(map[*node]map[string]string) // the object name of each file that isn't a stub, by path
	for _, n := range slices.Backward(all) {
		parent := n.firstParent()
		if parent != nil && changes[n.id] == nil {
			work[n] = work[parent]
			n.version = parent.version
			continue
		}
		work[n] = make(map[string]string)
		maps.Copy(work[n], work[parent])
		for _, c := range changes[n.id] {
			if work[n][c.path] = c.after; isStub[c.after] {
				delete(work[n], c.path)
			}
		}
		n.version = versionOf(work[n])
	}
}

func versionOf(work map[string]string) string {
	if len(work) == 0 {
		return commits.NoWork
	}
	var files []string
	for name, id := range work {
		files = append(files, path.Base(name)+" "+id)
	}
	slices.Sort(files)
	return fmt.Sprintf("%.10x", sha256.Sum256([]byte(strings.Join(files, "\x00"))))
}

// inPattern escapes a path for a pattern of git.
var inPattern = strings.NewReplacer(`\`, `\\`, "[", `\[`, "*", `\*`, "?", `\?`)

// labPathspec returns the git arguments that select students' files, both in the labs' folders and next to paths.
func labPathspec(labs, paths []string) []string {
	args := []string{"--", ":(exclude,glob)**/*_test.go"}
	for _, lab := range labs {
		args = append(args, ":(glob)**/"+lab+"/*.go")
		if !slices.ContainsFunc(paths, func(name string) bool { return isSolution(path.Dir(name), lab) }) {
			args = append(args, ":(exclude,glob)**/reference/"+lab+"/*.go")
		}
	}
	for _, name := range paths {
		args = append(args, ":(glob)"+path.Join(inPattern.Replace(path.Dir(name)), "*.go"))
	}
	if len(paths) == 0 {
		args = append(args, ":(glob)*.go") // another branch may have the files at the top level
	}
	return args
}
