package fetch

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/internal/charset"
	"distlabs/grader/say"
)

// A Repository is a line of the list.
type Repository struct {
	Name string // of the clone's folder
	URL  string
}

// ReadList reads a list of repositories. It returns the usable lines even if others are wrong, so that one typo doesn't
// leave the whole class without a record.
func ReadList(file string) (all []Repository, mistakes []error, err error) {
	lines, err := readLines(file)
	if err != nil {
		return nil, nil, err
	}
	for i, line := range lines {
		r, ok := parseLine(line)
		if !ok {
			continue
		}
		if problem := r.problemAfter(all); problem != "" {
			mistakes = append(mistakes, fmt.Errorf("%s, line %d: %s", file, i+1, problem))
		} else {
			all = append(all, r)
		}
	}
	return all, mistakes, nil
}

func readLines(file string) ([]string, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if text, err = charset.Of(text).NewDecoder().Bytes(text); err != nil {
		return nil, fmt.Errorf("read %s: %w", file, err)
	}
	return slices.Collect(strings.Lines(string(text))), nil
}

// parseLine returns false for an empty line or a comment.
func parseLine(line string) (Repository, bool) {
	words := strings.Fields(line)
	if len(words) == 0 || strings.HasPrefix(words[0], "#") {
		return Repository{}, false
	}
	url := strings.TrimPrefix(strings.TrimSpace(line), words[0]) // a path may contain spaces
	return Repository{Name: words[0], URL: strings.TrimSpace(url)}, true
}

// problemAfter says why a line can't follow the earlier lines, or returns "".
func (r Repository) problemAfter(earlier []Repository) string {
	name := say.Plain(r.Name)
	isSameFolder := func(other Repository) bool { return strings.EqualFold(other.Name, r.Name) } // as on macOS
	switch {
	case r.URL == "":
		return "each line needs a folder name and a URL, separated by a space"
	case strings.ContainsAny(r.Name, `/\`), strings.HasPrefix(r.Name, "."), strings.HasPrefix(r.Name, "__"):
		return fmt.Sprintf(`the folder name %s must not contain a slash or begin with "." or "__"`, name)
	case slices.ContainsFunc(earlier, isSameFolder):
		return fmt.Sprintf("an earlier line already uses the folder name %s", name)
	}
	return ""
}

// removeFromList deletes a repository's line from a list, if both still exist.
func removeFromList(file, name string) error {
	lines, err := readLines(file)
	if disk.Missing(err) {
		return nil
	} else if err != nil {
		return err
	}
	others := slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		r, _ := parseLine(line)
		return r.Name == name
	})
	if len(others) == len(lines) {
		return nil
	}
	return disk.Replace(file, []byte(strings.Join(others, "")))
}
