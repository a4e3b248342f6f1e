package handin

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/commits"
	"distlabs/grader/sandbox"
)

// IsRepository reports whether the submission is read with git.
func (h HandIn) IsRepository() bool {
	return h.Path != "" && len(h.Inside) == 0 && !h.ignoreGit && h.refused == nil && gitDir(h.home()) != ""
}

// Log lists the commits that lead up to a repository's h.Revision.Name. The submission must have a deadline.
func (h HandIn) Log(box sandbox.Sandbox) (log commits.Log, err error) {
	zone, due := h.Deadline.Location(), h.Deadline.Add(h.grace)
	err = inRepository(box, gitDir(h.home()), func(g *git) error {
		tip, err := g.find(Revision{Name: h.Revision.Name})
		if err != nil {
			return err
		}
		text, err := g.run("", maxRefBytes, "log", "--first-parent", "--format=%H %ct", tip.ID, "--")
		for line := range strings.Lines(text) {
			id, committed, _ := strings.Cut(strings.TrimSpace(line), " ")
			log.FirstParents = append(log.FirstParents, commits.Ref{ID: id, At: unixTime(committed).In(zone)})
		}
		log.IsShallow = isFile(filepath.Join(g.dir, "shallow"))
		if !slices.ContainsFunc(log.FirstParents, func(r commits.Ref) bool { return !r.At.After(due) }) {
			if n := g.newestBefore(tip.ID, due); n != nil {
				log.Elsewhere = commits.Ref{ID: n.id, At: n.began().In(zone)}
			}
		}
		return err
	})
	return log, pathless(err, h.Path)
}

// Graph lists the newest commits that lead up to any branch, to HEAD or to the graded commit. h.History must be set.
// stubs holds the lab's unchanged files.
func (h HandIn) Graph(box sandbox.Sandbox, stubs map[string][]byte) (graph commits.Graph, err error) {
	graded := h.History.Commit
	err = inRepository(box, gitDir(h.home()), func(g *git) error {
		all, err := g.graph("--ignore-missing", "HEAD", graded.ID, "--branches", "--remotes")
		if err != nil {
			return err
		}
		hasWork, err := g.commitsWithWork(all, labPathspec(h.labs, h.History.Paths), blobIDs(graded.ID, stubs))
		for _, n := range all {
			commit := commits.Node{
				Ref:       commits.Ref{ID: n.id, At: n.committed.In(graded.At.Location())},
				WrittenAt: n.began().In(graded.At.Location()),
				HasWork:   hasWork[n.id] || h.History.IsPacked, // any commit may have changed an archive
			}
			for _, parent := range n.parents {
				commit.Parents = append(commit.Parents, parent.id)
			}
			graph = append(graph, commit)
		}
		return err
	})
	return graph, pathless(err, h.Path)
}

// commitsWithWork finds the commits that write or delete a file other than a stub, compared with their first parents.
func (g *git) commitsWithWork(all []*node, pathspec []string, isStub map[string]bool) (map[string]bool, error) {
	var pairs strings.Builder
	for _, n := range all {
		if parent := n.firstParent(); parent != nil {
			fmt.Fprintln(&pairs, n.id, parent.id)
		} else {
			fmt.Fprintln(&pairs, n.id)
		}
	}
	args := []string{"diff-tree", "--stdin", "--root", "-r", "--no-renames"}
	text, err := g.run(pairs.String(), maxRefBytes, append(args, pathspec...)...)
	found := make(map[string]bool)
	commit := ""
	for line := range strings.Lines(text) {
		if fields := strings.Fields(line); len(fields) == 1 {
			commit = fields[0]
		} else if len(fields) > 4 {
			before, after, isDeleted := fields[2], fields[3], fields[4] == "D"
			found[commit] = found[commit] || !isStub[after] || isDeleted && !isStub[before]
		}
	}
	return found, err
}
