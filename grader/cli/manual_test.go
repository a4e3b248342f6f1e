package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

var (
	graderCommand = regexp.MustCompile("(?:go run \\./grader|`grader) ([a-z][a-z0-9]*)([^`\n]*)")
	flagOf        = regexp.MustCompile(` -([a-z][a-z-]*)`)
	makeCommand   = regexp.MustCompile("(?m)(?:^|`)make ([a-z-]+)")
)

// All commands on the staff's pages exist, with their flags.
func TestPagesNameCommandsThatThereAre(t *testing.T) {
	root := runnertest.Root(t)
	parser := newCommandLine().newParser()
	flags := make(map[string][]string)
	for _, command := range parser.Model.Children {
		flags[command.Name] = nil
		for _, flag := range command.Flags {
			flags[command.Name] = append(flags[command.Name], flag.Name, string(flag.Short))
		}
	}
	pages := []string{filepath.Join(root, "README.md")}
	for _, pattern := range []string{"grader/docs/*.md", "grader/docs/*/*.md"} {
		found, err := filepath.Glob(filepath.Join(root, pattern))
		require.NoError(t, err)
		require.NotEmpty(t, found)
		pages = append(pages, found...)
	}
	var targets strings.Builder
	for _, file := range []string{"Makefile", "grader/staff.mk"} {
		text, err := os.ReadFile(filepath.Join(root, file))
		require.NoError(t, err)
		targets.Write(text)
	}
	for _, page := range pages {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		shown := graderCommand.FindAllStringSubmatch(string(text), -1)
		for _, m := range shown {
			require.Contains(t, flags, m[1], "%s: %s", page, m[0])
			for _, flag := range flagOf.FindAllStringSubmatch(m[2], -1) {
				require.Contains(t, flags[m[1]], flag[1], "%s: %s", page, m[0])
			}
		}
		for _, m := range makeCommand.FindAllStringSubmatch(string(text), -1) {
			require.Regexp(t, `(?m)^([a-z-]+ )*`+m[1]+`( [a-z-]+)*:`, targets.String(), "%s: make %s", page, m[1])
		}
	}
}

var graderLine = regexp.MustCompile(`(?m)^(?:exec "\S*/|ExecStart=\S*/)?grader"? ([a-z].*)$`)

// The commands on the page about several computers exist, with these flags.
func TestThePageOnManyMachines(t *testing.T) {
	page, err := os.ReadFile("../docs/many-machines.md")
	require.NoError(t, err)
	services, err := os.ReadFile("../docs/reference/worker-services.md")
	require.NoError(t, err)
	t.Setenv(store.AddressVariable, "postgres://db/grades")
	lines := graderLine.FindAllStringSubmatch(string(page)+string(services), -1)
	require.Len(t, lines, 6)
	for _, m := range lines {
		line := m[1]
		parsed := newCommandLine()
		require.NoError(t, parsed.parse(parsed.newParser(), strings.Fields(line)), line)
	}
}
