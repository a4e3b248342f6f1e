package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
	"distlabs/labrpc/internal/project"
)

var (
	// tutorialItem matches the name of a project's file, or a block with its language and its text.
	tutorialItem = regexp.MustCompile("(?s)`(project/\\w+\\.go)`|```(\\w*)\n(.*?)```")
	wholeScreen  = regexp.MustCompile(`(?s)── .*\nMore: [^\n]*\n`)
)

// TestTutorial follows the tutorial as a reader would, from an empty folder. It adds each block of Go to the file that
// was named last, applies each diff, and runs each command. The commands must print what the page shows, and the result
// must be the finished example. The flag -update rewrites the failure screens on the page.
func TestTutorial(t *testing.T) {
	if testing.Short() || runtime.GOOS == "windows" {
		t.Skip("the tutorial uses the race detector and shows Unix paths")
	}
	t.Parallel()
	root := filepath.Join(t.TempDir(), "world") // as in the module's path, so that stacks show the student's code
	for _, folder := range []string{"lab1-empty", project.Folder} {
		require.NoError(t, os.MkdirAll(filepath.Join(root, folder), 0o777))
	}
	require.NoError(t, writeModule(root))
	pagePath := filepath.Join("..", "..", "..", project.Tutorial)
	text, err := os.ReadFile(pagePath)
	require.NoError(t, err)
	page := string(text)

	files := make(map[string]string)
	var file, output string
	for _, item := range tutorialItem.FindAllStringSubmatch(page, -1) {
		file = cmp.Or(item[1], file)
		language, block := item[2], item[3]
		switch args, isCommand := strings.CutPrefix(block, "go tool lab "); {
		case language == "go":
			files[file] = strings.TrimPrefix(files[file]+"\n"+block, "\n")
		case language == "diff":
			files[file] = applyDiff(t, files[file], block)
		case isCommand:
			output = runOnFiles(t, root, files, strings.Fields(args))
		case *update && strings.HasPrefix(block, "── "):
			require.Regexp(t, wholeScreen, output)
			page = strings.Replace(page, block, wholeScreen.FindString(output), 1)
			require.NoError(t, os.WriteFile(pagePath, []byte(page), 0o666))
		case language == "text":
			require.Contains(t, output, block, "if only a screen's wording has changed, rerun with -update")
		}
	}
	require.Len(t, files, 2)
	for name, written := range files {
		finished, err := os.ReadFile(filepath.Join(filepath.Dir(pagePath), "twophase", filepath.Base(name)))
		require.NoError(t, err)
		require.Equal(t, string(finished), written, name)
	}
}

// applyDiff replaces the lines that a diff marks with - by those that it marks with +.
func applyDiff(t *testing.T, text, diff string) string {
	marked := make(map[byte]string)
	for line := range strings.Lines(diff) {
		marked[line[0]] += line[1:]
	}
	require.Equal(t, 1, strings.Count(text, marked['-']), "places that match this diff:\n%s", diff)
	return strings.Replace(text, marked['-'], marked['+'], 1)
}

// runOnFiles writes a project's files into a course, runs the command lab there, and returns its output.
func runOnFiles(t *testing.T, root string, files map[string]string, args []string) string {
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o666))
	}
	program, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = root
	cmd.Env = append(cmd.Environ(), asLab+"=1", "CI=", course.Variable+"=")
	out, err := cmd.CombinedOutput()
	require.Contains(t, []int{statusOK, statusFailed}, cmd.ProcessState.ExitCode(), "%v\n%s", err, out)
	require.NotRegexp(t, `points|handout|submi|grade|hidden|warning`, string(out))
	return string(out)
}
