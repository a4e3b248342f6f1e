package intake

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"
)

// A selection finds the graded files in other commits, where a lab's folder may have been somewhere else.
type selection struct {
	folders  map[string]string // each lab's folder in the graded commit; "" if it has none
	isGraded map[string]bool   // by path, for the compilable files in those folders
	isPacked bool              // the graded files are in an archive
}

// newSelection returns the selection for the graded commit's files. paths is [Submission.Paths], and labs begins with the
// graded lab.
func newSelection(labs []string, paths map[string]string, files snapshot) selection {
	s := selection{folders: make(map[string]string), isGraded: make(map[string]bool)}
	for _, lab := range labs {
		s.folders[lab] = ""
	}
	for name, at := range paths {
		lab := path.Dir(name)
		if lab == "." && len(labs) > 0 {
			lab = labs[0]
		}
		s.folders[lab] = path.Dir(at)
		s.isGraded[at] = true
		s.isPacked = s.isPacked || files[at] == blob{}
	}
	dirs := slices.Collect(maps.Values(s.folders))
	for at, b := range files {
		if !s.isGraded[at] && !b.isExcluded && slices.Contains(dirs, path.Dir(at)) {
			s.isGraded[at] = false // the course provides it, or another version of it counts
		}
	}
	return s
}

// in returns [commits.Node.Work] and [commits.Node.Stubs] for a commit's files.
func (s selection) in(files snapshot) (work map[string]string, stubs []string) {
	work = make(map[string]string)
	for lab, present := range s.folders {
		dir := s.folderOf(lab, files)
		for at, b := range files {
			if path.Dir(at) != dir || b.isExcluded {
				continue
			}
			base := path.Base(at)
			isGraded, isKnown := s.isGraded[path.Join(present, base)]
			if !isKnown { // it can be a copy such as "raft (1).go"
				isGraded = !s.isGraded[path.Join(present, original(base))]
			}
			if isGraded && b.isStub {
				stubs = append(stubs, path.Join(lab, base))
			} else if isGraded {
				work[path.Join(lab, base)] = b.id
			}
		}
	}
	slices.Sort(stubs)
	return work, stubs
}

// folderOf returns the graded folder if a commit has it. Otherwise it returns the uppermost folder with the lab's name, or
// the top level.
func (s selection) folderOf(lab string, files snapshot) string {
	var named []string
	for at := range files {
		switch dir := path.Dir(at); {
		case dir == s.folders[lab]:
			return dir
		case path.Base(dir) == lab && !isSolution(dir, lab):
			named = append(named, dir)
		}
	}
	if named == nil {
		return "."
	}
	return slices.MinFunc(named, uppermostFirst)
}

func uppermostFirst(a, b string) int {
	return cmp.Or(strings.Count(a, "/")-strings.Count(b, "/"), strings.Compare(a, b))
}
