package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"distlabs/labrpc/tool/attempt"
)

// bonusRow matches a bonus part in the table of parts of a handout.
var bonusRow = regexp.MustCompile(`(?m)^\| *([0-9]+[A-Z]) [^|\n]*\(bonus\)`)

// bonusParts returns the bonus parts of the lab. Instructors can change them, and the handout shows their
// decision. Without a handout, all parts are required.
func (l lab) bonusParts() (parts []string, err error) {
	handout, err := os.ReadFile(filepath.Join(l.root, "handouts", l.name+".md"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, row := range bonusRow.FindAllSubmatch(handout, -1) {
		parts = append(parts, string(row[1]))
	}
	return parts, nil
}

// printLeftOut names the bonus parts that are left out, if there are any.
func (s session) printLeftOut(leftOut map[attempt.State][]string) {
	if parts := strings.Join(leftOut[attempt.Untouched], ","); parts != "" {
		s.printf("skipped: bonus parts you haven't started (use -part %s to test them)\n", parts)
	}
	if parts := strings.Join(leftOut[attempt.Unknown], ","); parts != "" {
		s.printf("skipped: bonus parts that you might not have started (use -part %s to test them)\n", parts)
	}
}
