package intake

import (
	"io"
	"os"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"
)

// GitHub Classroom calls a student's repository ASSIGNMENT-USER, and Classroom 50 calls it
// CLASSROOM-ASSIGNMENT-USER. All of these names can have hyphens.

// keysOfClones adds the owner's name to each clone with such a name, so that a roster can use it.
func keysOfClones(all []Source, labs []string) {
	var clones []*Source
	for i := range all {
		if gitDir(all[i].Path) != "" || all[i].refused == errNoClone {
			clones = append(clones, &all[i])
		}
	}
	if len(clones) == 0 {
		return
	}
	assignments := []string{assignmentOf(clones, labs)}
	if assignments[0] == "" && len(clones) > 1 {
		// The name of the assignment ends at a hyphen, but the users' names may also begin alike.
		common := commonStart(clones)
		for i, c := range common {
			if c == '-' {
				assignments = append(assignments, common[:i+1])
			}
		}
	}
	for _, h := range clones {
		for _, assignment := range assignments {
			if owner := strings.TrimPrefix(h.Student, assignment); assignment != "" && owner != "" {
				h.Keys = append(h.Keys, owner)
			}
		}
	}
}

// assignmentOf returns the beginning of the clones' names that names the assignment, or "" if it is
// unknown. GitHub Classroom clones into the folder ASSIGNMENT-submissions. Otherwise the assignment of
// a single clone may be named after the lab.
func assignmentOf(clones []*Source, labs []string) string {
	named := make(map[string]int) // a student could change the file, so the most frequent name counts
	most := ""
	for _, h := range clones {
		if name := classroom50Of(h.Path); name != "" {
			if named[name]++; named[name] > named[most] {
				most = name
			}
		}
	}
	known := []string{most}
	if around, err := filepath.Abs(filepath.Dir(clones[0].Path)); err == nil {
		if of, is := strings.CutSuffix(filepath.Base(around), "-submissions"); is {
			known = append(known, of+"-")
		}
	}
	if len(clones) == 1 && len(labs) > 0 {
		known = append(known, labs[0]+"-")
	}
	common := commonStart(clones)
	for _, name := range known {
		if name != "" && strings.HasPrefix(common, name) {
			return name
		}
	}
	return ""
}

// commonStart returns the beginning that the names of all clones have in common.
func commonStart(clones []*Source) string {
	start := clones[0].Student
	for _, h := range clones {
		for !strings.HasPrefix(h.Student, start) {
			start = start[:len(start)-1]
		}
	}
	return start
}

// classroom50Of returns the beginning of the names of all repositories of an assignment in Classroom 50,
// which writes a file into each of them. It returns "" for other repositories.
func classroom50Of(dir string) string {
	const most = 64 << 10 // bytes
	name := filepath.Join(dir, ".classroom50.yaml")
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	text, err := readAll(func() (io.ReadCloser, error) { return os.Open(name) }, most)
	if err != nil {
		return ""
	}
	var of struct{ Classroom, Assignment string }
	if yaml.Unmarshal(text, &of) != nil || of.Classroom == "" || of.Assignment == "" {
		return ""
	}
	return strings.ToLower(of.Classroom + "-" + of.Assignment + "-")
}
