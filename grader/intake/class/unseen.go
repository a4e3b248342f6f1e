package class

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/intake"
	"distlabs/grader/intake/fetch"
	"distlabs/grader/internal/disk"
)

// A repository that we failed to fetch tells us nothing about its student, so it must not look like a missing
// submission.

// Unseen describes what the lists of repositories name, but the clones may lack.
type Unseen struct {
	Listings map[string]Listing // by submission ID
	Refused  []string           // the lines that fetch has refused, which could be anybody's
}

// FindUnseen reads the lists of repositories beside the submissions, which were found in paths. isComplete is true if
// the staff have said that these are all submissions.
func FindUnseen(paths []string, sources []intake.Source, isComplete bool) (Unseen, error) {
	u := Unseen{Listings: make(map[string]Listing)}
	has := func(id string) bool {
		return slices.ContainsFunc(sources, func(src intake.Source) bool { return src.ID == id })
	}
	isSkipped := func(clone string) bool { return disk.Exists(clone) && !has(filepath.Base(clone)) }
	for _, folder := range classFolders(paths, sources) {
		listed, err := fetch.UnseenIn(folder)
		if err != nil {
			return u, err
		}
		if folder, err = filepath.Abs(folder); err != nil {
			return u, err
		}
		// The staff may be grading only a few of the folder's clones.
		isNamed := slices.ContainsFunc(paths, func(path string) bool { return disk.Same(path, folder) })
		isWhole := isNamed || isComplete || len(sources) > 1 && !slices.ContainsFunc(fetch.Clones(folder), isSkipped)
		for _, name := range slices.Concat(listed.Uncloned, listed.Unrecorded) {
			if has(name) {
				u.Listings[name] = Listing{IsUnfetched: true}
			} else if isWhole {
				u.Listings[name] = Listing{MissingClone: filepath.Join(folder, name)}
			}
		}
		for name, lines := range listed.Ambiguous {
			listing := u.Listings[name]
			listing.Conflict = lines.String()
			u.Listings[name] = listing
		}
		for _, lines := range listed.Refused {
			u.Refused = append(u.Refused, lines.String())
		}
	}
	return u, nil
}

// MissingClones returns the paths of the listed repositories without a clone.
func (u Unseen) MissingClones() (paths []string) {
	for _, id := range slices.Sorted(maps.Keys(u.Listings)) {
		if path := u.Listings[id].MissingClone; path != "" {
			paths = append(paths, path)
		}
	}
	return paths
}

// classFolders returns the folders that contain the submissions. A student's own folder is never one of them, because
// its contents can't be trusted.
func classFolders(paths []string, sources []intake.Source) []string {
	folders := make(map[string]bool)
	for _, path := range paths {
		folders[filepath.Clean(path)] = true
	}
	for _, src := range sources {
		folders[filepath.Join(src.Path, "..")] = len(src.Inside) == 0
	}
	for _, src := range sources {
		folders[filepath.Clean(src.Path)] = false
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(folders)), func(folder string) bool { return !folders[folder] })
}

// listingOf returns a submission's listing. If it has kept an old ID, the list has the folder's new name.
func (u Unseen) listingOf(src intake.Source) Listing {
	return cmp.Or(u.Listings[src.ID], u.Listings[filepath.Base(src.Path)])
}

// IsRepository is like [intake.Source.IsRepository], but includes listed repositories without a clone.
func (u Unseen) IsRepository(src intake.Source) bool {
	return src.IsRepository() || u.listingOf(src).MissingClone != ""
}

// noteListing adds the problems with the submission's listing to the facts.
func (e *Entry) noteListing() {
	listing := e.class.Unseen.listingOf(e.Source)
	isDue := !e.Source.Deadline.IsZero() && e.Source.Deadline.Before(e.class.Dates.Now)
	if listing.IsUnfetched && !e.class.IsRegrade {
		listing.IsUnfetched = !e.needsNoFetch()
	} else if isDue && e.hasLostRecord() && !e.needsNoFetch() {
		listing.IsUnfetched = true
		listing.IsRecordLost = true
		listing.MayBeLate = e.rule().NeedsPushTimes()
	}
	e.Facts.Listing = listing
}

// hasLostRecord reports whether a clone was fetched, but neither its folder nor the report has the record. An empty
// clone shows no sign of a fetch, so the other clones decide.
func (e *Entry) hasLostRecord() bool {
	r := e.Repository
	if !e.Source.IsRepository() || e.class.IsRegrade || r != nil && r.Evidence.Fetches != nil {
		return false
	}
	return e.isCopy() || r == nil && slices.ContainsFunc(e.class.Entries, (*Entry).isCopy)
}

// isCopy reports whether grader fetch has stored commits in the submission's clone, but its record isn't beside it.
func (e *Entry) isCopy() bool {
	hasKeptRefs := e.clone != nil && e.clone.head.History != nil && e.clone.head.History.HasKeptRefs
	return (fetch.WasFetched(e.found.Path) || hasKeptRefs) && !disk.Exists(fetch.RecordFolder(e.found.Path))
}

// needsNoFetch reports whether the submission can be graded without a record of fetches. That is so if the staff chose its
// commit or its time, if the report has a copy of the record, or if they pulled by hand after the last cutoff.
func (e *Entry) needsNoFetch() bool {
	if e.rule() == commits.Forced || e.Facts.Deadline.HandedIn {
		return true
	}
	r := e.Repository
	if r == nil {
		return false
	}
	var cutoff time.Time
	for _, p := range r.periods(r.Evidence.ReadAt) {
		if p.End.Before(r.Evidence.ReadAt) {
			cutoff = p.End
		}
	}
	return r.Evidence.Fetches != nil || lastPull(e.Source.Path, r.Evidence.Head).After(cutoff)
}
