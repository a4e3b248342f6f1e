package handin

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/stubtext"
	"distlabs/labrpc/source"
)

// The version of a commit identifies the contents of its graded files. The folder of a lab may have moved since, and
// the commit may have files that were deleted later.

// A labFolder is the folder of a lab in the history of a repository.
type labFolder struct {
	lab   string
	dir   string                      // its path in the graded commit
	work  []string                    // the graded files that differ from the stubs
	stubs map[string][]byte           // the graded files that equal the stubs, by name
	files map[*node]map[string]string // the ids of the .go files in each commit, by their names
}

// foldersOf returns the folders with the files of a submission. labs begins with the graded lab.
func foldersOf(labs []string, sub *Submission, stubs map[string][]byte) []*labFolder {
	var folders []*labFolder
	for _, name := range slices.Sorted(maps.Keys(sub.Paths)) {
		dir := path.Dir(sub.Paths[name])
		base := path.Base(sub.Paths[name])
		i := slices.IndexFunc(folders, func(f *labFolder) bool { return f.dir == dir })
		if i < 0 {
			i = len(folders)
			lab := path.Dir(name)
			if lab == "." && len(labs) > 0 {
				lab = labs[0]
			}
			folders = append(folders, &labFolder{lab: lab, dir: dir, stubs: make(map[string][]byte)})
		}
		if f := folders[i]; stubs[name] != nil && stubtext.Untouched(sub.Files[name], stubs[name]) {
			f.stubs[base] = stubs[name]
		} else {
			f.work = append(f.work, base)
		}
	}
	return folders
}

// versions sets the versions of commits, the first of which is the graded one.
func (g *git) versions(all []*node, folders []*labFolder, stubs map[string][]byte) error {
	for _, f := range folders {
		if err := g.readFolder(f, all); err != nil {
			return err
		}
		if slices.ContainsFunc(f.work, func(name string) bool { return f.files[all[0]][name] == "" }) {
			for _, n := range all { // the files are in an archive, which any commit may have changed
				n.version = n.id
			}
			return nil
		}
		f.addToVersions(f.work)
	}
	if err := g.ignoreLineEndings(all, folders); err != nil {
		return err
	}
	// The work was not complete as long as it had further files.
	written := all[0].unchangedSince()
	for _, f := range folders {
		deleted, err := g.deleted(f.files[written], f.files[all[0]], stubs)
		if err != nil {
			return err
		}
		f.addToVersions(deleted)
	}
	return nil
}

// ignoreLineEndings gives the version of the first commit to earlier ones whose files differ only in their line endings.
func (g *git) ignoreLineEndings(all []*node, folders []*labFolder) error {
	for n := all[0].unchangedSince(); len(n.parents) > 0; n = n.unchangedSince() {
		parent := n.parents[0]
		for _, f := range folders {
			for _, name := range f.work {
				if same, err := g.sameText(f.files[parent][name], f.files[n][name]); !same {
					return err
				}
			}
		}
		converted := parent.version
		for _, other := range all {
			if other.version == converted {
				other.version = n.version
			}
		}
	}
	return nil
}

// sameText is [SameText] for the ids of two files. The id of a missing file is "".
func (g *git) sameText(a, b string) (bool, error) {
	if a == b || a == "" || b == "" {
		return a == b, nil
	}
	first, err := g.blob(a)
	if err != nil {
		return false, err
	}
	second, err := g.blob(b)
	return err == nil && SameText(first, second), err
}

// addToVersions adds the contents of files to the version of each commit.
func (f *labFolder) addToVersions(names []string) {
	for n, ids := range f.files {
		for _, name := range names {
			n.version += ids[name] + " "
		}
	}
}

// readFolder finds the files of a lab in each commit. If a commit lacks the present folder, they are in the uppermost
// one with the name of the lab.
func (g *git) readFolder(f *labFolder, all []*node) error {
	paths, err := g.pathsOf(f, all[0])
	if err != nil {
		return err
	}
	var names strings.Builder
	for _, n := range all {
		for _, name := range paths {
			fmt.Fprintf(&names, "%s:%s\n", n.id, name)
		}
	}
	text, err := g.run(names.String(), 2*int64(names.Len())+maxRefBytes, "cat-file", "--batch-check=%(objectname)")
	if err != nil {
		return err
	}
	lines := strings.Split(text, "\n")
	if len(lines) < len(all)*len(paths) {
		return errGit
	}
	f.files = make(map[*node]map[string]string)
	for i, n := range all {
		f.files[n] = make(map[string]string)
		dir := ""
		for j, name := range paths {
			id := lines[i*len(paths)+j]
			if strings.HasSuffix(id, " missing") {
				continue
			}
			if dir = cmp.Or(dir, path.Dir(name)); dir == path.Dir(name) {
				f.files[n][path.Base(name)] = id
			}
		}
	}
	return nil
}

// pathsOf returns the paths that the files of a lab have had up to a commit: first the paths in the present
// folder, then the others from the top down.
func (g *git) pathsOf(f *labFolder, last *node) ([]string, error) {
	text, err := g.run("", maxRefBytes, "log", "--full-history", "-m", "--name-only", "--no-renames", "-z", "--format=",
		fmt.Sprint("--max-count=", maxCommits), last.id, "--", ":(literal)"+f.dir, ":(glob)**/"+f.lab+"/*.go")
	paths := strings.Split(text, "\x00")
	for _, name := range f.work {
		paths = append(paths, path.Join(f.dir, name))
	}
	paths = slices.DeleteFunc(paths, func(name string) bool {
		dir := path.Dir(name)
		inLab := dir == f.dir || path.Base(dir) == f.lab && !isSolution(dir, f.lab)
		return !inLab || !source.IsStudentFile(name) || strings.Contains(name, "\n")
	})
	depth := func(name string) int {
		if path.Dir(name) == f.dir {
			return -1
		}
		return strings.Count(name, "/")
	}
	slices.SortFunc(paths, func(a, b string) int { return cmp.Or(depth(a)-depth(b), strings.Compare(a, b)) })
	return slices.Compact(paths), err
}

// deleted returns the files that a folder no longer has, and that would have been graded. then and now map
// its file names to their ids.
func (g *git) deleted(then, now map[string]string, stubs map[string][]byte) (names []string, err error) {
	texts := slices.Collect(maps.Values(stubs))
	for _, name := range slices.Sorted(maps.Keys(then)) {
		if now[name] != "" || now[original(name)] != "" { // it can be a copy such as "raft (1).go"
			continue
		}
		text, err := g.blob(then[name])
		if err != nil {
			return nil, err
		}
		isStub := slices.ContainsFunc(texts, func(stub []byte) bool { return stubtext.Untouched(text, stub) })
		if !isStub && source.Excluded(name, text) == "" {
			names = append(names, name)
		}
	}
	return names, nil
}

// A reset is a commit that has replaced a file by the stub.
type reset struct {
	by   *node
	file string
}

// resets returns the last reset of each stub, along the first parents from a commit back to another one.
func (g *git) resets(f *labFolder, last, first *node) (found []reset, err error) {
	for _, name := range slices.Sorted(maps.Keys(f.stubs)) {
		n := last
		for n != first && f.files[n.parents[0]][name] == f.files[last][name] {
			n = n.parents[0]
		}
		if n == first || f.files[n.parents[0]][name] == "" {
			continue
		}
		text, err := g.blob(f.files[n.parents[0]][name])
		if err != nil {
			return nil, err
		}
		if !stubtext.Untouched(text, f.stubs[name]) {
			found = append(found, reset{by: n, file: name})
		}
	}
	return found, nil
}

func (g *git) blob(id string) ([]byte, error) {
	text, err := g.run("", maxAllFiles, "cat-file", "blob", id)
	return []byte(text), err
}
