package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// helpOf returns the output of grader COMMAND -help.
func helpOf(t *testing.T, command ...string) string {
	t.Helper()
	t.Setenv("COLUMNS", "80")
	var out strings.Builder
	line := newCommandLine()
	parser := line.newParser()
	parser.Stdout = &out
	parser.Exit = func(int) {}
	_ = line.parse(parser, append(command, "-help")) // parsing continues after Exit, and misses the arguments
	return out.String()
}

var (
	placeholder = regexp.MustCompile(`^[A-Z]+(=[A-Z]+)?$`)
	sentence    = regexp.MustCompile(`^[A-Z].*\.$`)
	// kongNotation matches what kong prints by default: two dashes, -lab=LAB, <path>, the names of Go types, and
	// a list of lists.
	kongNotation = regexp.MustCompile(`--[a-z]|-[a-z]+=|<[a-z-]+>|\b(STRING|U?INT|FLOAT|KEY)\b|(,\.\.\.){2}|…`)
)

// Each command has a group and one line in the list of commands.
func TestHelpListsEachCommandInAGroup(t *testing.T) {
	help := helpOf(t)
	require.NotRegexp(t, kongNotation, help)
	for _, command := range newCommandLine().newParser().Model.Children {
		require.NotNil(t, command.Group, command.Name)
		require.Contains(t, groups, command.Group.Key, command.Name)
		require.Regexp(t, sentence, command.Help, command.Name)
		if !command.Hidden {
			require.Regexp(t, `(?m)^  `+command.Name+` +`+regexp.QuoteMeta(command.Help)+`$`, help)
		}
	}
}

// The help of each command has all its flags with one dash, and a placeholder for each value.
func TestHelpOfEachCommand(t *testing.T) {
	model := newCommandLine().newParser().Model
	for _, command := range model.Children {
		t.Run(command.Name, func(t *testing.T) {
			help := helpOf(t, command.Name)
			require.NotRegexp(t, kongNotation, help)
			require.NotContains(t, help, "”", "kong prints two apostrophes as a quotation mark")
			for _, argument := range command.Positional {
				require.Regexp(t, sentence, argument.Help, argument.Name)
				require.Contains(t, help, strings.ToUpper(argument.Name))
			}
			for _, flags := range command.AllFlags(true) {
				for _, flag := range flags {
					requireFlagInHelp(t, flag, help)
				}
			}
		})
	}
}

func requireFlagInHelp(t *testing.T, flag *kong.Flag, help string) {
	t.Helper()
	require.Regexp(t, sentence, flag.Help, flag.Name)
	typed := "-" + flag.Name
	if !flag.IsBool() {
		require.Regexp(t, placeholder, flag.PlaceHolder, "the placeholder of -%s", flag.Name)
		typed += " " + flag.PlaceHolder
	}
	require.Regexp(t, `(?m)^ +(-\w, )?`+typed+`\b`, help)

	// Public tests earn points, too. Only this flag is about the hidden ones alone.
	if flag.Name != "hidden" {
		require.NotContains(t, flag.Help, "hidden", flag.Name)
	}
}

func TestLongFlagsMayHaveOneDash(t *testing.T) {
	got := longFlags(strings.Fields("grade -lab x -runs=3 --jobs 2 -o out -v dir - -- -lab"))
	require.Equal(t, strings.Fields("grade --lab x --runs=3 --jobs 2 -o out -v dir - -- -lab"), got)
}

// leftOutIfShort matches the end of a script that -short leaves out.
var leftOutIfShort = regexp.MustCompile(`(?s)\[short\] (skip|stop).*`)

// make test runs each command in a script, on the toy course or on the real one.
func TestEachCommandHasAScript(t *testing.T) {
	var scripts string
	for _, pattern := range []string{"testdata/scripts/*.txtar", "../testdata/scripts/*.txtar"} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		for _, file := range files {
			scripts += leftOutIfShort.ReplaceAllString(runnertest.ReadText(t, file), "")
		}
	}
	for _, command := range newCommandLine().newParser().Model.Children {
		runs := regexp.MustCompile(`(?m)^(! )?grader ` + command.Name + `( |$)`)
		require.True(t, runs.MatchString(scripts), "no script runs grader %s with -short", command.Name)
	}
}
