package fetch

import (
	"context"
	"errors"
	"maps"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
)

// A summary says what a list contained at its last fetch. It is stored with the clones, because they may be graded on a
// machine that doesn't have the list. Several lists can share a folder, for example one for each section.
type summary struct {
	Path     string `json:"path"`             // absolute
	Relative string `json:"relative"`         // to the folder of clones, in case both are moved or copied together
	Folder   string `json:"folder,omitempty"` // the absolute path of the folder of clones; earlier versions omit it

	Names     []string         `json:"names,omitempty"`
	Ambiguous map[string][]int `json:"ambiguous,omitempty"` // the lines of each name that has several URLs
	Refused   []int            `json:"refused,omitempty"`

	RefusedDigests [][]string `json:"refused_digests,omitempty"` // see List.refusedDigests
}

// summariesFile begins with a dot, so that it can't clash with a clone's record.
func summariesFile(folder string) string { return filepath.Join(folder, recordsFolder, ".lists.json") }

func (l *List) summary(folder string) summary {
	s := summary{
		Path:           locate.Absolute(l.file),
		Folder:         locate.Absolute(folder),
		Ambiguous:      make(map[string][]int),
		Refused:        l.Refused(),
		RefusedDigests: l.refusedDigests(),
	}
	s.Relative, _ = filepath.Rel(locate.Absolute(folder), s.Path) // Path is enough if this fails
	for _, r := range l.Repositories {
		s.Names = append(s.Names, r.Name)
	}
	for _, rivals := range groupBy(l.lines, (*line).folder) {
		if rivals[0].isAmbiguous {
			fetched := slices.IndexFunc(rivals, func(one *line) bool { return !one.isRefused })
			s.Ambiguous[rivals[max(0, fetched)].Name] = l.place(rivals...).Numbers
		}
	}
	return s
}

// file returns where the list is now.
func (s summary) file(folder string) string {
	if moved := filepath.Join(folder, s.Relative); isRegular(moved) {
		return moved
	}
	return s.Path
}

// isLeftBehind reports whether the clones were moved or copied without the list.
func (s summary) isLeftBehind(folder string) bool {
	_, isOwn := locate.Since(s.Folder, folder).Follow(s.Path)
	return !isOwn
}

// readSummaries returns the summaries of a folder's lists. If they are missing or damaged, it summarises the lists
// that the records name. It also returns an error if they are damaged.
func readSummaries(folder string, records map[string]Record) ([]summary, error) {
	var stored, rebuilt []summary
	err := disk.ReadJSON(summariesFile(folder), &stored)
	if err == nil {
		return stored, nil
	} else if disk.Missing(err) {
		err = nil
	}
	files := make(map[string]bool)
	for _, r := range records {
		files[r.List] = true
	}
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if s, ok := summarise(file, folder, records); ok {
			rebuilt = append(rebuilt, s)
		}
	}
	return rebuilt, err
}

// summarise returns false if the list can't be read from here.
func summarise(file, folder string, records map[string]Record) (summary, bool) {
	l := readIfPossible(file, records)
	if l == nil {
		return summary{}, false
	}
	return l.summary(folder), true
}

// readIfPossible returns nil if the list can't be read from here.
func readIfPossible(file string, records map[string]Record) *List {
	if !isRegular(file) { // reading a pipe could block
		return nil
	}
	l, _ := readList(file, records)
	return l
}

// updateSummaries replaces a folder's summaries with the result of change.
func updateSummaries(ctx context.Context, folder string, change func([]summary) []summary) error {
	file := summariesFile(folder)
	held, err := lock.Folder(ctx, filepath.Dir(file), lock.Write, nil)
	if err != nil {
		return err
	}
	defer held.Release()
	all, _ := readSummaries(folder, recordsIn(folder)) // each list's next fetch restores whatever was lost
	return errors.Join(disk.RemoveUnfinished(file), disk.WriteJSON(file, change(all)))
}

// Register tells later gradings what the list contains. It also removes what is left of the lines that never worked and
// are no longer in any list. It adds any warnings about the folder's other lists to l.Warnings.
func (c Class) Register(ctx context.Context, l *List) error {
	if err := disk.MkdirSynced(filepath.Join(c.Folder, recordsFolder)); err != nil {
		return err
	}
	var cleanupErr error
	err := updateSummaries(ctx, c.Folder, func(all []summary) []summary {
		all, warnings := c.withoutReplaced(all, l)
		l.Warnings = append(l.Warnings, warnings...)
		all = append(all, l.summary(c.Folder))
		for _, clone := range Clones(c.Folder) {
			if !isListed(all, clone) && !hasRecord(clone) {
				cleanupErr = errors.Join(cleanupErr, removeLeftover(ctx, clone))
			}
		}
		return all
	})
	return errors.Join(err, cleanupErr)
}

func isListed(all []summary, clone string) bool {
	return slices.ContainsFunc(all, func(s summary) bool { return slices.Contains(s.Names, filepath.Base(clone)) })
}

func removeLeftover(ctx context.Context, clone string) error {
	held, err := lock.Folder(ctx, RecordFolder(clone), lock.Write, nil)
	if err != nil {
		return err
	}
	defer held.Release()
	if hasRecord(clone) || damagedClones(clone) != nil { // a fetch may have succeeded while we waited
		return nil
	}
	return held.RemoveFolder()
}
