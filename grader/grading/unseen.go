package grading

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
	"distlabs/grader/review/record"
)

// A repository that we failed to fetch tells us nothing about its student, so it must not look like a missing
// submission.

// unseenWork describes what the lists of repositories name, but the clones may lack.
type unseenWork struct {
	listings map[string]record.Listing // by submission ID
	refused  []string                  // see record.Record.RefusedLines
}

// findUnseen sets c.unseen, and adds an unreadable submission for each listed repository without a clone.
func (c *Class) findUnseen() error {
	c.unseen.listings = make(map[string]record.Listing)
	if c.Regrades != "" { // later fetches don't count
		c.unseen.refused = c.earlier.RefusedLines
		for id := range c.Commits {
			c.unseen.listings[id] = c.earlier.Submissions[id].Listing
		}
	} else {
		for _, folder := range c.classFolders() {
			if err := c.readUnseen(folder); err != nil {
				return err
			}
		}
	}
	var missing []string
	for _, id := range slices.Sorted(maps.Keys(c.unseen.listings)) {
		if path := c.unseen.listings[id].MissingClone; path != "" {
			missing = append(missing, path)
		}
	}
	c.Sources = intake.WithMissingClones(c.Sources, missing, c.Lab.Dirs())
	return nil
}

// classFolders returns the folders that contain the submissions. A student's own folder is never one of them, because
// its contents can't be trusted.
func (c *Class) classFolders() []string {
	folders := make(map[string]bool)
	for _, path := range c.Paths {
		folders[filepath.Clean(path)] = true
	}
	for _, h := range c.Sources {
		folders[filepath.Join(h.Path, "..")] = len(h.Inside) == 0
	}
	for _, h := range c.Sources {
		folders[filepath.Clean(h.Path)] = false
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(folders)), func(folder string) bool { return !folders[folder] })
}

// readUnseen adds what a folder's lists show to c.unseen.
func (c *Class) readUnseen(folder string) error {
	unseen, err := fetch.UnseenIn(folder)
	if err != nil {
		return err
	}
	if folder, err = filepath.Abs(folder); err != nil {
		return err
	}
	listings, isWhole := c.unseen.listings, c.gradesAllOf(folder)
	for _, name := range slices.Concat(unseen.Uncloned, unseen.Unrecorded) {
		if c.hasSubmission(name) {
			listings[name] = record.Listing{IsUnfetched: true}
		} else if isWhole {
			listings[name] = record.Listing{MissingClone: filepath.Join(folder, name)}
		}
	}
	for name, lines := range unseen.Ambiguous {
		listing := listings[name]
		listing.Conflict = lines.String()
		listings[name] = listing
	}
	for _, lines := range unseen.Refused {
		c.unseen.refused = append(c.unseen.refused, lines.String())
	}
	return nil
}

// gradesAllOf reports whether the staff are grading a whole folder, as opposed to a few of its clones.
func (c *Class) gradesAllOf(folder string) bool {
	isNamed := slices.ContainsFunc(c.Paths, func(path string) bool { return disk.Same(path, folder) })
	isSkipped := func(clone string) bool { return disk.Exists(clone) && !c.hasSubmission(filepath.Base(clone)) }
	return isNamed || c.Complete || len(c.Sources) > 1 && !slices.ContainsFunc(fetch.Clones(folder), isSkipped)
}

func (c *Class) hasSubmission(id string) bool {
	return slices.ContainsFunc(c.Sources, func(h intake.Source) bool { return h.ID == id })
}

// listingOf returns a submission's listing. If keepIDs has restored an old ID, the list has the folder's new name.
func (c *Class) listingOf(h intake.Source) record.Listing {
	return cmp.Or(c.unseen.listings[h.ID], c.unseen.listings[filepath.Base(h.Path)])
}

// isRepository is like [intake.Source.IsRepository], but includes listed repositories without a clone.
func (c *Class) isRepository(h intake.Source) bool {
	return h.IsRepository() || c.listingOf(h).MissingClone != ""
}

// recordListings notes each submission's listing for the record. It is valid after findCandidates.
func (c *Class) recordListings() {
	for i, h := range c.Sources {
		facts := c.submissions[h.ID]
		facts.Listing = c.listingOf(h)
		isDue := !h.Deadline.IsZero() && h.Deadline.Before(time.Now())
		if facts.Listing.IsUnfetched && c.Regrades == "" {
			facts.Listing.IsUnfetched = !c.needsNoFetch(i)
		} else if isDue && c.hasLostRecord(h) && !c.needsNoFetch(i) {
			facts.Listing.IsUnfetched = true
			facts.Listing.IsRecordLost = true
			facts.Listing.MayBeLate = c.ruleFor(i).NeedsPushTimes()
		}
		c.submissions[h.ID] = facts
	}
}

// hasLostRecord reports whether a clone was fetched, but neither its folder nor the report has the record. An empty
// clone shows no sign of a fetch, so the other clones decide.
func (c *Class) hasLostRecord(h intake.Source) bool {
	r := c.repositories[h.ID]
	if !h.IsRepository() || c.Regrades != "" || r != nil && r.Evidence.Fetches != nil {
		return false
	}
	isCopy := func(h intake.Source) bool {
		return c.wasFetched(h) && !disk.Exists(fetch.RecordFolder(h.Path))
	}
	return isCopy(h) || r == nil && slices.ContainsFunc(c.Sources, isCopy)
}

// wasFetched reports whether grader fetch has stored commits in a submission's clone.
func (c *Class) wasFetched(h intake.Source) bool {
	return fetch.WasFetched(h.Path) || slices.ContainsFunc(c.clones, func(found *clone) bool {
		return found != nil && found.head.Path == h.Path && found.head.History != nil && found.head.History.HasKeptRefs
	})
}

// needsNoFetch reports whether submission i can be graded without a record of fetches. That is so if the staff chose its
// commit or its time, if the report has a copy of the record, or if they pulled by hand after the last cutoff.
func (c *Class) needsNoFetch(i int) bool {
	h := c.Sources[i]
	if c.ruleFor(i) == commits.Forced || c.deadlines.Of[i].HandedIn {
		return true
	}
	r := c.repositories[h.ID]
	if r == nil {
		return false
	}
	var cutoff time.Time
	for _, p := range r.periods(r.Evidence.ReadAt) {
		if p.End.Before(r.Evidence.ReadAt) {
			cutoff = p.End
		}
	}
	return r.Evidence.Fetches != nil || lastPull(h.Path, r.Evidence.Head).After(cutoff)
}
