package cli

import (
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"regexp"
	"runtime/debug"
	"strings"

	"github.com/alecthomas/kong"

	"distlabs/grader/release"
)

// archivedCommit is the commit that git archive fills in, for example for make dist. In a checkout it is a placeholder.
//
//go:embed commit.txt
var archivedCommit string

// versions is the table of the course's versions, dates and commits.
//
//go:embed versions.txt
var versions string

// currentVersion returns the number in the table's first row.
func currentVersion() string { return regexp.MustCompile(`(?m)^\d\S*`).FindString(versions) }

// A versionFlag is the flag -version, which needs no command.
type versionFlag bool

// BeforeReset prints the commit and the version, and ends the program.
func (versionFlag) BeforeReset(parser *kong.Kong, program *Program) error {
	fmt.Fprintln(parser.Stdout, "distlabs grader, commit", program.commit())
	fmt.Fprintln(parser.Stdout, "version", currentVersion())
	parser.Exit(0)
	return nil
}

// commit returns the commit from which this program was built, with -dirty if files had uncommitted changes.
func (p *Program) commit() string {
	if known := cmp.Or(p.Commit, stampedCommit()); known != "" {
		return known
	}
	if !strings.HasPrefix(archivedCommit, "$") {
		return fmt.Sprintf("%.12s", archivedCommit)
	}
	// go run records no commit, but has just compiled the checkout.
	if root, err := locateCourse("", ".", ""); err == nil {
		repo := &release.Repository{Dir: root}
		if head, err := repo.Describe(context.Background()); err == nil {
			return head
		}
	}
	return "unknown"
}

// stampedCommit returns the commit that go build has recorded, or "".
func stampedCommit() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	var hash, dirty string
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			hash = fmt.Sprintf("%.12s", s.Value)
		case s.Key == "vcs.modified" && s.Value == "true":
			dirty = "-dirty"
		}
	}
	return hash + dirty
}
