package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The printed command carries fixes from the solutions branch into solutions/ on main, and leaves the stubs alone.
func TestFixesOnTheSolutionsBranchAreCarriedOver(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs a shell")
	}
	for name, commands := range map[string]string{
		"two commits":         "git commit -m one lab1-toy/toy.go && git commit -m two && git switch main",
		"still on the branch": "git commit -m fix",
		"amended":             "git commit --amend --no-edit && git switch main",
		"merged with main":    "git commit -m fix && git merge --no-edit main && git switch main",
		"rebased":             "git commit -m fix && git rebase main && git switch main",
	} {
		t.Run(name, func(t *testing.T) {
			c := checkoutWithSolutions(t)
			const reference = "solutions/lab1-toy/toy.go"
			c.Tree[reference] = append([]byte("// Changed on main.\n"), c.Tree[reference]...)
			before := c.commitAll("later")
			c.shell(`git switch solutions && cd lab1-toy && echo '// Fixed.' | tee -a toy.go toy_test.go 'new file.go' &&
				rm tally.go && git add .`)
			c.shell(commands)

			c.shell(c.commandForFixes())
			require.Equal(t, []string{
				"M\tlab1-toy/toy_test.go",
				"A\tsolutions/lab1-toy/new file.go",
				"D\tsolutions/lab1-toy/tally.go",
				"M\t" + reference,
			}, strings.Split(c.do("diff-tree", "-r", "--name-status", before.Hash, "main"), "\n"))
			require.Equal(t, string(c.Tree[reference])+"// Fixed.", c.do("cat-file", "blob", "main:"+reference))
			require.Empty(t, c.do("status", "--porcelain"))
			_, err := c.Solutions(t.Context(), c.Repository, "solutions", before)
			require.NoError(t, err)
		})
	}

	t.Run("conflict", func(t *testing.T) {
		c := checkoutWithSolutions(t)
		c.shell(`echo '// One.' >>solutions/lab1-toy/toy.go && git commit -am one &&
			git switch solutions && echo '// Two.' >>lab1-toy/toy.go && git commit -am two`)
		c.shell("! (" + c.commandForFixes() + ")")
		require.Equal(t, "UU solutions/lab1-toy/toy.go", c.do("status", "--porcelain"))
		c.do("rev-parse", "--verify", "refs/heads/solutions")
	})
}

// checkoutWithSolutions returns a checkout that has the solutions branch, and settings that alter git diff's output.
func checkoutWithSolutions(t *testing.T) *checkout {
	config := filepath.Join(t.TempDir(), "gitconfig")
	const settings = "[user]\nname = Ada\nemail = ada@example.org\n[diff]\nnoprefix = true\n[color]\ndiff = always\n"
	require.NoError(t, os.WriteFile(config, []byte(settings), 0o644))
	t.Setenv("GIT_CONFIG_GLOBAL", config)
	c := newCheckout(t)
	_, err := c.Solutions(t.Context(), c.Repository, "solutions", c.head)
	require.NoError(t, err)
	return c
}

// commandForFixes returns the last line of the error with which the solutions branch is left alone.
func (c *checkout) commandForFixes() string {
	_, err := c.Solutions(c.t.Context(), c.Repository, "solutions", c.head)
	require.Error(c.t, err)
	return err.Error()[strings.LastIndex(err.Error(), "\n")+1:]
}

func (c *checkout) shell(command string) {
	c.t.Helper()
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = c.Repository.Dir
	out, err := cmd.CombinedOutput()
	require.NoError(c.t, err, "%s\n%s", command, out)
}
