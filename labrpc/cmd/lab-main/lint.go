package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/course"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
)

// lintLab reports mistakes in the student's files.
func lintLab(ctx context.Context, s session, args []string) error {
	fs := newFlags("lint")
	var overlay string
	defineOverlay(fs, &overlay)
	names, err := parse(&s, fs, args, 1, 1, "lab lint LAB")
	if err != nil {
		return err
	}
	l, err := s.findTested(names[0], overlay)
	if err != nil {
		return err
	}
	bad, err := lintPrint(s, l)
	if err != nil {
		return err
	}
	if err := build.CheckAsGrader(ctx, l); err != nil {
		return err
	}
	costs := ""
	if bad.errors == 0 && bad.warnings > 0 {
		costs = "; " + warningsCost(l, bad)
	}
	s.term.Printf("%s: %s and %s%s\n", l.Short(),
		say.Count(bad.errors, "error"), say.Count(bad.warnings, "warning"), costs)
	if bad.errors > 0 {
		return errFailed
	}
	return nil
}

type lintCount struct {
	errors, warnings int
	found            []lint.Finding
}

// warningsCost describes what may happen if the student ignores the warnings.
func warningsCost(l lab.Lab, n lintCount) string {
	if l.IsProject() {
		return "such code can hide bugs or cause failures that are hard to reproduce"
	}
	return n.costs()
}

// costs describes which warnings can cost points.
func (n lintCount) costs() string {
	var rules []string
	for _, f := range n.found {
		if f.Warning && !f.Harmless && !slices.Contains(rules, f.Rule) {
			rules = append(rules, f.Rule)
		}
	}
	if rules == nil {
		return "this kind of warning won't cost you points"
	}
	return say.Series(rules) + " could make a hidden test fail, even if the public tests pass"
}

// lintPrint lints the student's files in a lab and in the labs that it builds on, which are submitted together. It
// prints the findings.
func lintPrint(s session, l lab.Lab) (n lintCount, err error) {
	replaced, err := source.ReadOverlay(l.Overlay, l.Root)
	if err != nil {
		return n, err
	}
	for _, name := range course.Find(l.Name).Folders() {
		paths, err := source.StudentFiles(filepath.Join(l.Root, name), replaced)
		if err != nil {
			return n, fmt.Errorf("lint %s: %w", name, err)
		}
		files := make(map[string][]byte)
		for path, from := range paths {
			text, err := os.ReadFile(from)
			if err != nil {
				return n, fmt.Errorf("lint %s: %w", name, err)
			}
			path = l.Rel(path)
			forOneSystem := source.SystemOf(filepath.Base(path)) != "" // its name may exclude it by mistake
			if source.Excluded(path, text) == "" || forOneSystem {
				files[path] = text
			}
		}
		for _, f := range lint.Check(course.Find(name), files) {
			if f.Warning {
				n.warnings++
			} else {
				n.errors++
			}
			n.found = append(n.found, f)
			s.term.Printf("%s\n", terminal.Safe(f.String()))
		}
	}
	return n, nil
}
