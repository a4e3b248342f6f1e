package intake

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/sandbox"
)

// Graph lists the commits that lead up to any branch, to HEAD or to the graded commit. h.History must be set.
// stubs holds the lab's unchanged files.
func (h Source) Graph(box sandbox.Sandbox, stubs map[string][]byte) (graph commits.Graph, err error) {
	past := *h.History
	past.Graph = nil
	err = inRepository(box, gitDir(h.home()), func(g *git) error { return g.readGraph(&past, h, stubs) })
	return past.Graph.In(past.Commit.At.Location()), pathless(err, h.Path)
}

// readGraph sets a history's Graph and IsPacked.
func (g *git) readGraph(past *commits.History, h Source, stubs map[string][]byte) error {
	if h.Wanted != nil {
		return g.readDocumentGraph(past, h.Wanted)
	}
	labs := h.Labs
	graph, err := g.allCommits(append([]string{past.Commit.ID}, past.Others...)...)
	if err != nil {
		return err
	}
	snapshots, err := g.snapshots(graph, labPathspec(labs, past.Paths), stubs)
	if err != nil {
		return err
	}
	graded := newSelection(labs, past.Files, snapshots[past.Commit.ID])
	past.IsPacked = past.IsPacked || graded.isPacked
	for i := range graph {
		n := &graph[i]
		if past.IsPacked { // any commit may have changed an archive
			n.HasWork = true
			n.Version = n.ID
			n.Work = map[string]string{"archive": n.ID}
			continue
		}
		files := snapshots[n.ID]
		n.HasWork = files.addsWorkTo(snapshots[n.FirstParent()])
		n.Version = files.version()
		n.Work, n.Stubs = graded.in(files)
	}
	past.Graph = graph
	return nil
}

// allCommits returns the commits that lead up to any branch, to HEAD, or to those of some other commits that exist.
func (g *git) allCommits(others ...string) (commits.Graph, error) {
	branches, err := g.branches()
	if err != nil {
		return nil, err
	}
	names := make(map[string][]commits.Branch)
	tips := append([]string{"HEAD"}, others...)
	for _, b := range branches {
		name := format.Plain(strings.TrimPrefix(b.name, "origin/"))
		names[b.id] = append(names[b.id], commits.Branch{Name: name, Commit: b.id, IsDefault: b.isDefault})
		tips = append(tips, b.id)
	}
	tips = slices.DeleteFunc(tips, func(id string) bool { return id == "" }) // git would stop at an empty line
	graph, err := g.log(strings.Join(tips, "\n")+"\n", "--topo-order", "--ignore-missing", "--stdin")
	for i, n := range graph {
		graph[i].Branches = names[n.ID]
	}
	return graph, err
}

// log returns the commits that git rev-list selects, with only their dates and parents.
func (g *git) log(input string, options ...string) (graph commits.Graph, err error) {
	args := slices.Concat([]string{"rev-list", "--format=%H %at %ct %P"}, options, []string{"--"})
	text, err := g.runOnHistory(input, maxLogBytes, args...)
	shallow, _ := os.ReadFile(filepath.Join(g.dir, "shallow")) // a complete repository has none
	for line := range strings.Lines(text) {
		fields := strings.Split(strings.TrimSpace(line), " ")
		if fields[0] == "commit" { // a heading
			continue
		}
		if len(fields) < 3 || fields[2] == "" {
			return nil, fmt.Errorf("commit %s has no date", fields[0])
		}
		n := commits.Node{
			Ref:        commits.Ref{ID: fields[0], At: unixTime(fields[2])},
			AuthoredAt: unixTime(cmp.Or(fields[1], fields[2])),
			IsCut:      bytes.Contains(shallow, []byte(fields[0])),
		}
		n.WrittenAt = slices.MinFunc([]time.Time{n.AuthoredAt, n.At}, time.Time.Compare)
		n.Parents = append(n.Parents, fields[3:]...)
		graph = append(graph, n)
	}
	return graph, err
}

// unixTime returns a commit's date. Git accepts any number, such as a time in milliseconds.
func unixTime(seconds string) time.Time {
	n, _ := strconv.ParseInt(seconds, 10, 64) // if it is out of range, n is the nearest limit
	return calendar.Clamp(time.Unix(min(n, calendar.Unlimited.Unix()), 0))
}

// newestBefore returns the newest commit that was written by a time, on any branch or below tip. It may be zero.
func (g *git) newestBefore(tip string, before time.Time) (newest commits.Ref) {
	graph, _ := g.allCommits(tip) // the result is only a hint
	for _, n := range graph {
		if !n.WrittenAt.After(before) && n.WrittenAt.After(newest.At) {
			newest = commits.Ref{ID: n.ID, At: n.WrittenAt.In(before.Location())}
		}
	}
	return newest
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
