package handin

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/internal/commits"
	"distlabs/grader/sandbox"
	"distlabs/grader/say"
)

// All labs share a repository, so the last commit is often about the next lab. The submission time is the
// time of the commit that gave all graded files their present contents, following first parents.

// maxCommits is the number of the newest commits that are searched.
const maxCommits = 2000

// A history describes a repository's work on a lab.
type history struct {
	paths  []string  // of the graded files
	since  *node     // the commit that completed the work
	latest time.Time // the latest date of the commits that since is based on
	first  bound     // the earliest time at which the work may have been complete
	resets []reset   // the files that were replaced by stubs after since
}

// A bound is the earliest time at which a version of the files can have existed.
type bound struct {
	at   time.Time    // zero if nothing limits it
	why  string       // why at can be before the commit's date; "" if it is that date
	kind commits.Kind // the same reason, for a doubt
}

// A node is a commit in the graph of a repository.
type node struct {
	id                  string
	authored, committed time.Time
	parents             []*node
	cut                 bool   // its parents are missing
	version             string // the contents of the graded files in it
}

// began returns the earlier one of its dates.
func (n *node) began() time.Time {
	return slices.MinFunc([]time.Time{n.authored, n.committed}, time.Time.Compare)
}

// firstParent returns the previous commit on the same branch, or nil.
func (n *node) firstParent() *node {
	if len(n.parents) == 0 {
		return nil
	}
	return n.parents[0]
}

// unchangedSince follows first parents from n, and returns the oldest commit before the version changes.
func (n *node) unchangedSince() *node {
	for len(n.parents) > 0 && n.parents[0].version == n.version {
		n = n.parents[0]
	}
	return n
}

// ReadHistory searches a repository for the commit that gave a submission's files their present contents.
// [HandIn.AtCommit] uses the result. Files that are the same as the stubs do not count.
func (h HandIn) ReadHistory(box sandbox.Sandbox, sub *Submission, stubs map[string][]byte) {
	if sub.Commit == nil || sub.Commit.ID == "" || len(sub.Commit.Uncommitted) > 0 {
		return
	}
	found := &sub.Commit.history
	found.paths = slices.Sorted(maps.Values(sub.Paths))
	if !h.At.IsZero() {
		return // the time is already known
	}
	err := inRepository(box, gitDir(h.home()), func(g *git) error { return g.since(found, h.labs, sub, stubs) })
	if err != nil {
		sub.Commit.unsearched = pathless(err, h.Path).Error()
	}
}

// graph returns the newest commits that revisions select, children before their parents.
func (g *git) graph(revisions ...string) ([]*node, error) {
	return g.log("", append([]string{fmt.Sprint("--max-count=", maxCommits)}, revisions...)...)
}

// log returns the commits that git log lists, children before their parents.
func (g *git) log(input string, options ...string) ([]*node, error) {
	args := []string{"log", "--topo-order", "--format=%H %at %ct %P"}
	text, err := g.run(input, maxRefBytes, slices.Concat(args, options, []string{"--"})...)
	if err != nil {
		return nil, err
	}
	shallow, _ := os.ReadFile(filepath.Join(g.dir, "shallow")) // a complete repository has none
	var all []*node
	byID := make(map[string]*node)
	parents := make(map[*node][]string)
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		if len(fields) < 3 {
			return nil, fmt.Errorf("commit %s has no date", strings.Join(fields, " "))
		}
		n := &node{id: fields[0], authored: unixTime(fields[1]), committed: unixTime(fields[2])}
		n.cut = bytes.Contains(shallow, []byte(n.id))
		all = append(all, n)
		byID[n.id] = n
		parents[n] = fields[3:]
	}
	for n, ids := range parents {
		for _, id := range ids {
			if parent := byID[id]; parent != nil {
				n.parents = append(n.parents, parent)
			} else {
				n.cut = true
			}
		}
	}
	return all, nil
}

func unixTime(seconds string) time.Time {
	n, _ := strconv.ParseInt(seconds, 10, 64) // git has written it
	return time.Unix(n, 0)
}

// since finds the commit that has given the files of a submission their contents.
func (g *git) since(found *history, labs []string, sub *Submission, stubs map[string][]byte) error {
	all, err := g.graph(sub.Commit.ID)
	if err != nil || len(all) == 0 {
		return err
	}
	folders := foldersOf(labs, sub, stubs)
	if err := g.versions(all, folders, stubs); err != nil {
		return err
	}
	n := all[0].unchangedSince()
	for _, f := range folders {
		resets, err := g.resets(f, all[0], n)
		if err != nil {
			return err
		}
		found.resets = append(found.resets, resets...)
	}
	found.since = n
	found.latest = g.latest(n.id)
	bounds := make(map[*node]bound)
	for _, n := range slices.Backward(all) {
		bounds[n] = boundOf(n, bounds)
	}
	found.first = bounds[all[0]]
	return nil
}

// boundOf returns the earliest time at which a commit's version can have existed. known holds the bounds of
// its parents.
func boundOf(n *node, known map[*node]bound) bound {
	if n.cut {
		return bound{kind: commits.Shallow, why: "the clone has only the newest commits (git fetch --unshallow gets the others)"}
	}
	var same, all []bound
	for i, parent := range n.parents {
		b := known[parent]
		if b.why == "" && (i > 0 || parent.version != n.version) {
			b.kind = commits.Merged
			b.why = fmt.Sprintf("commit %s merges work of %s", short(n.id), say.Time(b.at.UTC()))
		}
		all = append(all, b)
		if parent.version == n.version {
			same = append(same, b)
		}
	}
	byTime := func(a, b bound) int { return a.at.Compare(b.at) }
	own := bound{at: n.began()}
	if n.authored.Before(n.committed) {
		own.kind = commits.Redated
		own.why = fmt.Sprintf("the author's date of commit %s is %s", short(n.id), say.Time(n.authored.UTC()))
	}
	switch {
	case same != nil:
		return slices.MinFunc(same, byTime)
	case len(all) > 1: // the merge may only have combined the work of both sides
		return slices.MinFunc([]bound{own, slices.MaxFunc(all, byTime)}, byTime)
	}
	return own
}

// short returns the beginning of the name of a commit.
func short(id string) string { return id[:min(len(id), 12)] }

// elsewhereBefore returns a sentence about the newest commit from before a time, which is not among the first parents
// of a revision. It returns "" if there is none.
func (g *git) elsewhereBefore(revision string, before time.Time) string {
	tip, err := g.find(Revision{Name: revision})
	if err != nil {
		return "" // the caller has an error anyway
	}
	n := g.newestBefore(tip.ID, before)
	if n == nil {
		return ""
	}
	return fmt.Sprintf("; commit %s of %s may have been pushed in time: the staff can grade it, "+
		"with -commit STUDENT=%[1]s", short(n.id), say.Time(n.began().In(before.Location())))
}

// newestBefore returns the newest commit that was written before a time, on any branch or below tip. It may return nil.
func (g *git) newestBefore(tip string, before time.Time) *node {
	all, _ := g.graph(tip, "--branches", "--remotes")
	all = slices.DeleteFunc(all, func(n *node) bool { return n.began().After(before) })
	if len(all) == 0 {
		return nil
	}
	return slices.MaxFunc(all, func(a, b *node) int { return a.began().Compare(b.began()) })
}
