package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/grading"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// announceAside says that the grading will move the existing report, and what becomes of its decisions.
func announceAside(gr *grading.Grading) {
	about := " for different students, or for a different lab or part"
	effect := "It has no overrides or corrections"
	if gr.Continues {
		about = " with many submissions that are missing from this export"
		if hasMostSubmissions(gr) {
			about = " that may be from another term"
		}
		effect = "All of its decisions still apply"
	} else if count, _ := decisionsIn(gr.Out); count != "" {
		effect = fmt.Sprintf("Its %s will no longer apply", count)
	}
	fmt.Printf("%s already contained a report%s. That report will be moved to %s; the new one will be %s\n%s.\n",
		gr.Out, about, filepath.Join(gr.Aside, "index.html"), filepath.Join(gr.Out, "index.html"), effect)
	entries, _ := os.ReadDir(gr.Out) // the grading reports an unreadable folder
	for _, e := range entries {
		if older := filepath.Join(gr.Out, e.Name()); !gr.Continues && locate.IsSetAside(older) {
			if count, paths := decisionsIn(older); count != "" {
				fmt.Printf("An older report that was set aside has %s, which won't apply either. To change that, wait "+
					"for this grading, run this command, and grade again:\n%s\n", count, copyCommand(paths, gr.Out))
			}
		}
	}
}

// hasMostSubmissions reports whether a grading has at least half of the existing report's submissions.
func hasMostSubmissions(gr *grading.Grading) bool {
	grades, _ := record.ReadGrades(gr.Out) // the grading replaces damaged grades
	return 2*count(grades, func(g *marks.Grade) bool { return grading.IndexOf(gr.Class.Sources(), g) >= 0 }) >= len(grades)
}

func copyCommand(quotedPaths []string, out string) string {
	return fmt.Sprintf("    cp -R %s %s", strings.Join(quotedPaths, " "), format.ShellPath(out))
}

// howToRestore returns lines about the decisions that a finished grading has left behind in the moved report.
func howToRestore(gr *grading.Grading) []string {
	if gr.Aside == "" || gr.Continues {
		return nil
	}
	count, paths := decisionsIn(gr.Aside)
	if count == "" {
		return nil
	}
	lines := []string{fmt.Sprintf("The old report has %s that the new one doesn't use. To keep working with the old report, "+
		"grade with -o %s", count, format.ShellPath(gr.Aside))}
	if old, err := grading.Read(gr.Aside); err == nil && old.Lab == gr.Lab.Dir {
		lines = append(lines,
			"To use its decisions in the new report instead, run this command before you make new ones, and grade again:",
			copyCommand(paths, gr.Out))
	}
	return lines
}

// decisionsIn counts a report's overrides and corrections, as in "2 decisions", and returns the quoted paths that store
// them. count is "" if there are none.
func decisionsIn(out string) (count string, paths []string) {
	add := func(name string) { paths = append(paths, format.ShellPath(filepath.Join(out, name))) }
	overrides, overridesErr := record.ReadOverrides(out)
	if len(overrides) > 0 || overridesErr != nil {
		add(record.OverridesFile)
	}
	corrections, correctionsErr := record.ReadCorrections(out)
	if len(corrections) > 0 || correctionsErr != nil {
		add(record.CorrectionsFile)
		add(record.CorrectedFolder)
	}
	if n := len(overrides) + len(corrections); overridesErr != nil || correctionsErr != nil {
		count = "decisions (some of which can't be read)"
	} else if n > 0 {
		count = fmt.Sprint(n, " ", format.Plural(n, "decision"))
	}
	return count, paths
}
