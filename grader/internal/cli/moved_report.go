package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/class"
	"distlabs/grader/decision"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/shell"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/say"
)

// announceAside says that the grading will move the existing report, and what becomes of its decisions.
func announceAside(c *class.Class) {
	about := " for different students, or for a different lab or part"
	effect := "It has no overrides or corrections"
	if c.Continues {
		about = " with many submissions that are missing from this export"
		if hasMostSubmissions(c) {
			about = " that may be from another term"
		}
		effect = "All of its decisions still apply"
	} else if count, _ := decisionsIn(c.Out); count != "" {
		effect = fmt.Sprintf("Its %s will no longer apply", count)
	}
	fmt.Printf("%s already contained a report%s. That report will be moved to %s; the new one will be %s\n%s.\n",
		c.Out, about, filepath.Join(c.Aside, "index.html"), filepath.Join(c.Out, "index.html"), effect)
	entries, _ := os.ReadDir(c.Out) // the grading reports an unreadable folder
	for _, e := range entries {
		if older := filepath.Join(c.Out, e.Name()); !c.Continues && locate.IsSetAside(older) {
			if count, paths := decisionsIn(older); count != "" {
				fmt.Printf("An older report that was set aside has %s, which won't apply either. To change that, wait "+
					"for this grading, run this command, and grade again:\n%s\n", count, copyCommand(paths, c.Out))
			}
		}
	}
}

// hasMostSubmissions reports whether a grading has at least half of the existing report's submissions.
func hasMostSubmissions(c *class.Class) bool {
	grades, _ := report.ReadGrades(c.Out) // the grading replaces damaged cards
	return 2*count(grades, func(g *marks.Grade) bool { return class.IndexOf(c.HandIns, g) >= 0 }) >= len(grades)
}

func copyCommand(quotedPaths []string, out string) string {
	return fmt.Sprintf("    cp -R %s %s", strings.Join(quotedPaths, " "), shell.Path(out))
}

// howToRestore returns lines about the decisions that a finished grading has left behind in the moved report.
func howToRestore(c *class.Class) []string {
	if c.Aside == "" || c.Continues {
		return nil
	}
	count, paths := decisionsIn(c.Aside)
	if count == "" {
		return nil
	}
	lines := []string{fmt.Sprintf("The old report has %s that the new one doesn't use. To keep working with the old report, "+
		"grade with -o %s", count, shell.Path(c.Aside))}
	if old, err := class.Read(c.Aside); err == nil && old.Lab == c.Lab.Dir {
		lines = append(lines,
			"To use its decisions in the new report instead, run this command before you make new ones, and grade again:",
			copyCommand(paths, c.Out))
	}
	return lines
}

// decisionsIn counts a report's overrides and corrections, as in "2 decisions", and returns the quoted paths that store
// them. count is "" if there are none.
func decisionsIn(out string) (count string, paths []string) {
	add := func(name string) { paths = append(paths, shell.Path(filepath.Join(out, name))) }
	overrides, overridesErr := decision.ReadOverrides(out)
	if len(overrides) > 0 || overridesErr != nil {
		add(decision.OverridesFile)
	}
	corrections, correctionsErr := decision.ReadCorrections(out)
	if len(corrections) > 0 || correctionsErr != nil {
		add(decision.CorrectionsFile)
		add(report.CorrectedFolder)
	}
	if n := len(overrides) + len(corrections); overridesErr != nil || correctionsErr != nil {
		count = "decisions (some of which can't be read)"
	} else if n > 0 {
		count = fmt.Sprint(n, " ", say.Plural(n, "decision"))
	}
	return count, paths
}
