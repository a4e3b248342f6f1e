package intake

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/people"
)

// gradescopeIndex is the file in a Gradescope export that names each folder's students.
const gradescopeIndex = "submission_metadata.yml"

// Size limits for gradescopeIndex.
const (
	maxIndex     = 4 << 30  // bytes that are read
	maxIndexKept = 64 << 20 // bytes that are used
)

// A gradescopeEntry is one folder's entry in gradescopeIndex.
type gradescopeEntry struct {
	Submitters []struct {
		Name          string `yaml:":name"`
		SID           string `yaml:":sid"`
		Email         string `yaml:":email"`
		gradescopeDue `yaml:",inline"`
	} `yaml:":submitters"`
	CreatedAt     yaml.Node `yaml:":created_at"`
	gradescopeDue `yaml:",inline"`
}

// A gradescopeDue is a due date, which may be in two places.
type gradescopeDue struct {
	DueDate    yaml.Node `yaml:":due_date"`
	Assignment struct {
		DueDate yaml.Node `yaml:":due_date"`
	} `yaml:":assignment"`
}

func (d *gradescopeDue) time() time.Time {
	at, err := gradescopeTime(&d.DueDate)
	if err != nil {
		at, _ = gradescopeTime(&d.Assignment.DueDate) // zero if there is none
	}
	return at
}

// GradescopeMetadata is the name of the metadata file next to a submission in a Gradescope container.
const GradescopeMetadata = "submission_metadata.json"

// DateByGradescope sets h.At and h.Deadline from a [GradescopeMetadata] file. If the file contains several
// due dates, the latest counts, because a student may have an extension.
func (h *Source) DateByGradescope(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	type due struct {
		DueDate    string `json:"due_date"`
		Assignment struct {
			DueDate string `json:"due_date"`
		} `json:"assignment"`
	}
	var data struct {
		due
		CreatedAt string `json:"created_at"`
		Users     []due  `json:"users"`
	}
	if err := json.Unmarshal(text, &data); err != nil {
		return fmt.Errorf("%s is not in Gradescope's format: %w", file, err)
	}
	if h.At, err = parseGradescope(data.CreatedAt); err != nil {
		return fmt.Errorf("%s: created_at: %w", file, err)
	}
	for _, d := range append(data.Users, data.due) {
		for _, date := range compact(d.DueDate, d.Assignment.DueDate) {
			at, err := parseGradescope(date)
			if err != nil {
				return fmt.Errorf("%s: due_date: %w", file, err)
			}
			if at.After(h.Deadline) {
				h.Deadline = at
			}
		}
	}
	return nil
}

// gradescopeExport recognises a folder with a gradescopeIndex.
func gradescopeExport(l *listing) (*export, error) {
	if !slices.Contains(l.files, gradescopeIndex) {
		return nil, nil
	}
	e := &export{form: "an export of Gradescope"}
	if l.packed() && l.zipped == nil {
		return e, nil
	}
	if l.isInCloud(gradescopeIndex) {
		return nil, errInCloud(gradescopeIndex)
	}
	index, err := readGradescopeIndex(l.file(gradescopeIndex).open)
	if err != nil {
		return nil, fmt.Errorf("%s is not in Gradescope's format: %w", gradescopeIndex, err)
	}
	for _, dir := range l.dirs {
		if _, ok := index[dir]; !ok {
			e.addStray(l, dir, gradescopeIndex+" does not name its students")
		}
	}
	var dirs []string                // of the submissions in found
	nameless := make(map[string]int) // submissions with the same names and no identifiers
	for _, dir := range slices.Sorted(maps.Keys(index)) {
		h := Source{Path: l.where(dir), ignoreGit: true}
		if !slices.Contains(l.dirs, dir) { // the name comes from the export, so it must not become a path
			h.Path = l.where("missing")
			h.refused = fmt.Errorf("%s lists it, but its folder is missing; download or unpack the export again", gradescopeIndex)
		} else if l.packed() {
			h = l.member(Member{Name: dir + "/"})
		}
		entry := index[dir]
		if entry.describe(&h, dir) {
			nameless[h.ID]++
		}
		h.Gradescope = true
		h.At, _ = gradescopeTime(&entry.CreatedAt) // an unknown time holds the grade
		h.ExportedAt = h.At
		h.order = h.At.Unix()
		e.found = append(e.found, h)
		dirs = append(dirs, dir)
	}
	for i := range e.found {
		if h := &e.found[i]; nameless[h.ID] > 1 {
			h.ID += " " + dirs[i] // two students may have the same name
		}
	}
	for _, name := range l.files {
		if name != gradescopeIndex {
			e.addStray(l, name, "it is not part of any submission")
		}
	}
	return e, nil
}

// describe sets the students of a submission. It reports whether only their names are known.
func (e *gradescopeEntry) describe(h *Source, dir string) (nameless bool) {
	var names, ids []string
	nameless = len(e.Submitters) > 0
	h.Due = e.gradescopeDue.time()
	for _, s := range e.Submitters {
		p := people.Person{Name: cmp.Or(s.Name, s.Email, s.SID), Number: s.SID, Email: s.Email}
		names = append(names, p.Name)
		ids = append(ids, cmp.Or(s.SID, s.Email, s.Name))
		h.Keys = append(h.Keys, s.SID, s.Email, s.Name)
		h.People = append(h.People, p)
		nameless = nameless && s.SID == "" && s.Email == ""
		// For a group, the longest extension counts.
		if own := s.gradescopeDue.time(); own.After(h.Due) {
			h.Due = own
		}
	}
	h.Keys = compact(h.Keys...)
	h.Student = cmp.Or(strings.Join(names, " and "), dir)
	if len(names) > 1 {
		h.Group = names
	}
	if len(names) == 0 {
		h.People = []people.Person{{Name: dir}}
	}
	slices.Sort(ids)
	h.ID = cmp.Or(strings.Join(ids, " "), dir)
	return nameless
}

// readGradescopeIndex reads gradescopeIndex. The file repeats the autograder's output for each submission,
// including earlier attempts, so it can be gigabytes long for a large class. Only the few lines that are used
// are kept and parsed.
func readGradescopeIndex(open opener) (map[string]gradescopeEntry, error) {
	r, err := open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	text, err := gradescopeLines(r)
	if err != nil {
		return nil, err
	}
	var index map[string]gradescopeEntry
	if err = yaml.Unmarshal(text, &index); err == nil && len(index) > 0 {
		return index, nil
	}
	// The file may have been written in another layout.
	all, failed := readAll(open, maxIndexKept+1)
	if failed != nil {
		return nil, failed
	}
	if len(all) > maxIndexKept {
		return nil, errors.Join(err, fmt.Errorf("it is larger than %d MB", maxIndexKept>>20))
	}
	return index, yaml.Unmarshal(all, &index)
}

var (
	gradescopeKey  = regexp.MustCompile(`^ +"?:?[a-z_]+"?:`)
	gradescopeUsed = regexp.MustCompile(`^ +:(submitters|created_at|due_date|assignment):`)
)

// gradescopeLines returns the lines that are used. A submission begins with a line that is not
// indented. Each of its values begins with a key at the indentation of the first one; the other
// lines of a value are indented further or begin with a dash.
func gradescopeLines(from io.Reader) ([]byte, error) {
	lines := bufio.NewReaderSize(io.LimitReader(from, maxIndex), 64<<10)
	var kept bytes.Buffer
	indent := 0
	use := false
	for begins := true; ; {
		line, err := lines.ReadSlice('\n')
		if begins && len(bytes.TrimSpace(line)) > 0 {
			deep := len(line) - len(bytes.TrimLeft(line, " "))
			mark := bytes.TrimPrefix(line, []byte("\ufeff"))
			if deep == 0 {
				indent = 0
				// Lines that begin with --- or ... separate documents.
				use = !bytes.HasPrefix(mark, []byte("---")) && !bytes.HasPrefix(mark, []byte("..."))
			} else if gradescopeKey.Match(line) && (indent == 0 || deep == indent) {
				indent = deep
				use = gradescopeUsed.Match(line)
			}
		}
		if use {
			kept.Write(line)
		}
		if kept.Len() > maxIndexKept {
			return nil, fmt.Errorf("it has more than %d MB of names and times", maxIndexKept>>20)
		}
		if err == io.EOF {
			return kept.Bytes(), nil
		}
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return nil, err
		}
		begins = err == nil
	}
}

// gradescopeTime reads a time as Ruby writes it: a string, or a record with a field utc.
func gradescopeTime(n *yaml.Node) (time.Time, error) {
	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == "utc" {
			n = n.Content[i+1]
		}
	}
	return parseGradescope(n.Value)
}

func parseGradescope(s string) (time.Time, error) {
	layouts := []string{
		"2006-01-02 15:04:05.999999999 Z07:00",
		time.RFC3339Nano,
		"2006-01-02 15:04:05 -0700",
		"2006-01-02 15:04:05 UTC",
	}
	for _, layout := range layouts {
		if at, err := time.Parse(layout, s); err == nil {
			return calendar.Clamp(at), nil
		}
	}
	return time.Time{}, fmt.Errorf("%q is not a valid time", s)
}
