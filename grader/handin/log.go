package handin

import (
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
//
// Deprecated: The grader reads all branches with [HandIn.Graph].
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
