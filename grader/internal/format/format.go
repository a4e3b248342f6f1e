// Package format formats numbers, times, names and commands for messages, and shows the progress of a grading.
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
func Plural[N int | float64](n N, word string) string {
	if n == 1 {
		return word
	}
	return word + "s"
}

// Counted returns a number with a noun, such as "2 tests".
func Counted[N int | float64](n N, noun string) string {
	return fmt.Sprintf("%v %s", n, Plural(n, noun))
}

// Agreeing returns the wording that agrees with a count.
func Agreeing(n int, singular, plural string) string { return english.PluralWord(n, singular, plural) }

// Sentence capitalises a remark and ends it with a full stop.
func Sentence(remark string) string {
	letters := []rune(strings.TrimRight(remark, ".") + ".")
	letters[0] = unicode.ToUpper(letters[0])
	return string(letters)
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
		parts = append(parts, Counted(days, "day"))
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
