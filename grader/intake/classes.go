package intake

import (
	"fmt"
	"path/filepath"
)

// DiscoverClasses is like [Discover], but treats each folder of submissions and each export as a separate
// class, such as last year's. A student who repeats the course has a submission in each class, and the
// class's name is added to the student's name.
func DiscoverClasses(paths []string, labs []string) (found []Source, leftOut []string, err error) {
	groups := [][]string{nil} // the first group holds all paths that are no exports
	for _, path := range paths {
		if e, err := exported(path, maxExportIndex); err == nil && e != nil && len(paths) > 1 {
			groups = append(groups, []string{path})
		} else {
			groups[0] = append(groups[0], path)
		}
	}
	for _, group := range groups {
		some, more, err := discover(group, labs)
		if err != nil {
			return nil, nil, err
		}
		found = append(found, some...)
		leftOut = append(leftOut, more...)
	}
	of := make([]string, len(found))     // the class of each submission
	classes := make(map[string][]string) // the classes in which each name occurs
	for i, h := range found {
		if of[i] = h.Path; len(h.Inside) == 0 {
			of[i] = filepath.Dir(h.Path)
		}
		classes[h.Student] = compact(append(classes[h.Student], of[i])...)
	}
	for i := range found {
		h := &found[i]
		h.ID = of[i] + "/" + h.ID
		if len(classes[h.Student]) > 1 {
			h.Student = fmt.Sprintf("%s %s", h.Student, stem(filepath.Base(of[i])))
		}
	}
	found, leftOut = finish(found, leftOut, labs)
	return found, leftOut, nil
}
