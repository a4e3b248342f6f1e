package intake

import (
	"maps"
	"path"
	"slices"

	"distlabs/grader/commits"
)

// readDocumentGraph is readGraph for a marked part, whose documents take the place of the code.
func (g *git) readDocumentGraph(past *commits.History, w *Wanted) error {
	graph, err := g.allCommits(append([]string{past.Commit.ID}, past.Others...)...)
	if err != nil {
		return err
	}
	var l layout
	if past.Commit.ID != "" {
		files, err := g.files(&Commit{ID: past.Commit.ID})
		if err != nil {
			return err
		}
		l.hasLabs = slices.ContainsFunc(files, func(f gitFile) bool { return path.Ext(f.name) == ".go" && labFolder.MatchString(f.name) })
	}
	changes, _, err := g.changes(graph, []string{"--", ":(exclude,glob)**/*.go"})
	if err != nil {
		return err
	}
	var ids []string
	names := make(map[string]string) // by object name
	for _, n := range graph {
		files := slices.DeleteFunc(changes[n.ID], func(f gitFile) bool { return w.rank(f.name, l) == notWanted })
		for _, f := range files {
			ids, names[f.id] = append(ids, f.id), f.name
		}
		changes[n.ID] = files
	}
	blobs := make(map[string]blob)
	if ids != nil {
		err = g.readBlobs(ids, blobs, func(id string, text []byte) blob { return blob{isStub: w.isUnwritten(names[id], text)} })
		if err != nil {
			return err
		}
	}
	snapshots := replay(graph, changes, blobs)
	for i := range graph {
		n := &graph[i]
		files := w.counted(snapshots[n.ID], l)
		n.HasWork = files.addsWorkTo(w.counted(snapshots[n.FirstParent()], l))
		n.Version = files.version()
		n.Work = make(map[string]string)
		for name, b := range files {
			n.Work[name] = b.id
			n.HasNamedFile = n.HasNamedFile || w.rank(name, l) >= otherFormat
		}
	}
	past.Graph = graph
	return nil
}

// counted returns the files of a commit that make up the document.
func (w *Wanted) counted(files snapshot, l layout) snapshot {
	best := otherDocument
	for name, b := range files {
		if !b.isStub && w.rank(name, l) >= otherFormat {
			best = otherFormat
		}
	}
	files = maps.Clone(files)
	maps.DeleteFunc(files, func(name string, b blob) bool { return b.isStub || w.rank(name, l) < best })
	return files
}
