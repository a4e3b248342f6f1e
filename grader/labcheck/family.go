package labcheck

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/runner"
)

// A Family runs a [Soak] on many correct solutions: combinations of the lab's variants, the reference
// on variants of the labs that it builds on, and the reference with only some of its parts.
type Family struct {
	Course   *runner.Course
	Lab      *marks.Lab
	Runs     int            // runs of the whole suite for each solution
	Race     bool           // use the race detector
	Pauses   bool           // see [Soak]
	Tests    *regexp.Regexp // selects the tests; nil means all
	Jobs     int            // how many solutions are tested concurrently
	Dir      string         // the absolute path of the folder that stores the progress
	Out      io.Writer
	Progress format.Progress
}

// Run executes the missing runs and prints the results of all.
func (f *Family) Run(ctx context.Context) error {
	variety, err := readVariants(f.Course, f.Lab)
	if err != nil {
		return err
	}
	family, err := variety.family()
	if err != nil {
		return err
	}
	more, err := onVariants(f.Course, f.Lab, variety.reference)
	if err != nil {
		return err
	}
	unfinished, err := unfinishedOf(f.Course, f.Lab)
	if err != nil {
		return err
	}
	unused := func(c Combination) bool { return len(partsOf(f.Lab, c.Parts).Parts) == 0 }
	family = slices.DeleteFunc(slices.Concat(family, more, unfinished), unused)
	begin := time.Now()
	soaks := make([]*Soak, len(family))
	sum := 0
	for i, c := range family {
		soaks[i] = f.soakOf(c)
		_, _, all := soaks[i].count()
		sum += all
	}
	f.Progress.Start(sum)
	tallies := make([]report.Tally, len(family))
	var broken error
	var mu sync.Mutex // protects broken
	workers, inner := errgroup.WithContext(ctx)
	workers.SetLimit(f.Jobs)
	for i, s := range soaks {
		workers.Go(func() error {
			tally, err := f.soak(inner, s, family[i])
			tallies[i] = tally
			if err != nil && inner.Err() == nil && tally.Failed == 0 {
				mu.Lock()
				defer mu.Unlock()
				broken = errors.Join(broken, err)
			}
			return inner.Err()
		})
	}
	err = errors.Join(workers.Wait(), broken)
	f.Progress.End()
	err = errors.Join(err, f.print(variety, family, tallies, time.Since(begin)))
	var steps int64
	for _, s := range soaks {
		steps += s.steps()
	}
	printSteps(f.Out, f.Lab, steps)
	return err
}

// onVariants returns the reference of a lab on a few solutions of each lab that it builds on. Together they cover each
// alternative of that lab.
func onVariants(course *runner.Course, lab *marks.Lab, reference map[string][]byte) (all []Combination, err error) {
	separation, err := separationOf(course, lab)
	if err != nil {
		return nil, err
	}
	for _, owner := range course.LabsOf(lab)[1:] {
		variety, err := readVariants(course, owner)
		if err != nil {
			return nil, err
		}
		few, err := variety.few()
		if err != nil {
			return nil, err
		}
		for _, c := range few {
			files := maps.Clone(reference)
			for base := range lab.FilesOf(owner, reference) {
				delete(files, lab.Named(owner, base))
			}
			for base, text := range owner.FilesOf(owner, c.Files) {
				files[lab.Named(owner, base)] = text
			}
			all = append(all, Combination{
				Variants: c.Variants,
				Of:       owner.Dir,
				Files:    files,
				Parts:    separation.partsToTest(reference, files),
			})
		}
	}
	return all, nil
}

// unfinishedOf returns the reference reduced to one part and the parts that it builds on, for each part for which
// this is not the whole lab. A program is omitted if one of its tests uses further parts.
func unfinishedOf(course *runner.Course, lab *marks.Lab) (all []Combination, err error) {
	partials, err := partialsOf(course, lab)
	if err != nil {
		return nil, err
	}
	for _, p := range partials {
		has := partsOf(lab, p.parts)
		if len(has.Parts) == len(lab.Parts) || len(slices.Collect(has.Tests())) != len(p.tests) {
			continue
		}
		files, err := withParts(course, lab, p.parts)
		if err != nil {
			return nil, err
		}
		all = append(all, Combination{Files: files, Parts: p.parts, unfinished: true})
	}
	return all, nil
}

// soakOf returns the soak of one solution.
func (f *Family) soakOf(c Combination) *Soak {
	lab := partsOf(f.Lab, c.Parts)
	dir := filepath.Join(f.Dir, fmt.Sprintf("%x", sha256.Sum256([]byte(c.Name())))[:8])
	where := f.Course.Shorten(filepath.Join(dir, "_files")) // the go command ignores names that begin with _
	s := &Soak{
		Course: f.Course,
		Lab:    lab,
		Files:  c.Files,
		Where:  where,
		Runs:   f.Runs,
		Race:   f.Race,
		Pauses: f.Pauses,
		Tests:  f.Tests,
		Jobs:   1,
		Dir:    dir,
		Out:    io.Discard,
	}
	_, _, runs := s.count()
	s.Progress = &share{Progress: f.Progress, name: c.Name(), runs: runs}
	return s
}

// soak soaks one solution.
func (f *Family) soak(ctx context.Context, s *Soak, c Combination) (report.Tally, error) {
	if err := f.write(filepath.Join(s.Dir, "_files"), c); err != nil {
		return report.Tally{}, err
	}
	err := s.Run(ctx)
	done, failed, _ := s.count()
	if err == nil {
		err = os.RemoveAll(s.scratch())
	}
	return report.Tally{Runs: done, Failed: failed}, err
}

// write writes the files of a solution as a student would submit them.
func (f *Family) write(dir string, c Combination) error {
	files := make(map[string][]byte)
	for name, text := range c.Files {
		place, err := f.Lab.Place(name)
		if err != nil {
			return err
		}
		files[place] = text
	}
	return errors.Join(os.RemoveAll(dir), disk.WriteAll(dir, files))
}

// print prints a table of the alternatives, and the sum.
func (f *Family) print(variety *Variety, family []Combination, tallies []report.Tally, took time.Duration) error {
	table := tabwriter.NewWriter(f.Out, 0, 0, 2, ' ', 0)
	row := func(choice, alternative string, has func(Combination) bool) {
		solutions := 0
		t := report.Tally{}
		for i, c := range family {
			if has(c) {
				solutions++
				t = t.Add(tallies[i])
			}
		}
		fmt.Fprintf(table, "%s\t%s\t%d\t%d\t%d\n", choice, alternative, solutions, t.Runs, t.Failed)
	}
	hasVariant := func(v *Variant) func(Combination) bool {
		return func(c Combination) bool { return slices.Contains(c.Variants, v) }
	}
	fmt.Fprintf(table, "choice\talternative\tsolutions\truns\tfailed\n")
	for _, choice := range variety.choices() {
		name := choice[1].Choice
		row(name, "as the reference", func(c Combination) bool {
			replaces := func(v *Variant) bool { return v.Choice == name || v.Choice == "" }
			return c.Of == "" && !c.unfinished && !slices.ContainsFunc(c.Variants, replaces)
		})
		for _, v := range choice[1:] {
			row(name, v.Name, hasVariant(v))
		}
	}
	for _, v := range variety.all {
		if v.Choice == "" {
			row("(alone)", v.Name, hasVariant(v))
		}
	}
	for _, dir := range f.Lab.On {
		row("(built on)", "variants of "+dir, func(c Combination) bool { return c.Of == dir })
	}
	row("(unfinished)", "the reference with some parts", func(c Combination) bool { return c.unfinished })
	if err := table.Flush(); err != nil {
		return err
	}
	var sum report.Tally
	failing := 0
	for i, t := range tallies {
		sum = sum.Add(t)
		if t.Failed > 0 {
			failing++
			fmt.Fprintf(f.Out, "%d of %d runs failed: %s\n", t.Failed, t.Runs, family[i].Name())
		}
	}
	fmt.Fprintf(f.Out, "%s, %s: %d solutions, %d runs, %d failed: with 95%% confidence, at most %s of all runs fail (%s)\n",
		f.Lab.Dir, kindOf(f.Race, f.Pauses), len(family), sum.Runs, sum.Failed, sum.Atmost(), format.Round(took))
	if failing > 0 {
		return fmt.Errorf("%s: the hidden suite fails %d of %d correct solutions", f.Lab.Dir, failing, len(family))
	}
	return nil
}

// A share is the part of a family's progress that belongs to one solution.
type share struct {
	format.Progress
	name string
	runs int
}

// Start reports the runs that an earlier soak has completed.
func (s *share) Start(runs int) { s.Had(s.runs - runs) }

func (s *share) End() {}

func (s *share) Say(format string, args ...any) {
	s.Progress.Say("%s\n  %s", s.name, fmt.Sprintf(format, args...))
}
