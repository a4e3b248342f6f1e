package repotest

import (
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/runner/runnertest"
)

// A pasteTrap is unquoted text that keeps a pasted command from working.
type pasteTrap struct {
	pattern    *regexp.Regexp
	reason     string
	powerShell bool // applies only to the students' commands
}

var pasteTraps = []pasteTrap{
	{pattern: regexp.MustCompile(`(^|\s)#`), reason: "zsh doesn't recognise comments at its prompt"},
	{pattern: regexp.MustCompile(`(=|-run )[^\s%]*[*?[]`), reason: "zsh rejects a pattern that matches no file"},
	{
		pattern:    regexp.MustCompile(`(^|\s)-[a-z]+\.[a-z]`),
		reason:     "PowerShell splits a flag at its dot unless it has two dashes",
		powerShell: true,
	},
	{
		pattern:    regexp.MustCompile(`^[A-Z_]+=| && |\\$`),
		reason:     "Windows PowerShell doesn't have this syntax",
		powerShell: true,
	},
}

const programs = `(?:cd|cp|dlv|docker|export|gh|git|go|grader|lab|make|sudo) `

var (
	codeBlock      = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```")
	inlineCode     = regexp.MustCompile("`([^`\n]+)`")
	commandLine    = regexp.MustCompile(`(?m)^ *(?:[A-Z_]+=\S+ )*` + programs)
	printedCommand = regexp.MustCompile("\"( *" + programs + "[^\"\n]*)|`( *" + programs + "[^`\n]*)")
	quotedText     = regexp.MustCompile(`"[^"]*"|'[^']*'`)
)

// commandsOnPage returns the lines of a Markdown page's command blocks, and its inline commands and flags.
func commandsOnPage(page string) (commands []string) {
	for _, m := range codeBlock.FindAllStringSubmatch(page, -1) {
		language, block := m[1], m[2]
		isFile := language == "go" || language == "yaml" || strings.HasPrefix(block, "#!")
		if !isFile && commandLine.MatchString(block) {
			commands = append(commands, strings.Split(block, "\n")...)
		}
	}
	for _, m := range inlineCode.FindAllStringSubmatch(codeBlock.ReplaceAllString(page, ""), -1) {
		if commandLine.MatchString(m[1]) || strings.HasPrefix(m[1], "-") {
			commands = append(commands, m[1])
		}
	}
	return commands
}

// commandsInSource returns the strings in a Go file that begin with a command.
func commandsInSource(source string) (commands []string) {
	for _, m := range printedCommand.FindAllStringSubmatch(source, -1) {
		commands = append(commands, strings.TrimSuffix(m[1], `\`)+m[2])
	}
	return commands
}

// pasteProblems describes the commands in a file that can't be pasted into its readers' shells.
func pasteProblems(name, text string) (problems []string) {
	commandsIn := commandsOnPage
	if path.Ext(name) == ".go" {
		commandsIn = commandsInSource
	}
	forStudents := strings.HasPrefix(name, "handouts/") || strings.HasPrefix(name, "lab") ||
		name == "grader/release/README.md.tmpl"
	for _, command := range commandsIn(text) {
		unquoted := quotedText.ReplaceAllString(strings.TrimSpace(command), "QUOTED")
		for _, trap := range pasteTraps {
			if (forStudents || !trap.powerShell) && trap.pattern.MatchString(unquoted) {
				problems = append(problems, command+": "+trap.reason)
			}
		}
	}
	return problems
}

// Documented and printed commands can be pasted into bash and zsh, and the students' commands into PowerShell too.
func TestCommandsCanBePasted(t *testing.T) {
	ci.Editorial(t)
	enterRepository(t)
	tops, err := filepath.Glob("lab*")
	require.NoError(t, err)
	checked := regexp.MustCompile(`\.(md|md\.tmpl|go)$`)
	for _, top := range append(tops, "README.md", "handouts", "grader") {
		require.NoError(t, fs.WalkDir(os.DirFS("."), top, func(name string, _ fs.DirEntry, err error) error {
			if path.Base(name) == "testdata" {
				return fs.SkipDir
			}
			if checked.MatchString(name) && !strings.HasSuffix(name, "_test.go") {
				assert.Empty(t, pasteProblems(name, runnertest.ReadText(t, name)), name)
			}
			return err
		}))
	}
}

func TestPasteProblems(t *testing.T) {
	for _, c := range []struct{ file, wrong, right string }{
		{"README.md", "```\nmake grade # slow\n```", "```\ngit commit -m 'see #1'\n```"},
		{"README.md", "```\n# slow\nmake grade\n```", "```\n#!/bin/sh\nmake grade\n```"},
		{"README.md", "`make soak TEST=4[AB]`", "`make soak TEST='4[AB]'`"},
		{"handouts/tools.md", "`-v -sim.log`", "`-v --sim.log`"},
		{"handouts/tools.md", "`GOMAXPROCS=1 go test`", "`go test -cpu=1`"},
		{"labrpc/hint.go", `"go test -sim.seed=%d"`, `"go test --sim.seed=%d"`},
	} {
		assert.Len(t, pasteProblems(c.file, c.wrong), 1, c.wrong)
		assert.Empty(t, pasteProblems(c.file, c.right))
	}
}

// Git keeps Unix line endings with the settings of Git for Windows, and ignores the files that macOS's Finder leaves.
func TestClonesWorkOnLaptops(t *testing.T) {
	enterRepository(t)
	if exec.Command("git", "ls-files", "--error-unmatch", "go.mod").Run() != nil {
		t.Skip("the course is not in a git repository")
	}
	script := output(t, "git", "-c", "core.autocrlf=true", "cat-file", "--filters", ":./.ci/test")
	require.NotContains(t, script, "\r")
	require.Equal(t, "grader/.DS_Store\n", output(t, "git", "check-ignore", "grader/.DS_Store"))
}
