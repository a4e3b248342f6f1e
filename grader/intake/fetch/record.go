package fetch

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
)

// The record of the clone FOLDER/NAME is the file FOLDER/.fetched/NAME/fetches.json. The folder around that file is also
// the clone's lock.
const (
	recordsFolder = ".fetched"
	recordFile    = "fetches.json"

	// Damaged things are moved into the same folder. Their names get a number if there are several.
	damagedClone  = "damaged-clone"
	damagedRecord = "damaged-fetches.json"
)

// schema is the version of the file.
const schema = 1

// A Record lists what the successful fetches of one repository have found.
type Record struct {
	Schema  int            `json:"schema"`
	List    string         `json:"list"` // the absolute path of the list that names the repository
	Fetches []commits.Span `json:"fetches"`
}

// RecordFolder returns the folder for a clone's record.
func RecordFolder(clone string) string {
	clone = locate.Absolute(clone) // "." doesn't show the clone's name
	return filepath.Join(filepath.Dir(clone), recordsFolder, filepath.Base(clone))
}

// Open returns a clone's record, which is empty if there is none. No fetch changes the clone or the record until the
// caller calls unlock, which it must do even after an error.
func Open(ctx context.Context, clone string) (r Record, unlock func(), err error) {
	if target, err := filepath.EvalSymlinks(clone); err == nil && !disk.Exists(RecordFolder(clone)) {
		clone = target // the record is next to the clone itself, not next to a link to it
	}
	// Git never checks out a folder named .git. Requiring one rules out a repository and a record that a student has
	// committed to another repository.
	if !disk.Exists(RecordFolder(clone)) || !disk.Exists(filepath.Join(clone, ".git")) {
		return Record{}, func() {}, nil
	}
	folder := RecordFolder(clone)
	held, err := lock.Folder(ctx, folder, lock.Read, nil)
	if err != nil {
		return Record{}, func() {}, err
	}
	if r, err = readRecord(filepath.Join(folder, recordFile)); err == nil {
		err = r.addRestored(folder)
	}
	if err != nil {
		return Record{}, held.Release, err
	}
	return r, held.Release, nil
}

// readOrRestart returns the record in a folder. It moves a damaged record aside, so that new pushes are still recorded.
func readOrRestart(folder string) (Record, error) {
	file := filepath.Join(folder, recordFile)
	r, err := readRecord(file)
	text, readErr := os.ReadFile(file)
	if isDamaged := errors.Is(err, errNoFetches) || readErr == nil && !json.Valid(text); !isDamaged {
		return r, err
	}
	if err := disk.Rename(file, disk.Unused(filepath.Join(folder, damagedRecord))); err != nil {
		return Record{}, err
	}
	return Record{}, disk.Sync(folder)
}

// addRestored adds the fetches from records that were moved aside. It fails until the staff have restored or deleted
// those files, because the lost fetches could change a grade.
func (r *Record) addRestored(folder string) error {
	for _, file := range slices.Backward(withPrefix(folder, damagedRecord)) {
		old, err := readRecord(file)
		if err != nil {
			return fmt.Errorf("the record of earlier fetches is damaged. If you have a backup of %s, copy it over %s. "+
				"Otherwise, delete the damaged file, and commit dates will decide whether the earlier work was late",
				recordFile, file)
		}
		isKnown := func(s commits.Span) bool { return len(r.Fetches) > 0 && !s.First.Before(r.Fetches[0].First) }
		r.Fetches = append(slices.DeleteFunc(old.Fetches, isKnown), r.Fetches...)
	}
	return nil
}

// errNoFetches is a sign of damage, because only a successful fetch writes a record.
var errNoFetches = errors.New("it doesn't list any fetches")

// readRecord returns an empty record if the file doesn't exist.
func readRecord(file string) (r Record, err error) {
	switch err := disk.ReadJSON(file, &r); {
	case err != nil && !disk.Missing(err):
		return Record{}, err
	case r.Schema > schema:
		return Record{}, fmt.Errorf("read %s: a newer version of the grader wrote it", file)
	case err == nil && r.Fetches == nil:
		return Record{}, fmt.Errorf("read %s: %w", file, errNoFetches)
	}
	for i, s := range r.Fetches {
		r.Fetches[i].URL = withoutPassword(s.URL) // an older grader may have stored one
	}
	return r, nil
}

// Add records a fetch. It extends the last span if nothing has changed and no fetch was missed.
func (r *Record) Add(at time.Time, address, branch, commit string) error {
	next := commits.Span{
		Commit: commit,
		First:  at,
		Last:   at,
		URL:    withoutPassword(address),
		Branch: branch,
	}
	if n := len(r.Fetches); n > 0 {
		last := &r.Fetches[n-1]
		if at.Before(last.Last) {
			return fmt.Errorf("the last fetch was on %s, which is in the future; check this machine's clock", format.Time(last.Last))
		}
		isSame := last.Commit == next.Commit && last.URL == next.URL && last.Branch == next.Branch
		if isSame && at.Sub(last.Last) <= commits.MaxGap {
			last.Last = at
			return nil
		}
	}
	r.Fetches = append(r.Fetches, next)
	return nil
}

// Write replaces a clone's record.
func (r Record) Write(clone string) error {
	r.Schema = schema
	return disk.WriteJSON(filepath.Join(RecordFolder(clone), recordFile), r)
}

// last returns the newest span, which is zero if there is none.
func (r Record) last() commits.Span {
	if len(r.Fetches) == 0 {
		return commits.Span{}
	}
	return r.Fetches[len(r.Fetches)-1]
}

// lastIndexOf returns the index of a URL's newest span, or -1.
func (r Record) lastIndexOf(address string) int {
	address = withoutSuffix(withoutPassword(address))
	for i, s := range slices.Backward(r.Fetches) {
		if withoutSuffix(s.URL) == address {
			return i
		}
	}
	return -1
}

// recordsIn returns the readable records in a folder of clones, by the clone's name.
func recordsIn(folder string) map[string]Record {
	records := make(map[string]Record)
	for _, clone := range Clones(folder) {
		if r, err := readRecord(filepath.Join(RecordFolder(clone), recordFile)); err == nil && r.Fetches != nil {
			records[filepath.Base(clone)] = r
		}
	}
	return records
}

// hasRecord reports whether a fetch has ever succeeded for a clone, even if the record is now unreadable.
func hasRecord(clone string) bool {
	_, err := os.Stat(filepath.Join(RecordFolder(clone), recordFile))
	return !disk.Missing(err) || withPrefix(RecordFolder(clone), damagedRecord) != nil
}

// Clones returns the paths of the clones in a folder, including those that a fetch failed to create.
func Clones(folder string) (paths []string) {
	entries, _ := os.ReadDir(filepath.Join(folder, recordsFolder)) // most folders have no records
	for _, e := range entries {
		if e.IsDir() {
			paths = append(paths, filepath.Join(folder, e.Name()))
		}
	}
	return paths
}

// WasFetched reports whether a fetch has stored commits in a clone, even if the clone has lost its record. It
// can't read a reftable; see [commits.History.HasKeptRefs].
func WasFetched(clone string) bool {
	packed, _ := os.ReadFile(filepath.Join(clone, ".git", "packed-refs"))
	return disk.Exists(filepath.Join(clone, ".git", commits.KeptRefs)) || bytes.Contains(packed, []byte(" "+commits.KeptRefs+"/"))
}
