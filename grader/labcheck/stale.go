package labcheck

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/recipe"
)

// recipesApply applies all recipes of the lab to the reference. If the check needs a stale recipe, it lists every stale
// one and returns an error, because one change to the reference usually breaks several. mutants holds all the mutants,
// and used holds those that the check will run.
func (k *Check) recipesApply(mutants, used []recipe.Mutant) error {
	variety, err := readVariants(k.Course, k.Lab)
	if err != nil {
		return err
	}
	stale := make(map[string]error) // by the recipe's path
	isStuck := false
	apply := func(in recipe.Location, r recipe.Recipe, files map[string][]byte, isNeeded bool) {
		path := in.Path(k.Course, r.Name)
		r.Name = k.Course.Shorten(path) // for the error
		if _, err := r.Apply(files); err != nil {
			stale[path] = err
			isStuck = isStuck || isNeeded
		}
	}
	for _, m := range mutants {
		isUsed := slices.ContainsFunc(used, func(other recipe.Mutant) bool { return other.Name == m.Name })
		apply(recipe.MutantFiles(k.Lab), *m.Recipe, variety.reference, isUsed && !k.PartsOnly)
	}
	for _, v := range variety.all {
		isUsed := k.Only == nil || k.Only.MatchString(v.Name)
		apply(recipe.VariantFiles(k.Lab), *v.Recipe, variety.reference, isUsed && !k.PartsOnly)
	}
	for _, owner := range k.Course.LabsOf(k.Lab) {
		recipes, err := partRecipes(k.Course, owner)
		if err != nil {
			return err
		}
		for _, r := range recipes {
			apply(recipe.PartFiles(owner), *r, k.Lab.FilesOf(owner, variety.reference), k.Only == nil)
		}
	}
	if !isStuck {
		return nil
	}
	if err := k.addStaleSamples(stale); err != nil {
		return err
	}
	for _, path := range slices.Sorted(maps.Keys(stale)) {
		k.printf("  %s\n", strings.ReplaceAll(strings.TrimSpace(stale[path].Error()), "\n", "\n    "))
	}
	return fmt.Errorf("%s: nothing was run; first update the %d stale %s above to match the reference",
		k.Lab.Dir, len(stale), format.Plural(len(stale), "recipe"))
}

// addStaleSamples adds the sample submissions that no longer apply, except those that are based on a stale mutant.
func (k *Check) addStaleSamples(stale map[string]error) error {
	paths, err := recipe.ClassFiles(k.Lab).Find(k.Course)
	for _, path := range paths {
		r, _, err := recipe.Submission(k.Course, k.allTests(), path)
		if r == nil {
			return err
		}
		if err != nil && stale[recipe.MutantFiles(k.Lab).Path(k.Course, r.Head["mutant"])] == nil {
			stale[path] = fmt.Errorf("%s: %w", k.Course.Shorten(path), err)
		}
	}
	return err
}
