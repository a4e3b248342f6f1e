package labcheck

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	"golang.org/x/tools/imports"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// A Variant is a correct solution that differs from the reference, as another student would
// write it. If the hidden suite fails it, the suite requires something that no handout does.
//
// A variant may name the choice of which it is an alternative:
//
//	choice: applier
//	not-with: one-event-loop
//
// A student makes all choices at once, so variants of different choices are combined, unless one
// names the other in not-with. They are applied in the order of their names. A variant without a
// choice is not combined.
//
// A variant may also be a whole program that implements some parts of the lab. It uses no file of the
// reference, and must pass the tests of these parts. If the lab builds on another one, it uses that
// lab's reference, or the variant that it names:
//
//	parts: 5A 5B
//	on: one-event-loop
type Variant struct {
	*recipe.Recipe
	Choice  string   // the design decision that it makes differently; "" if it is not combined
	NotWith []string // the names of the variants that it cannot be combined with
	Parts   []string // the parts that a whole program implements; empty if the variant edits the reference
}

// goesWith reports whether two alternatives, nil for the reference's, can be combined.
func (v *Variant) goesWith(other *Variant) bool {
	if v == nil || other == nil {
		return true
	}
	excluded := slices.Contains(v.NotWith, other.Name) || slices.Contains(other.NotWith, v.Name)
	return v.Choice != other.Choice && !excluded
}

// A Variety holds the reference of a lab and its variants.
type Variety struct {
	reference  map[string][]byte
	all        []*Variant // sorted by name
	separation separation
}

// readVariants reads the variants of a lab. A lab without any is not an error.
func readVariants(c *runner.Course, lab *marks.Lab) (*Variety, error) {
	reference, err := c.Reference(lab)
	if err != nil {
		return nil, err
	}
	paths, err := recipe.VariantFiles(lab).Find(c)
	if err != nil {
		return nil, err
	}
	v := &Variety{reference: reference}
	if v.separation, err = separationOf(c, lab); err != nil {
		return nil, err
	}
	for _, path := range paths {
		r, err := recipe.ReadOnVariant(path, "choice", "not-with", "parts", "on")
		if err != nil {
			return nil, err
		}
		if err := addOn(c, lab, r); err != nil {
			return nil, fmt.Errorf("%s: on: %w", r.Name, err)
		}
		v.all = append(v.all, &Variant{
			Recipe:  r,
			Choice:  r.Head["choice"],
			NotWith: r.List("not-with"),
			Parts:   r.List("parts"),
		})
	}
	for _, variant := range v.all {
		if _, err := wholeLab(c, lab).Only(variant.Parts); err != nil {
			return nil, fmt.Errorf("%s: parts: %w", variant.Name, err)
		}
		if len(variant.Parts) > 0 && (variant.Choice != "" || len(variant.Edits) > 0) {
			return nil, fmt.Errorf("%s: a variant with parts must consist of whole files and cannot have a choice",
				variant.Name)
		}
		for _, name := range variant.NotWith {
			if !slices.ContainsFunc(v.all, func(o *Variant) bool { return o.Name == name && o.Choice != "" }) {
				return nil, fmt.Errorf("%s: not-with: there is no variant %s with a choice", variant.Name, name)
			}
		}
	}
	return v, nil
}

// addOn adds the files of the variant that a recipe names in its line "on:".
func addOn(c *runner.Course, lab *marks.Lab, r *recipe.Recipe) error {
	name := r.Head["on"]
	for _, owner := range c.LabsOf(lab)[1:] {
		if name == "" {
			return nil
		}
		on, err := recipe.Read(recipe.VariantFiles(owner).Path(c, name), "parts")
		if err != nil {
			return err
		}
		for file, text := range on.Files {
			r.Files[lab.Named(owner, file)] = text
		}
	}
	return nil
}

// choices returns the alternatives of each choice, sorted by the choice's name. The
// first alternative is nil: what the reference does.
func (v *Variety) choices() [][]*Variant {
	by := make(map[string][]*Variant)
	for _, variant := range v.all {
		if variant.Choice != "" {
			by[variant.Choice] = append(by[variant.Choice], variant)
		}
	}
	var all [][]*Variant
	for _, name := range slices.Sorted(maps.Keys(by)) {
		all = append(all, append([]*Variant{nil}, by[name]...))
	}
	return all
}

// A Combination is a correct solution: the reference with some variants applied, or a variant
// that is a whole program.
type Combination struct {
	Variants []*Variant // sorted by name; empty for the reference
	Of       string     // the variants' lab if the tested lab builds on it; otherwise ""
	Files    map[string][]byte
	Parts    []string // the parts whose tests it must pass; empty means all

	unfinished bool // it is the reference with only Parts
}

// Name returns a name for reports, such as "asks-itself+rounds-up" or "reference".
func (c Combination) Name() string {
	if c.unfinished {
		return "reference with only " + strings.Join(c.Parts, ", ")
	}
	var names []string
	for _, v := range c.Variants {
		names = append(names, v.Name)
	}
	return path.Join(c.Of, cmp.Or(strings.Join(names, "+"), "reference"))
}

// uncombined returns each variant without a choice, by itself.
func (v *Variety) uncombined() (all [][]*Variant) {
	for _, variant := range v.all {
		if variant.Choice == "" {
			all = append(all, []*Variant{variant})
		}
	}
	return all
}

// family returns each variant without a choice, and combinations that cover all pairs of
// alternatives.
func (v *Variety) family() ([]Combination, error) {
	return v.combinations(append(v.uncombined(), combine(v.choices(), true)...))
}

// cover returns a few solutions that together contain every variant. The largest combination comes first.
func (v *Variety) cover() ([]Combination, error) {
	few, fewErr := v.few()
	others, err := v.combinations(v.uncombined())
	return append(few, others...), errors.Join(fewErr, err)
}

// few returns a few combinations that cover each alternative. Those with the most variants come first.
func (v *Variety) few() ([]Combination, error) {
	few, err := v.combinations(combine(v.choices(), false))
	slices.SortStableFunc(few, func(a, b Combination) int { return len(b.Variants) - len(a.Variants) })
	return few, err
}

// matching returns the variants whose names match, each by itself.
func (v *Variety) matching(names *regexp.Regexp) ([]Combination, error) {
	var all [][]*Variant
	for _, variant := range v.all {
		if names.MatchString(variant.Name) {
			all = append(all, []*Variant{variant})
		}
	}
	return v.combinations(all)
}

func (v *Variety) combinations(all [][]*Variant) ([]Combination, error) {
	var made []Combination
	var errs []error
	for _, variants := range all {
		c, err := v.combination(variants...)
		made = append(made, c)
		isRepeated := func(earlier error) bool { return earlier.Error() == err.Error() }
		if err != nil && !slices.ContainsFunc(errs, isRepeated) { // a stale variant is in many combinations
			errs = append(errs, err)
		}
	}
	return made, errors.Join(errs...)
}

// combination applies variants to the reference; nil ones change nothing.
func (v *Variety) combination(variants ...*Variant) (Combination, error) {
	variants = slices.DeleteFunc(slices.Clone(variants), func(v *Variant) bool { return v == nil })
	slices.SortFunc(variants, func(a, b *Variant) int { return cmp.Compare(a.Name, b.Name) })
	c := Combination{Variants: variants, Files: v.reference}
	if len(variants) == 1 && len(variants[0].Parts) > 0 {
		c.Files, c.Parts = variants[0].Files, variants[0].Parts
		if variants[0].Head["on"] == "" {
			c.Files = recipe.OfEarlierLabs(v.reference)
			maps.Copy(c.Files, variants[0].Files)
		}
		return c, nil
	}
	for _, variant := range variants {
		if _, err := variant.Apply(v.reference); err != nil {
			return c, err // the other variants are not at fault
		}
		files, err := variant.Apply(c.Files)
		if err != nil {
			return c, fmt.Errorf("%s: %w", c.Name(), err)
		}
		c.Files = files
	}
	var err error
	c.Files, err = withImports(v.reference, c.Files)
	if err != nil {
		return c, fmt.Errorf("%s: %w", c.Name(), err)
	}
	if len(variants) > 0 {
		c.Parts = v.separation.partsToTest(v.reference, c.Files)
	}
	return c, nil
}

// withImports returns files with the imports that they need, so that two variants which both need
// package time can be combined. It does not change files that are the same in base.
func withImports(base, files map[string][]byte) (map[string][]byte, error) {
	files = maps.Clone(files)
	for name, text := range files {
		if string(base[name]) == string(text) {
			continue
		}
		fixed, err := imports.Process(filepath.Join("variant", name), text, nil)
		if err != nil {
			return nil, err
		}
		files[name] = fixed
	}
	return files, nil
}

// runsPerVariant is how many runs of the reference there are for one run of a variant. With fewer
// runs, as in make quick, the check verifies that all variants apply, but runs only the largest
// combination, once and without the race detector. TestCostlyPartsAndVariants runs the others.
const runsPerVariant = 5

// variants runs the hidden suite on correct solutions.
func (k *Check) variants(ctx context.Context) error {
	variety, err := readVariants(k.Course, k.Lab)
	if err != nil {
		return err
	}
	on := k.Lab
	var combinations []Combination
	switch {
	case k.Only != nil:
		combinations, err = variety.matching(k.Only)
	case k.Plan.Runs >= runsPerVariant:
		combinations, err = variety.family()
	default:
		on = k.Lab.Plain()
		combinations, err = variety.cover()
		combinations = combinations[:min(1, len(combinations))]
	}
	if err != nil {
		return err
	}
	return k.solutionsPass(ctx, on, combinations)
}

// buildSingleVariants builds one binary for those uncombined edits of the reference that can share it, and returns their names.
func (k *Check) buildSingleVariants(ctx context.Context, combinations []Combination) (*runner.Suite, []string, error) {
	reference, err := k.Course.Reference(k.Lab)
	if err != nil {
		return nil, nil, err
	}
	programs := make(map[string]map[string][]byte)
	for _, c := range combinations {
		if len(c.Variants) != 1 || c.Of != "" {
			continue
		}
		if v := c.Variants[0]; v.Choice == "" && v.Base == nil && len(v.Files) == 0 {
			programs[c.Name()] = c.Files
		}
	}
	return k.buildShared(ctx, "variants", reference, programs)
}

// solutionsPass runs the hidden suite of a lab on correct solutions.
func (k *Check) solutionsPass(ctx context.Context, lab *marks.Lab, combinations []Combination) error {
	if len(combinations) == 0 {
		return nil
	}
	on := *k
	on.Lab = lab
	plan := marks.Plan{Runs: max(1, k.Plan.Runs/runsPerVariant), Salt: k.Plan.Salt}
	testsOf := func(c Combination) []marks.Test { return slices.Collect(partsOf(k.Lab, c.Parts).Tests()) }
	results := make([]marks.Results, len(combinations))
	shared, names, err := on.buildSingleVariants(ctx, combinations)
	if err != nil {
		return err
	}
	var group errgroup.Group
	group.SetLimit(k.Jobs)
	for i, c := range combinations {
		group.Go(func() (err error) {
			name := fmt.Sprintf("variant-%d", i+1)
			if slices.Contains(names, c.Name()) {
				suite := shared.Solution(c.Name(), k.scratch(name, k.Lab.Hidden()))
				results[i], err = on.runTests(ctx, suite, testsOf(c), plan, groupSize)
			} else {
				results[i], err = on.runSuite(ctx, name, c.Files, k.Lab.Hidden(), testsOf(c), plan, groupSize)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", c.Name(), err)
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	wrong := 0
	for i, c := range combinations {
		if k.failures(c.Name(), testsOf(c), results[i]) > 0 {
			wrong++
		}
	}
	k.printf("variants: %d of %d pass\n", len(combinations)-wrong, len(combinations))
	if wrong > 0 {
		return fmt.Errorf("%s: the hidden suite fails %d of %d correct variants",
			k.Lab.Dir, wrong, len(combinations))
	}
	return nil
}
