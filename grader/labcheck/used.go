package labcheck

import (
	"slices"
	"strings"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// A course may drop tests and leave out parts. The reference, the variants and the mutants still refer to them.

// wholeLab returns a lab as labs.go defines it, without the course's settings.
func wholeLab(c *runner.Course, lab *marks.Lab) *marks.Lab {
	if whole, err := marks.FindLab(c.Labs, lab.Dir); err == nil && c.Settings.Lab(lab.Dir) != nil {
		return whole
	}
	return lab
}

// partsOf returns a copy of a lab with only the named parts, or with all if parts is empty. It ignores unknown names.
func partsOf(lab *marks.Lab, parts []string) *marks.Lab {
	some := *lab
	some.Parts = slices.DeleteFunc(slices.Clone(lab.Parts), func(p marks.Part) bool {
		return len(parts) > 0 && !slices.Contains(parts, p.Name)
	})
	return &some
}

// allTests returns the lab with all tests that a mutant may name: the tests in labs.go, and the instructor's own.
func (k *Check) allTests() *marks.Lab {
	all := *wholeLab(k.Course, k.Lab)
	var own marks.Part
	for test := range k.Lab.Tests() {
		if _, notInTable := all.Test(test.Name); notInTable != nil {
			own.Tests = append(own.Tests, test)
		}
	}
	all.Parts = append(slices.Clone(all.Parts), own)
	return &all
}

// inUse removes the tests that the course does not use from each mutant, and omits the mutants that have no test
// left. It prints a note if such a mutant names a dropped test, because students with its bug may now get all points.
func (k *Check) inUse(mutants []recipe.Mutant) (used []recipe.Mutant) {
	whole := wholeLab(k.Course, k.Lab)
	unused := func(test string) bool {
		_, notInTable := whole.Test(test)
		_, notUsed := k.Lab.Test(test)
		return notInTable == nil && notUsed != nil
	}
	dropped := k.Course.Settings.Lab(k.Lab.Dir).Dropped()
	for _, m := range mutants {
		named := m.CaughtBy
		m.CaughtBy = slices.DeleteFunc(slices.Clone(named), unused)
		switch {
		case len(m.CaughtBy) > 0 || len(named) == 0:
			used = append(used, m)
		case isFor(named, dropped):
			k.printf("  note: the mutant %s is skipped because the course does not use %s\n",
				m.Name, strings.Join(named, ", "))
		}
	}
	return used
}
