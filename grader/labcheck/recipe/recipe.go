// Package recipe derives programs from other programs by text replacement. Mutants, variants and the
// submissions of a sample class are all stored as recipes.
//
//	mutants, err := recipe.Mutants(course, lab)
//	reference, err := course.Reference(lab)
//	files, err := mutants[0].Apply(reference)
//
// A recipe that no longer matches the program is an error, never a silent no-op.
package recipe

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/txtar"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// A Recipe describes changes to a set of files: texts to replace, and whole files to add. It is
// stored as a txtar archive. For example:
//
//	A title: what is wrong, and the consequence.
//
//	caught-by: TestVoteSurvivesCrash4C
//	breaks: PersistBeforeReply
//	shows: term 3
//	-- raft.go: old --
//	the old text, which must occur exactly once
//	-- raft.go: new --
//	the new text
//	-- helper.go --
//	a whole file
//
// The name of a file of another lab begins with that lab's folder: lab4-raft/raft.go.
type Recipe struct {
	Name  string            // the name of its file without the extension
	Title string            // the text at the beginning
	Head  map[string]string // the lines "key: value" after the title; a repeated key has one line for each value
	Base  *Recipe           // the variant that is applied first, or nil
	Edits []Edit
	Files map[string][]byte // whole files, which are added after the edits
}

// An Edit replaces one text in a file.
type Edit struct {
	File     string
	Old, New []byte
}

var headLine = regexp.MustCompile(`^([a-z][a-z-]*): *(.*)$`)

// Read reads the recipe at path. It returns an error if the recipe uses a key that is not in known.
func Read(path string, known ...string) (*Recipe, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	base := filepath.Base(path)
	r := &Recipe{
		Name:  strings.TrimSuffix(base, filepath.Ext(base)),
		Head:  make(map[string]string),
		Files: make(map[string][]byte),
	}
	archive := txtar.Parse(text)
	var prose []string
	for line := range strings.Lines(string(archive.Comment)) {
		line = strings.TrimSpace(line)
		m := headLine.FindStringSubmatch(line)
		switch {
		case m == nil && len(r.Head) == 0:
			prose = append(prose, line)
		case m == nil && line != "":
			return nil, fmt.Errorf("%s: %q is not in the form key: value", base, line)
		case m != nil && !slices.Contains(known, m[1]):
			return nil, fmt.Errorf("%s: unknown key %q; choose from: %s", base, m[1], strings.Join(known, ", "))
		case m != nil:
			r.Head[m[1]] = strings.TrimPrefix(r.Head[m[1]]+"\n"+m[2], "\n")
		}
	}
	r.Title = strings.TrimSpace(strings.Join(prose, "\n"))
	if r.Title == "" {
		return nil, fmt.Errorf("%s: the title is missing", base)
	}
	for i := 0; i < len(archive.Files); i++ {
		f := archive.Files[i]
		file, isOld := strings.CutSuffix(f.Name, ": old")
		if !isOld {
			if strings.HasSuffix(f.Name, ": new") {
				return nil, fmt.Errorf("%s: there is no old text before %q", base, f.Name)
			}
			r.Files[f.Name] = f.Data
			continue
		}
		if i+1 == len(archive.Files) || archive.Files[i+1].Name != file+": new" {
			return nil, fmt.Errorf("%s: there is no new text after the old text of %s", base, file)
		}
		r.Edits = append(r.Edits, Edit{File: file, Old: f.Data, New: archive.Files[i+1].Data})
		i++
	}
	return r, nil
}

// ReadOnVariant is like [Read] for a mutant or a variant, which may edit another variant of its lab instead of the
// reference. It names that variant in a line "base: NAME".
func ReadOnVariant(path string, known ...string) (*Recipe, error) {
	r, err := Read(path, append(known, "base")...)
	if err != nil || r.Head["base"] == "" {
		return r, err
	}
	base := filepath.Join(filepath.Dir(path), "..", "variants", r.Head["base"]+".variant")
	r.Base, err = Read(base, "choice", "not-with", "parts")
	if err != nil {
		return nil, fmt.Errorf("%s: base: %w", r.Name, err)
	}
	return r, nil
}

// Apply returns a copy of base with the recipe's changes. If an old text does not occur exactly
// once, the recipe is stale, and Apply returns an error.
func (r *Recipe) Apply(base map[string][]byte) (map[string][]byte, error) {
	base, err := r.ApplyBase(base)
	if err != nil {
		return nil, err
	}
	files := maps.Clone(base)
	for _, e := range r.Edits {
		if files[e.File] == nil {
			return nil, fmt.Errorf("%s is stale: there is no file %s", r.Name, e.File)
		}
		if n := bytes.Count(files[e.File], e.Old); n != 1 {
			return nil, fmt.Errorf("%s is stale: its old text occurs %d times in %s instead of once:\n%s",
				r.Name, n, e.File, e.Old)
		}
		files[e.File] = bytes.Replace(files[e.File], e.Old, e.New, 1)
	}
	maps.Copy(files, r.Files)
	return files, nil
}

// ApplyBase returns the program that the recipe's own changes start from.
func (r *Recipe) ApplyBase(reference map[string][]byte) (map[string][]byte, error) {
	if r.Base == nil {
		return reference, nil
	}
	if r.Base.Head["parts"] != "" { // a whole program
		reference = OfEarlierLabs(reference)
	}
	return r.Base.Apply(reference)
}

// OfEarlierLabs returns the files of a solution that belong to the labs that its lab builds on.
func OfEarlierLabs(solution map[string][]byte) map[string][]byte {
	files := maps.Clone(solution)
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return !strings.Contains(name, "/") })
	return files
}

// ByBase groups recipes by the program that they edit, because only the edits of one program can share a binary.
func ByBase(recipes []*Recipe) (groups [][]*Recipe) {
	byName := make(map[string][]*Recipe)
	for _, r := range recipes {
		byName[r.Head["base"]] = append(byName[r.Head["base"]], r)
	}
	for _, base := range slices.Sorted(maps.Keys(byName)) {
		groups = append(groups, byName[base])
	}
	return groups
}

// List returns the values of a key, which are separated by commas or are on several lines.
func (r *Recipe) List(key string) []string {
	return strings.FieldsFunc(r.Head[key], func(c rune) bool { return c == ',' || c == ' ' || c == '\n' })
}

// A Mutant is a recipe that adds one bug to the reference. The hidden tests must detect the bug.
// If the students' tests can't, the recipe gives the reason in a line "hidden-only: REASON".
type Mutant struct {
	*Recipe
	CaughtBy []string // the tests that must fail
	Breaks   string   // the rule that each of these tests must report
	Shows    []string // facts that the message of each of these tests must contain
}

// Mutants returns the mutants of a lab, sorted by name. There may be none.
func Mutants(c *runner.Course, lab *marks.Lab) ([]Mutant, error) {
	paths, err := MutantFiles(lab).Find(c)
	if err != nil {
		return nil, err
	}
	var all []Mutant
	for _, path := range paths {
		m, err := ReadMutant(path, lab)
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	return all, nil
}

// ReadMutant reads one mutant, and checks that the tests in its line "caught-by:" belong to the lab.
func ReadMutant(path string, lab *marks.Lab) (Mutant, error) {
	r, err := ReadOnVariant(path, "caught-by", "breaks", "shows", "hidden-only")
	if err != nil {
		return Mutant{}, err
	}
	m := Mutant{
		Recipe:   r,
		Breaks:   r.Head["breaks"],
		CaughtBy: r.List("caught-by"),
		Shows:    strings.FieldsFunc(r.Head["shows"], func(c rune) bool { return c == '\n' }),
	}
	if len(m.CaughtBy) == 0 || m.Breaks == "" {
		return m, fmt.Errorf("%s: a mutant needs the lines \"caught-by: TEST\" and \"breaks: RULE\"", r.Name)
	}
	for _, name := range m.CaughtBy {
		if _, err := lab.Test(name); err != nil {
			return m, fmt.Errorf("%s: caught-by: %w", r.Name, err)
		}
	}
	return m, nil
}
