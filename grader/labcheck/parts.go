package labcheck

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// A student may finish some parts of a lab and leave the others as they are. Each part must then
// earn all its points if the parts that it builds on are finished.

// A partial is a program with some finished parts, and the tests that must pass on it.
type partial struct {
	part  string   // the part that is checked
	parts []string // the finished parts, sorted
	tests []marks.Test
}

func (p partial) name() string { return "parts-" + strings.Join(p.parts, "-") }

// runPartial builds a program and runs its tests.
func (k *Check) runPartial(ctx context.Context, p partial, plan marks.Plan) (marks.Results, error) {
	files, err := withParts(k.Course, k.Lab, p.parts)
	if err != nil {
		return nil, err
	}
	return k.runSuite(ctx, p.name(), files, k.Lab.Hidden(), p.tests, plan, groupSize)
}

// parts runs the tests of each part on a program with only the parts that it builds on.
func (k *Check) parts(ctx context.Context) error { return k.partsWith(ctx, (*Check).runPartial) }

// partsWith is parts with another function in place of runPartial.
func (k *Check) partsWith(ctx context.Context,
	run func(*Check, context.Context, partial, marks.Plan) (marks.Results, error)) error {
	begin := time.Now()
	partials, err := partialsOf(k.Course, k.Lab)
	if err != nil {
		return err
	}
	plain := *k
	plain.Lab = k.Lab.Plain() // the whole reference is run under the race detector
	plan := marks.Plan{Runs: max(1, k.Plan.Runs/runsPerVariant), Salt: k.Plan.Salt}
	results := make([]marks.Results, len(partials))
	var group errgroup.Group
	for i, p := range partials {
		group.Go(func() (err error) {
			results[i], err = run(&plain, ctx, p, plan)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	var wrong []string
	for i, p := range partials {
		if k.failures("with only "+strings.Join(p.parts, ", "), p.tests, results[i]) > 0 {
			wrong = append(wrong, p.part)
		}
	}
	wrong = slices.Compact(wrong)
	k.printf("parts: %d of %d earn all their points without the others (%s)\n",
		len(k.Lab.Parts)-len(wrong), len(k.Lab.Parts), format.Round(time.Since(begin)))
	if len(wrong) > 0 {
		return fmt.Errorf("%s: tests fail on a program that implements only the part and its prerequisites: %s",
			k.Lab.Dir, strings.Join(wrong, ", "))
	}
	return nil
}

// partialsOf returns a program for each part of a lab, with the tests of that part and of the
// parts that it builds on. A test that uses further parts gets a separate program.
func partialsOf(c *runner.Course, lab *marks.Lab) ([]partial, error) {
	var all []partial
	for _, part := range lab.Parts {
		p := partial{part: part.Name}
		var err error
		if p.parts, err = buildsOn(c, lab, part.Name); err != nil {
			return nil, err
		}
		var alone []partial
		for _, other := range lab.Parts {
			if !slices.Contains(p.parts, other.Name) {
				continue
			}
			for _, test := range other.Tests {
				parts, err := buildsOn(c, lab, test.On, part.Name)
				if err != nil {
					return nil, fmt.Errorf("%s: %w", test.Name, err)
				}
				if slices.Equal(parts, p.parts) {
					p.tests = append(p.tests, test)
				} else if other.Name == part.Name {
					alone = append(alone, partial{part: part.Name, parts: parts, tests: []marks.Test{test}})
				}
			}
		}
		all = append(append(all, p), alone...)
	}
	return all, nil
}

// buildsOn returns the given parts and all parts that they build on, directly or indirectly, sorted.
// The parts may belong to the lab or to a lab that it builds on.
func buildsOn(c *runner.Course, lab *marks.Lab, parts ...string) ([]string, error) {
	on := make(map[string][]string)
	for _, owner := range c.LabsOf(wholeLab(c, lab)) {
		for _, part := range owner.Parts {
			on[part.Name] = part.On
		}
	}
	needed := make(map[string]bool)
	open := slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return part == "" })
	for ; len(open) > 0; open = open[1:] {
		name := open[0]
		below, known := on[name]
		if !known {
			return nil, fmt.Errorf("%q is not a part of %s; choose from: %s",
				name, strings.Join(lab.Dirs(), " or "), strings.Join(slices.Sorted(maps.Keys(on)), ", "))
		}
		if !needed[name] {
			needed[name] = true
			open = append(open, below...)
		}
	}
	return slices.Sorted(maps.Keys(needed)), nil
}

// withParts returns the files of a program with only some parts. It is the reference with two
// changes. Functions that the stubs mark only for missing parts are the stubs. And recipes remove
// the code for a missing part from other functions: solutions/LAB/parts/PART.without. The recipe
// 4E-5C.without is applied if both parts are missing.
func withParts(c *runner.Course, lab *marks.Lab, parts []string) (map[string][]byte, error) {
	reference, err := c.Reference(lab)
	if err != nil {
		return nil, err
	}
	all := make(map[string][]byte)
	for _, owner := range c.LabsOf(lab) {
		files := lab.FilesOf(owner, reference)
		recipes, err := partRecipes(c, owner)
		if err != nil {
			return nil, err
		}
		for _, r := range recipes {
			if isFor(strings.Split(r.Name, "-"), parts) {
				continue
			}
			if files, err = r.Apply(files); err != nil {
				return nil, err
			}
		}
		stubs, err := c.StubsOf(owner)
		if err == nil {
			files, err = putStubs(files, stubs, parts)
		}
		if err != nil {
			return nil, fmt.Errorf("%s with only %s: %w", owner.Dir, strings.Join(parts, ", "), err)
		}
		for base, text := range files {
			all[lab.Named(owner, base)] = text
		}
	}
	return all, nil
}

// partRecipes reads the recipes that remove parts from a lab's reference.
func partRecipes(c *runner.Course, lab *marks.Lab) (recipes []*recipe.Recipe, err error) {
	paths, err := recipe.PartFiles(lab).Find(c)
	for _, path := range paths {
		r, err := recipe.Read(path)
		if err != nil {
			return nil, err
		}
		recipes = append(recipes, r)
	}
	return recipes, err
}

// ReferenceWith returns the given parts together with all parts that they build on, and the files of
// the reference reduced to these parts.
func ReferenceWith(c *runner.Course, lab *marks.Lab,
	some ...string) (parts []string, files map[string][]byte, err error) {
	if parts, err = buildsOn(c, lab, some...); err == nil {
		files, err = withParts(c, lab, parts)
	}
	return parts, files, err
}

// isFor reports whether two lists have a name in common.
func isFor(these, others []string) bool {
	return slices.ContainsFunc(these, func(part string) bool { return slices.Contains(others, part) })
}
