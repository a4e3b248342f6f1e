package intake

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/source"
)

// If a student has changed nothing in the folder of a lab, the work may be in another folder or on another
// branch. The grader does not choose it, but names the places.

// maxBranches is the number of branches that are searched.
const maxBranches = 50

// Elsewhere describes the folders and branches, other than the graded ones, that contain changed versions of
// a lab's files. tree and commit are the results of [Source.Read], and stubs holds the unchanged files by
// name. If the last commit before the deadline is graded, late lists the branches that got such versions only
// after the deadline.
func (h Source) Elsewhere(box sandbox.Sandbox, tree *Tree, commit *Commit,
	stubs map[string][]byte) (places, late []string) {
	for dir, names := range tree.versionsOf(stubs) {
		if dir == "." {
			dir = "at the top level"
		} else {
			dir = "in the folder " + dir
		}
		places = append(places, fmt.Sprintf("%s (%s)", dir, few(names)))
	}
	slices.Sort(places)
	if h.IsRepository() {
		commit = cmp.Or(commit, new(Commit))
		_ = commit.inRepository(box, gitDir(h.home()), func(g *git) error { // the branches only help to explain the result
			var branches []string
			branches, late = g.branchesWithWork(commit.ID, h.Revision.Before, stubs)
			places = append(places, branches...)
			return nil
		})
	}
	return places, late
}

// branchesWithWork is [Source.Elsewhere] for the branches. The deadline is zero unless the graded commit is the last one
// before it.
func (g *git) branchesWithWork(graded string, deadline time.Time, stubs map[string][]byte) (places, late []string) {
	branches, _ := g.branches()
	if !slices.ContainsFunc(branches, func(b branch) bool { return b.id != graded }) {
		return nil, nil
	}
	pathspec := []string{"--"}
	for name := range stubs {
		pathspec = append(pathspec, ":(glob)**/"+inPattern.Replace(name))
	}
	graph, _ := g.allCommits()
	snapshots, _ := g.snapshots(graph, pathspec, stubs)
	hasDefault := slices.ContainsFunc(branches, func(b branch) bool { return b.isDefault })
	seen := map[string]bool{graded: true}
	for _, b := range branches[:min(len(branches), maxBranches)] {
		tip, names := graph.Find(b.id), snapshots[b.id].changedStubs(stubs)
		if seen[b.id] || names == nil {
			continue
		}
		seen[b.id] = true
		var inTime []string
		if n := graph.LastBy(b.id, calendar.Or(deadline, tip.At)); n != nil {
			inTime = snapshots[n.ID].changedStubs(stubs)
		}
		isDefault := !hasDefault || slices.ContainsFunc(tip.Branches, func(b commits.Branch) bool { return b.IsDefault })
		isGradedBranch := isDefault && (!deadline.IsZero() || graph.Ancestors(b.id)[graded])
		if inTime == nil {
			late = append(late, fmt.Sprintf("the branch %s (%s, last commit on %s)",
				b.name, few(names), format.Time(tip.At.In(deadline.Location()))))
		} else if !isGradedBranch { // otherwise the work is in the right place, but was pushed too late
			places = append(places, fmt.Sprintf("on the branch %s (%s)", b.name, few(inTime)))
		}
	}
	return places, late
}

// changedStubs returns the names of the stubs that have a changed version in any folder.
func (s snapshot) changedStubs(stubs map[string][]byte) (names []string) {
	for at, b := range s {
		stub := stubs[path.Base(at)]
		isHidden := slices.ContainsFunc(strings.Split(at, "/"), ignored)
		if stub != nil && !b.isStub && !isHidden && b.pkg == source.PackageName(stub) {
			names = append(names, path.Base(at))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// fromTheCourse matches the path of a solution that a release has handed out, or of a copy that the lab command made.
var fromTheCourse = regexp.MustCompile(`(^|/)(reference|out/.+)/lab\d+-[^/]+/`)

// versionsOf returns the files outside the labs' folders that are changed versions of stubs: their names by
// their folders.
func (t *Tree) versionsOf(stubFiles map[string][]byte) map[string][]string {
	wanted := make(map[*file]bool)
	for name, f := range t.files {
		isElsewhere := t.Labs[path.Dir(name)] == "" && !fromTheCourse.MatchString(name)
		if stubFiles[path.Base(name)] != nil && isElsewhere && len(wanted) < maxGoFiles {
			wanted[f] = true
		}
	}
	found := make(map[string][]string)
	if len(wanted) == 0 || t.fetch(wanted) != nil {
		return found // these files only help to explain the result
	}
	for _, name := range slices.Sorted(maps.Keys(t.files)) {
		text, err := fromLFS(t.git, t.files[name].text, maxFile)
		if err != nil || !wanted[t.files[name]] {
			continue
		}
		stub := stubFiles[path.Base(name)]
		if !stubs.Untouched(text, stub) && source.PackageName(text) == source.PackageName(stub) {
			found[path.Dir(name)] = append(found[path.Dir(name)], path.Base(name))
		}
	}
	return found
}

// SameText reports whether two texts differ only in LF and CRLF line endings, if at all.
func SameText(a, b []byte) bool { return bytes.Equal(withLF(a), withLF(b)) }

// withLF replaces CRLF line endings by LF.
func withLF(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) }

// Nested returns messages that explain why the labs' folders are missing, if the cause is nesting: git did
// not add a folder because it is a repository itself, or an archive is nested too deeply.
func (t *Tree) Nested(labs []string) (lines []string) {
	for _, l := range t.LeftOut {
		if l.Why == tooDeep {
			lines = append(lines, fmt.Sprintf("The archive %s is inside two other archives, "+
				"which is nested too deeply. Submit one archive of the .go files", format.Plain(l.Path)))
		}
		if l.Why == submodule && (slices.Contains(labs, path.Base(l.Path)) || len(t.files) == 0) {
			lines = append(lines, fmt.Sprintf("The folder %s has a git repository of its own, "+
				"so git did not add its files to the submission. "+
				"Delete the folder %[1]s/.git, then run: "+
				"git rm --cached %[1]s && git add %[1]s && git commit -m \"Add %[1]s\" && git push", l.Path))
		}
	}
	return lines
}
