package main

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/handout"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/attempt"
	"distlabs/labrpc/tool/why"
)

// A choice holds the flags that select tests.
type choice struct{ part, run string }

func (c *choice) define(fs *flag.FlagSet) {
	const usage = "run only the tests of `PART`; separate several parts with commas " +
		"(default: all parts except bonus parts that you haven't started)"
	fs.Func("part", usage, func(list string) error {
		c.part = strings.Join(lab.PartsIn(c.part+","+list), ",")
		return nil
	})
	fs.StringVar(&c.run, "run", "", "run only the tests whose names match `REGEXP`")
}

// apply returns the chosen tests of a lab. Without -part, it leaves out the bonus parts that are not known to be begun,
// unless no test would remain.
func (c choice) apply(suite *build.Suite) (tests []string, leftOut map[attempt.State][]string, err error) {
	l := suite.Lab
	tests, err = l.Choose(suite.Tests, c.part, c.run)
	if err != nil || c.part != "" {
		return tests, nil, err
	}
	bonus, err := handout.BonusParts(l)
	if err != nil || bonus == nil {
		return tests, nil, err
	}
	attempts, err := l.Attempts()
	if err != nil {
		return nil, nil, err
	}
	leftOut = make(map[attempt.State][]string)
	written := slices.Clone(tests)
	for _, part := range l.PartsOf(tests) {
		if state := attempts[part].State; state != attempt.Begun && slices.Contains(bonus, part) {
			leftOut[state] = append(leftOut[state], part)
			written = slices.DeleteFunc(written, func(test string) bool { return l.PartOf(test) == part })
		}
	}
	if len(written) == 0 {
		return tests, nil, nil
	}
	return written, leftOut, nil
}

// printLeftOut names the bonus parts that are left out, if there are any.
func (s session) printLeftOut(leftOut map[attempt.State][]string) {
	if parts := strings.Join(leftOut[attempt.Untouched], ","); parts != "" {
		s.term.Printf("skipped: bonus parts you haven't started (use -part %s to test them)\n", parts)
	}
	if parts := strings.Join(leftOut[attempt.Unknown], ","); parts != "" {
		s.term.Printf("skipped: bonus parts that you might not have started (use -part %s to test them)\n", parts)
	}
}

// checkPart returns an error unless name is one of the parts.
func checkPart(l lab.Lab, parts []why.Part, name string) error {
	var names []string
	for _, p := range parts {
		names = append(names, p.Name)
	}
	return l.CheckPart(names, name)
}

// nameTest returns the error for a command without the name of a test. test is an example.
func nameTest(l lab.Lab, command, test string) error {
	return fmt.Errorf("missing test name; for example: %s %s %s %s", l.Self, command, l.Name, test)
}

// findTested returns the named lab, for a command that compiles or reads its files. An overlay may replace some of
// them. If the working directory is outside the course, findTested prints which files are used, and the command that
// would test a submission in that directory.
func (s session) findTested(name, overlay string) (lab.Lab, error) {
	l, err := s.workspace.Find(name)
	if err != nil {
		return lab.Lab{}, err
	}
	l.Overlay = s.workspace.Path(overlay)
	if s.isElsewhere(l) {
		s.term.Printf("This command uses the files in %s, not those in %s.\n", l.Dir, s.workspace.Dir)
		if own := s.forSubmission(l); own != "" {
			s.term.Printf("To use the submission in this folder instead, run:\n    %s\n", own)
		}
	}
	return l, nil
}

// isElsewhere reports whether the tested files have nothing to do with the working directory, as in the
// folder of a submission.
func (s session) isElsewhere(l lab.Lab) bool { return l.Overlay == "" && !l.Contains(s.workspace.Dir) }

// forSubmission returns the same command for the submission in the working directory, or "" if the
// command grader, which reads submissions, is not installed.
func (s session) forSubmission(l lab.Lab) string {
	if !s.workspace.IsInstalled() || !files.Exists(filepath.Join(l.Root, "grader")) {
		return ""
	}
	words := []string{l.Self}
	for _, arg := range s.args {
		words = append(words, terminal.Quote(arg))
	}
	read := "grader overlay -lab " + l.Name
	if l.Course != "" {
		read += " -course " + terminal.QuotePath(l.Course)
	}
	return strings.Join(words, " ") + ` -overlay "$(` + read + ` .)"`
}
