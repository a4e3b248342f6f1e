package release

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/marks"
)

// labs returns the selected labs and those that they build on, in the table's order. They have the parts and the
// points of the course. A part that the course does not use is included, without points, if another one builds on it.
func (c *Course) labs(o Options) ([]Lab, error) {
	var all []string
	for _, lab := range c.Labs {
		all = append(all, lab.Dir)
	}
	if err := known("lab", o.Labs, all); err != nil {
		return nil, err
	}
	named := o.Labs
	if len(named) == 0 {
		named = c.Settings.LabNames()
	}
	if len(named) == 0 {
		named = all
	}
	var chosen []Lab
	var released, parts []string
	needed := make(map[string]bool)                                          // labs and parts that others build on
	for i, lab := range slices.Backward(c.Settings.Apply(c.Labs, o.Parts)) { // a lab builds on earlier ones
		if !slices.Contains(named, lab.Dir) && !needed[lab.Dir] {
			continue
		}
		graded := c.Settings == nil || c.Settings.Lab(lab.Dir) != nil || slices.Contains(named, lab.Dir)
		if !graded {
			lab.Parts = nil
		}
		for _, dir := range lab.On {
			needed[dir] = true
		}
		lab.Parts = withNeeded(lab.Parts, c.Labs[i].Parts, needed)
		if len(lab.Parts) == 0 { // the table does not name the parts that are needed
			lab.Parts = withoutPoints(c.Labs[i].Parts...)
		}
		chosen = append(chosen, lab)
		released = append(released, lab.Dir)
		parts = append(parts, partNames(lab)...)
	}
	slices.Reverse(chosen)
	slices.Reverse(released)
	slices.Sort(parts)
	if err := known("released lab, so its solution cannot be handed out", o.Reference, released); err != nil {
		return nil, err
	}
	return chosen, known("part of the released labs", o.Parts, parts)
}

// withNeeded returns the used parts of a lab, and those of all its parts that are needed. It adds to needed what they
// build on.
func withNeeded(used, all []marks.Part, needed map[string]bool) []marks.Part {
	var parts []marks.Part
	for _, part := range slices.Backward(all) { // a part builds on earlier ones
		if i := slices.IndexFunc(used, func(p marks.Part) bool { return p.Name == part.Name }); i >= 0 {
			part = used[i]
		} else if needed[part.Name] {
			part = withoutPoints(part)[0]
		} else {
			continue
		}
		for _, name := range part.On {
			needed[name] = true
		}
		for _, test := range part.Tests {
			needed[test.On] = true
		}
		parts = append(parts, part)
	}
	slices.Reverse(parts)
	return parts
}

func withoutPoints(parts ...marks.Part) []marks.Part {
	var free []marks.Part
	for _, part := range parts {
		free = append(free, marks.Part{Name: part.Name, Title: part.Title, On: part.On})
	}
	return free
}

func partNames(lab Lab) []string {
	var names []string
	for _, part := range lab.Parts {
		names = append(names, part.Name)
	}
	return names
}

// lacks reports whether a name is that of a part that students do not have.
func (r *Release) lacks(part string) bool {
	has := func(lab Lab) bool { return slices.Contains(partNames(lab), part) }
	return slices.ContainsFunc(r.course.Labs, has) && !slices.ContainsFunc(r.labs, has)
}

// easiestPart is the part with which students begin if they have it. The README has a tutorial for it.
const easiestPart = "1C"

// start returns the part with which students begin, and its lab. Its public tests are released.
func (r *Release) start() (lab, part string) {
	for _, l := range r.labs {
		for _, name := range partNames(l) {
			tested := len(r.options.Parts) == 0 || slices.Contains(r.options.Parts, name)
			if tested && (part == "" || name == easiestPart) {
				lab, part = l.Dir, name
			}
		}
	}
	return lab, part
}

// known returns an error for the first name that is not in all.
func known(what string, names, all []string) error {
	for _, name := range names {
		if !slices.Contains(all, name) {
			return fmt.Errorf("%s is no %s; there are: %s", name, what, strings.Join(all, ", "))
		}
	}
	return nil
}
