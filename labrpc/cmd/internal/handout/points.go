package handout

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
)

// bonusRow matches a bonus part in the table of parts of a handout.
var bonusRow = regexp.MustCompile(`(?m)^\| *([0-9]+[A-Z]) [^|\n]*\(bonus\)`)

// BonusParts returns the bonus parts of the lab. Instructors can change them, and the handout shows their
// decision. Without a handout, all parts are required.
func BonusParts(l lab.Lab) (parts []string, err error) {
	handout, err := os.ReadFile(filepath.Join(l.Root, "handouts", l.Name+".md"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, row := range bonusRow.FindAllSubmatch(handout, -1) {
		parts = append(parts, string(row[1]))
	}
	return parts, nil
}

// RaceCosts returns a sentence with the points that data races cost, according to the handout of the
// lab, or else to the page that applies to all labs. It returns "" if neither states the cost.
func RaceCosts(l lab.Lab) string {
	for _, page := range []string{l.Name, "testing"} {
		text, err := os.ReadFile(filepath.Join(l.Root, "handouts", page+".md"))
		if strings.Contains(string(text), course.FreeRacesMark) {
			return "The penalty for data races is 0% in this course, but they can still cause wrong results."
		}
		if percent := course.RaceCost(text); err == nil && percent > 0 {
			return fmt.Sprintf("If a part has any data races, you lose up to %d%% of its points.", percent)
		}
	}
	return ""
}
