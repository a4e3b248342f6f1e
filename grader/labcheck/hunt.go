package labcheck

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/runner"
)

// A Hunt is the result of the hidden suite for one mutant.
type Hunt struct {
	Mutant  recipe.Mutant
	Caught  bool   // each test in Mutant.CaughtBy reported the rule Mutant.Breaks
	Other   bool   // one of these tests failed, but reported only other rules
	Why     string // why it was not caught
	First   int    // the number of runs that it took to catch the mutant
	Unshown string // the facts of Mutant.Shows that are missing from the messages; "" if there are none
	Results marks.Results
	Replays []*Replay // see [Check.Replays]
}

// enoughRuns is how often tests are run on a mutant that was not caught in fewer runs. Some
// mutants fail only with certain seeds, some data races are not reported in every run, and with a
// rare value some mutants violate another rule first.
const enoughRuns = 20

// mutants runs the hidden suite on all mutants. Each mutant must violate the rule that it names.
func (k *Check) mutants(ctx context.Context, mutants []recipe.Mutant) error {
	reference, err := k.Course.Reference(k.Lab)
	if err != nil {
		return err
	}
	files := make(map[string]map[string][]byte)
	shared := make(map[string]*runner.Suite) // by mutant
	var recipes []*recipe.Recipe
	for _, m := range mutants {
		recipes = append(recipes, m.Recipe)
	}
	for _, related := range recipe.ByBase(recipes) {
		programs := make(map[string]map[string][]byte)
		for _, m := range related {
			if programs[m.Name], err = m.Apply(reference); err != nil {
				return err
			}
		}
		maps.Copy(files, programs)
		base, err := related[0].ApplyBase(reference)
		if err != nil {
			return err
		}
		suite, names, err := k.buildShared(ctx, "mutants"+related[0].Head["base"], base, programs)
		if err != nil {
			return err
		}
		for _, name := range names {
			shared[name] = suite
		}
	}
	hunts := make([]*Hunt, len(mutants))
	var group errgroup.Group
	group.SetLimit(k.Jobs)
	for i, m := range mutants {
		group.Go(func() (err error) {
			name := "mutant-" + m.Name
			if shared[m.Name] != nil {
				dir := k.scratch(name, k.Lab.Hidden())
				defer os.RemoveAll(dir)
				hunts[i], err = k.hunt(ctx, m, shared[m.Name].Solution(m.Name, dir))
				return err
			}
			suite, remove, err := k.build(ctx, name, files[m.Name], k.Lab.Hidden(), k.Plan)
			defer remove()
			if err == nil {
				hunts[i], err = k.hunt(ctx, m, suite)
			}
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return k.summarize(hunts)
}

// buildShared builds one binary for all mutants that can share it, and returns their names.
func (k *Check) buildShared(ctx context.Context, folder string, reference map[string][]byte,
	mutants map[string]map[string][]byte) (*runner.Suite, []string, error) {
	if len(mutants) < 2 {
		return nil, nil, nil
	}
	dir := k.scratch(folder, k.Lab.Hidden())
	suite, names, err := k.Course.BuildShared(k.Lab, reference, mutants, k.Lab.Hidden(), dir)
	if err == nil {
		err = k.compile(ctx, "the shared suite", suite, k.Plan)
	}
	if ctx.Err() != nil {
		return nil, nil, context.Cause(ctx)
	}
	if err != nil {
		k.printf("  the programs do not compile together, so they will be built separately: %v\n", err)
		return nil, nil, nil
	}
	return suite, names, nil
}

// hunt runs the tests that the mutant names until they have caught it. For the matrix it runs
// all tests as often as planned.
func (k *Check) hunt(ctx context.Context, m recipe.Mutant, suite *runner.Suite) (*Hunt, error) {
	tests := k.hiddenTests()
	plan := k.Plan
	plan.All = true
	if !k.Verbose {
		plan.Enough = func(o marks.Outcome) bool { return failsBy(o, m.Breaks) }
		tests = slices.DeleteFunc(tests, func(t marks.Test) bool { return !slices.Contains(m.CaughtBy, t.Name) })
	}
	results, err := k.runTests(ctx, suite, tests, plan, 1)
	if err != nil {
		return nil, err
	}
	h := huntOf(m, results)
	if !h.Caught && !k.Verbose && plan.Runs < enoughRuns {
		plan.Runs = enoughRuns
		if results, err = k.runTests(ctx, suite, tests, plan, 1); err != nil {
			return nil, err
		}
		h = huntOf(m, results)
	}
	h.Replays, err = k.replay(ctx, suite, h)
	return h, err
}

func huntOf(m recipe.Mutant, results marks.Results) *Hunt {
	h := &Hunt{Mutant: m, Results: results, Caught: true}
	var why, unshown []string
	for _, name := range m.CaughtBy {
		outcomes := results[name]
		first := slices.IndexFunc(outcomes, func(o marks.Outcome) bool { return failsBy(o, m.Breaks) })
		if first < 0 {
			others := failedBy(outcomes)
			h.Caught = false
			h.Other = h.Other || others != ""
			why = append(why, fmt.Sprintf("%s %s in %d %s",
				name, cmp.Or(others, "did not fail"), len(outcomes), format.Plural(len(outcomes), "run")))
		}
		h.First = max(h.First, first+1)
		if first >= 0 {
			unshown = append(unshown, lacks(outcomes[first], m)...)
		}
	}
	h.Why, h.Unshown = strings.Join(why, "; "), strings.Join(unshown, "; ")
	return h
}

// lacks returns a line for each fact that a mutant names and that the message of a run does not
// contain.
func lacks(o marks.Outcome, m recipe.Mutant) (lines []string) {
	f := o.Failures[slices.IndexFunc(o.Failures, func(f marks.Failure) bool { return f.Rule == m.Breaks })]
	message := strings.Join(append([]string{f.Text, f.Why}, f.Detail...), "\n")
	for _, fact := range m.Shows {
		if !strings.Contains(message, fact) {
			lines = append(lines, fmt.Sprintf("%q is missing from the message for %s", fact, o.Line()))
		}
	}
	return lines
}

// failsBy reports whether a run failed and reported the given rule.
func failsBy(o marks.Outcome, rule string) bool {
	ofRule := func(f marks.Failure) bool { return f.Rule == rule }
	return o.Verdict == marks.Fail && slices.ContainsFunc(o.Failures, ofRule)
}

// failedBy lists the distinct rules that the failed runs reported first, or returns "".
func failedBy(outcomes []marks.Outcome) string {
	var rules, texts []string
	for _, o := range outcomes {
		if len(o.Failures) > 0 && !slices.Contains(rules, o.Failures[0].Rule) {
			rules = append(rules, o.Failures[0].Rule)
			texts = append(texts, fmt.Sprintf("%s (%s)", o.Failures[0].Rule, o.Failures[0].Text))
		}
	}
	if rules == nil {
		return ""
	}
	return "failed by " + strings.Join(texts, ", ")
}

// summarize prints the results of all mutants, and records them in k.Found.
func (k *Check) summarize(hunts []*Hunt) error {
	var caught, inFirst, last, unclear int
	for _, h := range hunts {
		k.Found.Mutants = append(k.Found.Mutants, h.runs())
		switch {
		case h.Caught:
			caught++
			last = max(last, h.First)
			if h.First == 1 {
				inFirst++
			}
			if h.Unshown != "" {
				unclear++
				k.printf("  %s was caught, but %s\n", h.Mutant.Name, h.Unshown)
			}
		case h.Other:
			k.printf("  %s was expected to violate %s, but failed on a different rule: %s\n",
				h.Mutant.Name, h.Mutant.Breaks, h.Why)
		default:
			k.printf("  %s escaped: %s\n", h.Mutant.Name, h.Why)
		}
	}
	if k.Verbose {
		k.matrix(hunts)
	}
	k.printf("mutants: %d of %d caught%s\n", caught, len(hunts), needed(caught, inFirst, last))
	if k.Replays > 0 {
		k.printReplays(hunts)
	}
	var err error
	if caught < len(hunts) {
		err = fmt.Errorf("%s: %d of %d mutants escaped", k.Lab.Dir, len(hunts)-caught, len(hunts))
	}
	if unclear > 0 {
		err = errors.Join(err, fmt.Errorf("%s: the messages for %d of %d mutants are missing an expected detail",
			k.Lab.Dir, unclear, len(hunts)))
	}
	return err
}

// needed describes how many runs it took to catch the mutants.
func needed(caught, inFirst, last int) string {
	switch {
	case caught == 0:
		return ""
	case inFirst == caught:
		return ", all in the first run"
	}
	return fmt.Sprintf(", %d in the first run, the last in run %d", inFirst, last)
}

// runs returns the result for check.json.
func (h *Hunt) runs() report.MutantRuns {
	m := report.MutantRuns{
		Name:     h.Mutant.Name,
		Title:    h.Mutant.Title,
		Breaks:   h.Mutant.Breaks,
		CaughtBy: h.Mutant.CaughtBy,
		Caught:   h.Caught,
		Why:      h.Why,
		Tests:    make(map[string]report.Tally),
	}
	if h.Caught {
		m.First = h.First
	}
	for test, outcomes := range h.Results {
		m.Tests[test] = tallyOf(outcomes)
	}
	return m
}

// matrix prints for each mutant the run that caught it, and how many runs of each test failed.
// The tests that the mutant names are in brackets.
func (k *Check) matrix(hunts []*Hunt) {
	tests := k.hiddenTests()
	header := fmt.Sprintf("  %-34s%7s", fmt.Sprintf("runs failed, of %d", k.Plan.Runs), "caught")
	for i, t := range tests {
		k.printf("  %2d  %s\n", i+1, t.Name)
		header += fmt.Sprintf("%5d", i+1)
	}
	k.printf("%s\n", header)
	for _, h := range hunts {
		caught := "never"
		if h.Caught {
			caught = fmt.Sprintf("run %d", h.First)
		}
		k.printf("  %-34.34s%7s", h.Mutant.Name, caught)
		for _, t := range tests {
			cell := "."
			if failed := tallyOf(h.Results[t.Name]).Failed; failed > 0 {
				cell = fmt.Sprint(failed)
			}
			if slices.Contains(h.Mutant.CaughtBy, t.Name) {
				cell = "[" + cell + "]"
			}
			k.printf("%5s", cell)
		}
		k.printf("\n")
	}
}
