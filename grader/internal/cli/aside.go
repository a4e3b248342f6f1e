package cli

import (
	"fmt"
	"path/filepath"
	"strings"

	"distlabs/grader/class"
	"distlabs/grader/decision"
	"distlabs/grader/internal/shell"
	"distlabs/grader/report"
	"distlabs/grader/say"
)

// announceAside says that the grading will move the existing report, and what becomes of its decisions.
func announceAside(c *class.Class) {
	about := " for different students, or for a different lab or part"
	effect := "It has no overrides or corrections, so no decisions are lost"
	if c.Continues {
		about = " with many submissions that are missing from this export, or possibly from another term"
		effect = "All of its decisions still apply"
	} else if count, _ := decisionsIn(c.Out); count != "" {
		effect = fmt.Sprintf("Its %s will no longer apply", count)
	}
	fmt.Printf("%s already contained a report%s. That report will be moved to %s; the new one will be %s\n%s.\n",
		c.Out, about, filepath.Join(c.Aside, "index.html"), filepath.Join(c.Out, "index.html"), effect)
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
	lines := []string{fmt.Sprintf("The new report doesn't use the old report's %s. To keep working with the old report, "+
		"grade with -o %s", count, shell.Path(c.Aside))}
	if old, err := class.Read(c.Aside); err == nil && old.Lab == c.Lab.Dir {
		lines = append(lines,
			"To bring the decisions back into the new report instead, run this before you make new ones, and grade again:",
			fmt.Sprintf("    cp -R %s %s", strings.Join(paths, " "), shell.Path(c.Out)))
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
