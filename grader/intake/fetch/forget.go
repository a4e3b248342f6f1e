package fetch

import (
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
)

// Forget deletes a clone, its record and its damaged predecessors. It first deletes the clone's lines in the lists,
// because the next fetch would bring the clone back. [Clones] returns the clone until everything is gone, so that an
// interrupted call can be repeated.
func Forget(ctx context.Context, clone string) error {
	clone = locate.Absolute(clone)
	if err := ForgetLines(ctx, filepath.Dir(clone), filepath.Base(clone)); err != nil {
		return err
	}
	held, err := lock.Folder(ctx, RecordFolder(clone), lock.Write, nil)
	if disk.Missing(err) {
		return nil
	} else if err != nil {
		return err
	}
	defer held.Release()
	if disk.Exists(filepath.Join(clone, ".git")) { // renaming it first never leaves half of a clone to be graded
		if err := disk.Rename(clone, disk.Unused(filepath.Join(RecordFolder(clone), "forgotten"))); err != nil {
			return err
		}
	}
	if err := disk.Sync(filepath.Dir(clone)); err != nil {
		return err
	}
	return held.RemoveFolder()
}

// CheckForget returns an error if this account lacks a permission that [Forget] needs.
func CheckForget(dir string) error {
	c := clone{dir: locate.Absolute(dir)}
	return cmp.Or(
		CheckForgetLines(filepath.Dir(c.dir), filepath.Base(c.dir)),
		disk.CheckWritable(filepath.Join(RecordFolder(c.dir), lock.Name)),
		disk.CheckRemovable(RecordFolder(c.dir), c.scratch()), // a failed fetch leaves that folder private, but empty
		disk.CheckRemovable(c.dir),
	)
}

// CheckForgetLines returns an error if this account lacks a permission that [ForgetLines] needs.
func CheckForgetLines(folder string, names ...string) error {
	paths := []string{filepath.Join(folder, recordsFolder), filepath.Join(folder, recordsFolder, lock.Name)}
	found, err := LinesOf(folder, names...)
	for _, lines := range found {
		paths = append(paths, filepath.Dir(locate.Real(lines.List)))
	}
	return cmp.Or(err, disk.CheckWritable(paths...))
}

// LinesOf finds a student's lines in the lists for a folder of clones, including the refused lines. names holds the
// student's full name and identifiers.
func LinesOf(folder string, names ...string) (found []Lines, err error) {
	lists, err := listsFor(folder)
	for _, l := range lists {
		if own := l.linesOf(names); own != nil {
			found = append(found, l.place(own...))
		}
	}
	return found, err
}

// ForgetLines deletes the lines that [LinesOf] finds.
func ForgetLines(ctx context.Context, folder string, names ...string) error {
	lists, err := listsFor(folder)
	if err != nil {
		return err
	}
	// The summaries come first, because a repeated command finds the student only while the lines exist.
	err = updateSummaries(ctx, folder, func(all []summary) []summary {
		for i := range all {
			s := &all[i]
			s.Names = slices.DeleteFunc(s.Names, func(name string) bool { return containsFold(names, name) })
			maps.DeleteFunc(s.Ambiguous, func(name string, _ []int) bool { return containsFold(names, name) })
			for _, l := range lists {
				if disk.Same(l.file, s.file(folder)) && slices.Equal(s.Refused, l.Refused()) {
					rest := l.without(l.linesOf(names))
					s.Refused = rest.Refused()
					s.RefusedDigests = rest.refusedDigests()
				}
			}
		}
		return all
	})
	if err != nil && !disk.Missing(err) {
		return err
	}
	for _, l := range lists {
		if own := l.linesOf(names); own != nil {
			if err := l.without(own).write(); err != nil {
				return err
			}
		}
	}
	return nil
}

// ListsLeftBehind returns the lists that stayed where they were when a folder of clones was moved or copied. They may
// belong to the original, so [ForgetLines] doesn't change them.
func ListsLeftBehind(folder string) (files []string) {
	all, _ := readSummaries(folder, nil)
	for _, s := range all {
		if s.isLeftBehind(folder) {
			files = append(files, s.Path)
		}
	}
	return files
}

// listsFor reads the lists that were fetched into a folder. If none of them is left, it reads the default list.
func listsFor(folder string) (lists []*List, err error) {
	records := recordsIn(folder)
	all, _ := readSummaries(folder, records) // the records name the lists too
	var files []string
	for _, s := range all {
		if file := s.file(folder); isRegular(file) {
			files = append(files, file)
		}
	}
	if files == nil && isRegular(defaultList) {
		files = []string{defaultList}
	}
	others := ListsLeftBehind(folder)
	for _, file := range files {
		if slices.ContainsFunc(others, func(other string) bool { return disk.Same(other, file) }) {
			continue
		}
		l, err := readList(file, records)
		if err != nil {
			return nil, err
		}
		lists = append(lists, l)
	}
	return lists, nil
}

const defaultList = "repositories.txt"

func (l *List) linesOf(names []string) (own []*line) {
	// Case matters in a refused line, because the first name Ben needn't belong to the login ben.
	isOwner := func(cell string) bool { return cell != "" && slices.Contains(names, cell) }
	for _, one := range l.lines {
		switch {
		case one.isRefused && one.isUnnamed: // many students' URLs can end alike
		case one.Name != "" && containsFold(names, one.Name), one.isRefused && slices.ContainsFunc(ownersIn(one.text), isOwner):
			own = append(own, one)
		}
	}
	return own
}

// without returns a list that has the other lines, with their new numbers.
func (l *List) without(unwanted []*line) *List {
	rest := &List{file: l.file, raw: l.raw}
	for _, one := range l.lines {
		if !slices.Contains(unwanted, one) {
			moved := *one
			moved.number = len(rest.lines) + 1
			rest.lines = append(rest.lines, &moved)
		}
	}
	return rest
}

func (l *List) write() error {
	var text []byte
	for _, one := range l.lines {
		text = append(text, one.text...)
	}
	text, err := disk.EncodeLike(l.raw, text)
	if err != nil {
		return err
	}
	file, err := filepath.EvalSymlinks(l.file)
	if err != nil {
		return err
	}
	if err := disk.RemoveUnfinished(file); err != nil {
		return err
	}
	return disk.Replace(file, disk.FileMode, disk.Text(text))
}

func containsFold(names []string, name string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(other, name) })
}
