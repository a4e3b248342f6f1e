package class

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// reflogEntry matches the end of a line in a reflog. Its groups are the time and the command, which may be missing.
var reflogEntry = regexp.MustCompile(`> (\d+) [+-]\d{4}\t?(\w*)`)

// lastPull returns when the staff last ran git pull in a clone that grader fetch manages, or zero if nothing shows that
// they did. head is the checked-out commit.
func lastPull(clone, head string) (pulledAt time.Time) {
	reflog, reflogAt := textAndTime(filepath.Join(clone, ".git", "logs", "HEAD"))
	var entryAt time.Time
	for line := range strings.Lines(reflog) {
		if entry := reflogEntry.FindStringSubmatch(line); entry != nil {
			seconds, _ := strconv.ParseInt(entry[1], 10, 64)
			entryAt = time.Unix(seconds, 0)
			if entry[2] == "pull" {
				pulledAt = entryAt
			}
		}
	}

	// If a pull finds nothing new, only FETCH_HEAD's modification time shows it. Copying a clone can change that time too,
	// but then the reflog is also newer than its last entry.
	found, foundAt := textAndTime(filepath.Join(clone, ".git", "FETCH_HEAD"))
	_, recordedAt := textAndTime(fetchesFile(clone))
	hasOriginalTimes := reflog != "" && reflogAt.Sub(entryAt) < time.Minute
	if hasOriginalTimes && foundAt.After(recordedAt) && strings.HasPrefix(found, head+"\t") {
		return foundAt
	}
	return pulledAt
}

// textAndTime returns a file's contents and modification time. Both are zero if the file can't be read.
func textAndTime(name string) (string, time.Time) {
	info, statErr := os.Stat(name)
	text, err := os.ReadFile(name)
	if statErr != nil || err != nil {
		return "", time.Time{}
	}
	return string(text), info.ModTime()
}
