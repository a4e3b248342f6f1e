package release

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/internal/settings"
)

// labs returns the selected labs and the labs that they build on, in the order of c.Labs, with the course's settings
// applied. A part that the course does not use is included, without points, if another part builds on it.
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
	graded := c.Settings.Graded(c.Labs, o.Parts)
	for _, lab := range c.Labs {
		if slices.Contains(named, lab.Dir) && c.Settings != nil && c.Settings.Lab(lab.Dir) == nil {
			graded = append(graded, lab) // it was selected explicitly
		}
	}
	chosen := settings.WithPrerequisites(c.Labs, graded, named)
	var released, parts []string
	for _, lab := range chosen {
		released = append(released, lab.Dir)
		parts = append(parts, partNames(lab)...)
	}
	slices.Sort(parts)
	if err := known("released lab, so its solution cannot be handed out", o.Reference, released); err != nil {
		return nil, err
	}
	return chosen, known("part of the released labs", o.Parts, parts)
}

func partNames(lab Lab) []string {
	var names []string
	for _, part := range lab.Parts {
		names = append(names, part.Name)
	}
	return names
}

// lacks reports whether part is a part of the course that this release omits.
func (r *Release) lacks(part string) bool {
	has := func(lab Lab) bool { return slices.Contains(partNames(lab), part) }
	return slices.ContainsFunc(r.course.Labs, has) && !slices.ContainsFunc(r.labs, has)
}

// easiestPart is the part with which students begin if it is released. The README contains a tutorial for it.
const easiestPart = "1C"

// start returns the part with which students begin, and its lab. Its public tests are released. It is a bonus part
// only if all such parts are.
func (r *Release) start() (lab, part string) {
	for _, bonus := range []bool{false, true} {
		for _, l := range r.labs {
			for _, p := range l.Parts {
				if p.Bonus == bonus && r.isTested(p.Name) && (part == "" || p.Name == easiestPart) {
					lab, part = l.Dir, p.Name
				}
			}
		}
		if part != "" {
			break
		}
	}
	return lab, part
}

// isTested reports whether the public tests of a part are released.
func (r *Release) isTested(part string) bool {
	return !r.lacks(part) && (len(r.options.Parts) == 0 || slices.Contains(r.options.Parts, part))
}

// isBegun reports whether students must write a part for the public tests that are released.
func (r *Release) isBegun(part string) bool {
	for _, lab := range r.labs {
		for _, other := range lab.Parts {
			if slices.Contains(other.On, part) && r.isBegun(other.Name) {
				return true
			}
		}
	}
	return r.isTested(part)
}

// known returns an error for the first name that is not in all.
func known(what string, names, all []string) error {
	for _, name := range names {
		if !slices.Contains(all, name) {
			return fmt.Errorf("%s is not a %s; choose from: %s", name, what, strings.Join(all, ", "))
		}
	}
	return nil
}
