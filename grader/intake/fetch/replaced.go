package fetch

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
)

// A list that has vanished, or that has no usable lines, may be the only sign that a student has a repository. Its
// summary therefore stays until other lists have taken over its lines.

// withoutReplaced returns the summaries that still matter besides the current list's. It warns about those that may be
// obsolete.
func (c Class) withoutReplaced(all []summary, current *List) (kept []summary, warnings []string) {
	records := recordsIn(c.Folder)
	inUse := []*List{current}
	var doubtful []summary
	for _, s := range all {
		file := s.file(c.Folder)
		if disk.Same(file, current.file) {
			continue
		}
		l := readIfPossible(file, records)
		if isGone(file) || l != nil && l.Repositories == nil && s.Names == nil && s.Refused != nil {
			doubtful = append(doubtful, s)
			continue
		}
		kept = append(kept, s)
		if l != nil {
			inUse = append(inUse, l)
		}
	}
	for _, s := range doubtful {
		file := s.file(c.Folder)
		now, _ := summarise(file, c.Folder, records)
		if s.isReplacedBy(inUse, c.Folder) && now.isReplacedBy(inUse, c.Folder) {
			continue
		}
		problem := "has no usable lines"
		if isGone(file) {
			problem = "was moved or deleted"
		}
		kept = append(kept, s)
		warnings = append(warnings, fmt.Sprintf("the list %s %s. It may name repositories that no other list has, so "+
			"some grades may be held. If you still need it, fetch its current version. To retire it, delete %s and "+
			"fetch each of your other lists again", file, problem, summariesFile(c.Folder)))
	}
	return kept, warnings
}

func isGone(file string) bool {
	_, err := os.Stat(file)
	return disk.Missing(err)
}

// isReplacedBy reports whether some lists contain all of a summary's unfetched lines. A fetched clone needs no list,
// because its record shows when the fetches stopped.
func (s summary) isReplacedBy(lists []*List, folder string) bool {
	var names, urls []string
	var refused [][]string
	for _, l := range lists {
		refused = append(refused, l.refusedDigests()...)
		for _, r := range l.Repositories {
			names = append(names, r.Name)
			urls = append(urls, digest(Location(r.URL)))
		}
	}
	for _, name := range s.Names {
		clone := filepath.Join(folder, name)
		isFetched := hasRecord(clone) && disk.Exists(clone)
		if !isFetched && !slices.Contains(names, name) {
			return false
		}
	}
	for _, digests := range s.RefusedDigests {
		isAccepted := slices.ContainsFunc(digests, func(d string) bool { return slices.Contains(urls, d) })
		isStillRefused := slices.ContainsFunc(refused, func(other []string) bool { return slices.Equal(other, digests) })
		if !isAccepted && !isStillRefused {
			return false
		}
	}
	return true
}

// refusedDigests identifies each refused line by the cells that may be URLs, or by its text if there are none. The line
// itself can't be stored, because it could contain a password.
func (l *List) refusedDigests() (all [][]string) {
	for _, one := range l.lines {
		if !one.isRefused {
			continue
		}
		var digests []string
		for _, word := range strings.FieldsFunc(anyLogin.ReplaceAllString(withoutComment(one.text), "://"), isPunctuation) {
			if addressStart.MatchString(word) {
				digests = append(digests, digest(Location(word)))
			}
		}
		if digests == nil {
			digests = []string{digest(strings.TrimSpace(one.text))}
		}
		all = append(all, digests)
	}
	return all
}

func digest(text string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text))) }
