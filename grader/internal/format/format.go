// Package say formats numbers, times, names and commands for messages, and shows the progress of a grading.
package format

import (
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"github.com/dustin/go-humanize/english"
	"golang.org/x/text/unicode/norm"
)

// Slug returns a name that can be used for a folder and in a URL. It shortens a long name and adds a
// hash of it.
func Slug(name string) string {
	safe := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || r >= '0' && r <= '9' || strings.ContainsRune("-_.", r) {
			return r
		}
		return '_'
	}, norm.NFC.String(name))
	safe = strings.TrimLeft(safe, ".")
	if safe == "" {
		return "student"
	}
	if strings.EqualFold(safe, "members.json") { // a report keeps this file beside the students' folders
		return safe + "_"
	}
	if most := 80; len(safe) > most {
		sum := fnv.New32a()
		sum.Write([]byte(name))
		tail := fmt.Sprintf("-%08x", sum.Sum32())
		return strings.ToValidUTF8(safe[:most-len(tail)], "") + tail
	}
	return safe
}

// Plural returns word for n = 1, and otherwise word with an "s".
func Plural(n int, word string) string {
	if n == 1 {
		return word
	}
	return word + "s"
}

// Round formats a duration, rounded to 10 ms if it is below ten seconds, and to whole seconds otherwise.
func Round(d time.Duration) string {
	if d >= 10*time.Second {
		return d.Round(time.Second).String()
	}
	return d.Round(10 * time.Millisecond).String()
}

// Length formats a duration in its two largest units: days and hours, or hours and minutes.
func Length(d time.Duration) string {
	d = d.Round(time.Second)
	days := int(d / (24 * time.Hour))
	rest := d % (24 * time.Hour)
	hours, minutes := int(rest/time.Hour), int(rest%time.Hour/time.Minute)
	var parts []string
	if days > 0 {
		parts = append(parts, fmt.Sprintf("%d %s", days, Plural(days, "day")))
	}
	if hours > 0 {
		parts = append(parts, fmt.Sprintf("%d h", hours))
	}
	if minutes > 0 && days == 0 {
		parts = append(parts, fmt.Sprintf("%d min", minutes))
	}
	if len(parts) == 0 {
		return fmt.Sprintf("%d s", d/time.Second)
	}
	return strings.Join(parts, " ")
}

// Time formats a time with its zone.
func Time(at time.Time) string { return at.Format("2006-01-02 15:04 MST") }

// Grader returns the command that starts the grader: "grader" if it was installed with the course,
// and otherwise the one that works in the course's folder.
func Grader() string {
	if program, err := os.Executable(); err == nil && installed(program) {
		return "grader"
	}
	return "go run ./grader"
}

// installed reports whether a program is in PREFIX/bin and a course in PREFIX/share.
func installed(program string) bool {
	_, err := os.Stat(filepath.Join(filepath.Dir(program), "..", "share", "distlabs"))
	return err == nil
}

// FirstFew returns at most the given number of items. If it leaves some out, it adds an item that counts them in the
// format rest, such as "and %d more lines".
func FirstFew(items []string, most int, rest string) []string {
	if len(items) <= most {
		return items
	}
	return append(items[:most:most], fmt.Sprintf(rest, len(items)-most))
}

// List joins the first few items with commas, as in "a, b, c" or "a, b, c and 4 more".
func List(items []string, most int) string {
	if len(items) <= most {
		return strings.Join(items, ", ")
	}
	return english.WordSeries(FirstFew(items, most, "%d more"), "and")
}
