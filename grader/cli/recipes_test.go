package cli

import (
	"os"
	"os/exec"
	"regexp"
	"slices"

	"github.com/rogpeppe/go-internal/testscript"
)

// runRecipe runs the shell block below a heading in the manual. Any further arguments are texts in the
// block, each followed by its replacement. If the shell isn't installed, it uses sh.
func runRecipe(ts *testscript.TestScript, mustFail bool, args []string) {
	shell, heading := args[0], args[1]
	var page []byte
	for _, name := range []string{"git.md", "releases.md", "adapting.md"} {
		text, err := os.ReadFile("../docs/" + name)
		ts.Check(err)
		page = append(page, text...)
	}
	block := regexp.MustCompile("(?s)## " + heading + "\n.*?```sh\n([^`]*)```").FindSubmatch(page)
	if block == nil {
		ts.Fatalf("the manual has no recipe below %q", heading)
	}
	if special := regexp.MustCompile("[#!\t]").Find(block[1]); special != nil {
		ts.Fatalf("the recipe contains %q, which behaves differently when pasted into a terminal", special)
	}
	ts.Check(os.WriteFile(ts.MkAbs("recipe.sh"), block[1], 0o644))
	for pair := range slices.Chunk(args[2:], 2) {
		replaceText(ts, false, []string{"recipe.sh", pair[0], pair[1]})
	}
	if _, err := exec.LookPath(shell); err != nil {
		shell = "sh"
	}
	if err := ts.Exec(shell, "recipe.sh"); !mustFail {
		ts.Check(err)
	} else if err == nil {
		ts.Fatalf("the recipe succeeded")
	}
}
