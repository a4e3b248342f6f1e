package settings

import (
	"fmt"
	"slices"

	"distlabs/grader/marks"
)

// WithPrerequisites returns the labs that students need for the labs in dirs: these labs, and the labs and parts that
// they build on, in the order of the table. graded holds the labs and parts that earn points.
//
// A prerequisite that is not graded has no tests and no points. It is a bonus part if only bonus parts need it. The
// parts in kept, which students already have, are included in the same way.
func WithPrerequisites(table, graded []marks.Lab, dirs []string, kept ...string) []marks.Lab {
	var labs []marks.Lab
	neededLabs := slices.Clone(dirs)
	needed := make(needs)
	for _, part := range kept {
		needed[part] = false
	}
	for _, row := range slices.Backward(table) { // a lab builds on earlier ones
		if !slices.Contains(neededLabs, row.Dir) {
			continue
		}
		lab := row
		lab.Parts = nil
		if found, err := marks.FindLab(graded, row.Dir); err == nil {
			lab = *found
		}
		lab.Parts = needed.complete(lab.Parts, row.Parts)
		if len(lab.Parts) == 0 { // the table does not name the parts that are needed
			for _, part := range row.Parts {
				lab.Parts = append(lab.Parts, withoutPoints(part))
			}
		}
		if lab.RunsOnOthers() {
			neededLabs = append(neededLabs, row.On...)
		}
		labs = append(labs, lab)
	}
	slices.Reverse(labs)
	return labs
}

// needs holds the parts that others build on. The value is true if a required part does.
type needs map[string]bool

// complete returns the graded parts of a lab, together with the ungraded parts that other parts need. It records what
// the returned parts build on.
func (n needs) complete(graded, all []marks.Part) []marks.Part {
	var parts []marks.Part
	for _, part := range slices.Backward(all) { // a part builds on earlier ones
		required, needed := n[part.Name]
		i := slices.IndexFunc(graded, func(p marks.Part) bool { return p.Name == part.Name })
		switch {
		case i >= 0:
			part = graded[i]
		case needed:
			part = withoutPoints(part)
			part.Bonus = !required
		default:
			continue
		}
		for _, name := range prerequisites(part) {
			n[name] = n[name] || required || !part.Bonus
		}
		parts = append(parts, part)
	}
	slices.Reverse(parts)
	return parts
}

// prerequisites returns the parts that a part or one of its tests uses directly.
func prerequisites(part marks.Part) []string {
	names := slices.Clone(part.On)
	for _, test := range part.Tests {
		if test.On != "" && !slices.Contains(names, test.On) {
			names = append(names, test.On)
		}
	}
	return names
}

func withoutPoints(part marks.Part) marks.Part {
	return marks.Part{Name: part.Name, Title: part.Title, On: part.On, Standalone: part.Standalone}
}

// Gaps returns a sentence for each part of a lab that builds on a part which is not graded or not required. graded
// holds the labs and parts that earn points.
func Gaps(lab *marks.Lab, graded []marks.Lab) (sentences []string) {
	bonus := make(map[string]bool) // of the graded parts
	for _, other := range graded {
		for _, part := range other.Parts {
			bonus[part.Name] = part.Bonus
		}
	}
	for _, part := range lab.Parts {
		for _, on := range prerequisites(part) {
			switch isBonus, used := bonus[on]; {
			case !used:
				sentences = append(sentences, fmt.Sprintf("%s builds on %s, which is not in %s: students still have "+
					"to write %[2]s and its prerequisites, so releases include them for 0 points", part.Name, on, File))
			case isBonus && !part.Bonus:
				sentences = append(sentences, fmt.Sprintf("%s is required, but builds on the bonus part %s", part.Name, on))
			}
		}
	}
	return sentences
}
