package release

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/marks/settings"
	"distlabs/grader/report/handout"
)

// selectLabs sets the release's labs, tested parts and solutions. It adds what the options request to what students
// already have in had, which holds the files of the previous release.
func (r *Release) selectLabs(o Options, had Tree) error {
	c := r.course
	if err := known("lab", o.Labs, labNames(c.Labs)); err != nil {
		return err
	}
	named := slices.Clone(o.Labs)
	if len(named) == 0 {
		named = c.Settings.LabNames()
	}
	if len(named) == 0 {
		named = labNames(c.Labs)
	}
	requested := o.Parts
	if len(requested) == 0 {
		requested = partNames(c.labs(named, nil, nil)...)
	}

	var kept []string
	for _, lab := range slices.Backward(c.Labs) { // a later lab may bring in an earlier one without points
		kept = append(kept, publicParts(had, lab)...)
		// Without its handout and tests, the lab's folder was there only because another lab imports it.
		hasLab := had[handout.Entrance(lab.Dir)] != nil || publicParts(had, lab) != nil
		if hasLab && !slices.Contains(labNames(c.labs(named, nil, nil)), lab.Dir) {
			named = append(named, lab.Dir)
		}
	}
	r.labs = c.labs(named, o.Parts, kept)
	r.tested = slices.Concat(requested, kept)

	released := labNames(r.labs)
	for _, dir := range released { // in the table's order, so that the same solutions give the same files
		if slices.Contains(o.Reference, dir) || len(had.Below(solutions+"/"+dir)) > 0 {
			r.reference = append(r.reference, dir)
		}
	}
	if err := known("released lab, so its solution cannot be handed out", o.Reference, released); err != nil {
		return err
	}
	return known("part of the released labs", o.Parts, partNames(r.labs...))
}

// labs returns the named labs and the labs that they build on, in the order of c.Labs, with the course's settings
// applied. A part that the course does not use is included with its points if it is listed in also. It is included
// without points if it is listed in kept, or if another part builds on it.
func (c *Course) labs(named, also, kept []string) []Lab {
	graded := c.Settings.Graded(c.Labs, also)
	table := c.Settings.WithRaceCost(c.Labs)
	for _, lab := range table {
		if slices.Contains(named, lab.Dir) && c.Settings != nil && c.Settings.Lab(lab.Dir) == nil {
			graded = append(graded, lab) // it was selected explicitly
		}
	}
	return settings.WithPrerequisites(table, graded, named, kept...)
}

func labNames(labs []Lab) (dirs []string) {
	for _, lab := range labs {
		dirs = append(dirs, lab.Dir)
	}
	return dirs
}

func partNames(labs ...Lab) (names []string) {
	for _, lab := range labs {
		for _, part := range lab.Parts {
			names = append(names, part.Name)
		}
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
	return slices.Contains(r.tested, part)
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
