package fetch

import (
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
)

// Unseen describes the listed work that a folder of clones may lack. Repositories are identified by their clone's name.
type Unseen struct {
	Uncloned   []string         // these have no clone, usually because every fetch has failed
	Unrecorded []string         // these have a folder, for example a clone made by hand, but no fetch has succeeded
	Ambiguous  map[string]Lines // these have several URLs; they can also be in Uncloned or Unrecorded
	Refused    []Lines          // each list's lines that weren't fetched, and that could be anyone's
}

// UnseenIn compares a folder of clones with its lists. The result is empty if fetch doesn't manage the folder. A line
// counts as soon as it is added to a list, but a correction counts only after the next fetch.
func UnseenIn(folder string) (Unseen, error) {
	records := recordsIn(folder)
	all, err := readSummaries(folder, records)
	if err != nil {
		return Unseen{}, fmt.Errorf("%w; run grader fetch to rebuild this file", err)
	}
	u := Unseen{Ambiguous: make(map[string]Lines)}
	var names []string
	for _, stored := range all {
		file := stored.file(folder)
		current, _ := summarise(file, folder, records)
		var refused []int
		for _, s := range []summary{stored, current} {
			names = append(names, s.Names...)
			for name, numbers := range s.Ambiguous {
				names = append(names, name)
				u.Ambiguous[name] = Lines{List: file, Numbers: numbers}
			}
			if s.Refused != nil {
				refused = s.Refused
			}
		}
		if refused != nil {
			u.Refused = append(u.Refused, Lines{List: file, Numbers: refused})
		}
	}
	for _, clone := range Clones(folder) {
		if all == nil || !hasRecord(clone) { // a record without a line belongs to a student who has left
			names = append(names, filepath.Base(clone))
		}
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if clone := filepath.Join(folder, name); !disk.Exists(clone) {
			u.Uncloned = append(u.Uncloned, name)
		} else if !hasRecord(clone) {
			u.Unrecorded = append(u.Unrecorded, name)
		}
	}
	return u, nil
}
