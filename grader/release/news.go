package release

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/course"
)

// news describes the changes since the previous release, whose files are had. Its lines begin with
// "New: ", "Changed: " or "Removed: ". The command update prints them.
func (r *Release) news(had, changes Tree) string {
	var added, changed, removed []string
	var whole []string // folders that are new
	for _, lab := range r.labs {
		if len(had.Below(lab.Dir)) == 0 {
			added = append(added, lab.Dir)
			whole = append(whole, lab.Dir+"/", "handouts/") // its handout, with figures
			continue
		}
		wasPublic := func(part string) bool { return slices.Contains(publicParts(had, lab), part) }
		if parts := slices.DeleteFunc(publicParts(r.Files, lab), wasPublic); len(parts) > 0 {
			added = append(added, "public tests for "+strings.Join(parts, ", "))
		}
	}
	for _, lab := range r.course.Labs {
		isImported := !slices.Contains(labNames(r.labs), lab.Dir) && len(r.Files.Below(lab.Dir)) > 0
		if isImported && len(had.Below(lab.Dir)) == 0 {
			added = append(added, "the code of "+lab.Dir+" (only so that the tests compile)")
			whole = append(whole, lab.Dir+"/")
		}
	}
	for _, lab := range r.reference {
		if dir := solutions + "/" + lab; len(had.Below(dir)) == 0 {
			added = append(added, "our solution to "+lab+" in "+dir)
			whole = append(whole, dir+"/")
		}
	}
	framework := false
	for _, name := range changes.paths() {
		old, before := had[name]
		switch {
		case slices.Contains([]string{"README.md", versionFile, ".gitattributes", ".gitignore", ".ignore", workspaceFile}, name):
		case before && bytes.Equal(old, changes[name]):
		case isDerived(name): // it changes with other files
		case correctedStub(name) != "":
			if changes[name] != nil {
				changed = append(changed, fmt.Sprintf("the stub %s (your file is unchanged, so read the new text in %s)",
					correctedStub(name), name))
			}
		case r.studentsOpen(name):
			switch {
			case changes[name] == nil:
				removed = append(removed, name)
			case before:
				changed = append(changed, name)
			case !slices.ContainsFunc(whole, func(dir string) bool { return strings.HasPrefix(name, dir) }):
				added = append(added, name)
			}
		default:
			framework = true
		}
	}
	if !framework && len(added)+len(changed)+len(removed) == 0 && changes["README.md"] != nil {
		changed = append(changed, "README.md") // for example, a deadline
	}
	if framework && len(had) > 0 || len(added)+len(changed)+len(removed) == 0 {
		changed = append(changed, "the test framework")
	}
	var lines []string
	for _, line := range []struct {
		what  string
		names []string
	}{{"New: ", added}, {"Changed: ", changed}, {"Removed: ", removed}} {
		if len(line.names) > 0 {
			lines = append(lines, line.what+strings.Join(line.names, ", "))
		}
	}
	return strings.Join(lines, "\n")
}

// studentsOpen reports whether students read or edit a file. They do not open the test framework.
func (r *Release) studentsOpen(name string) bool {
	dir, _, _ := strings.Cut(name, "/")
	isLab := slices.ContainsFunc(r.course.Labs, func(l Lab) bool { return l.Dir == dir })
	return dir == "handouts" || dir == solutions || isLab
}

var testFunction = regexp.MustCompile(`(?m)^func (Test\w+)\(`)

// publicParts returns the parts of a lab for which a tree contains public tests.
func publicParts(tree Tree, lab Lab) []string {
	parts := make(map[string]bool)
	for _, name := range tree.directly(lab.Dir) {
		if owned(lab, name) {
			continue
		}
		for _, test := range testFunction.FindAllSubmatch(tree[name], -1) {
			if part := course.PartOf(lab.Dir, string(test[1])); part != "" {
				parts[part] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(parts))
}
