package main

import (
	"path/filepath"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/files"
)

// findTested returns the named lab, for a command that compiles or reads its files. An overlay may replace some of
// them. If the working directory is outside the course, findTested prints which files are used, and the command that
// would test a submission in that directory.
func findTested(s session, name, overlay string) (lab, error) {
	l, err := findLab(s, name)
	if err != nil {
		return lab{}, err
	}
	l.overlay = s.path(overlay)
	if l.elsewhere(s) {
		s.printf("This command uses the files in %s, not those in %s.\n", l.dir, s.dir)
		if own := l.forSubmission(s); own != "" {
			s.printf("To use the submission in this folder instead, run:\n    %s\n", own)
		}
	}
	return l, nil
}

// elsewhere reports whether the tested files have nothing to do with the working directory, as in the
// folder of a submission.
func (l lab) elsewhere(s session) bool { return l.overlay == "" && !l.contains(s.dir) }

// forSubmission returns the same command for the submission in the working directory, or "" if the
// command grader, which reads submissions, is not installed.
func (l lab) forSubmission(s session) string {
	if !isCourse(course.Installed(s.program)) || !files.Exists(filepath.Join(l.root, "grader")) {
		return ""
	}
	words := []string{l.self}
	for _, arg := range s.args {
		words = append(words, quote(arg))
	}
	read := "grader overlay -lab " + l.name
	if l.course != "" {
		read += " -course " + quotePath(l.course)
	}
	return strings.Join(words, " ") + ` -overlay "$(` + read + ` .)"`
}
