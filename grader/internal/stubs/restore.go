package stubs

import (
	"context"
	"os/exec"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
)

// RestoreCommands returns the git commands that bring back the stubs in the course's folder root, without losing any
// work. paths lists the solved files or, if they are unknown, the labs' folders. It returns nil if the history doesn't
// show how to restore them.
func RestoreCommands(ctx context.Context, root string, paths []string) (commands []string) {
	git := repository(func(args ...string) string {
		cmd := exec.CommandContext(ctx, "git", args...)
		cmd.Dir = root
		out, _ := cmd.Output()
		return string(out)
	})
	if git("ls-files", "--", "go.mod") == "" { // an installed copy, perhaps inside another repository
		return nil
	}
	var uncommitted []string
	for _, name := range paths {
		isEdited := git("--no-optional-locks", "status", "--porcelain", "--untracked-files=normal", "--", name) != ""
		if isEdited {
			uncommitted = append(uncommitted, format.Quote(name))
		}
		if committed := git.file("HEAD", name); isEdited && (len(committed) == 0 || IsStub(committed)) {
			continue
		}
		command := git.undoCommand(name)
		if command == "" {
			return nil
		}
		commands = append(commands, command)
	}
	if uncommitted != nil { // a plain "git stash" would also take away uncommitted settings
		commands = slices.Insert(commands, 0, "git stash push -u -- "+strings.Join(uncommitted, " "))
	}
	return commands
}

// A repository runs a git command and returns its output, which is empty if the command fails.
type repository func(args ...string) string

// file returns a file's contents in a commit. They are empty if the commit has no such file.
func (git repository) file(commit, name string) []byte {
	return []byte(git("cat-file", "blob", commit+":./"+name))
}

// undoCommand returns the command that undoes the committed work in a file, or "" if it can't find one.
func (git repository) undoCommand(name string) string {
	all := strings.Fields(git("rev-list", "HEAD", "--", name))
	local := strings.Fields(git("rev-list", "HEAD", "--not", "--remotes", "--", name))

	// The first steps of a solution can still look like a stub, so prefer a version that came with the clone.
	cloned := slices.DeleteFunc(slices.Clone(all), func(commit string) bool { return slices.Contains(local, commit) })
	for _, commit := range slices.Concat(cloned, local) {
		if IsStub(git.file(commit, name)) {
			return "git restore --source=" + commit[:12] + " " + format.Quote(name)
		}
	}
	if len(all) == 0 || path.Ext(name) != ".go" {
		return ""
	}
	if isNewerThanLab := git("ls-tree", all[len(all)-1]+"^", "--", path.Dir(name)) != ""; isNewerThanLab {
		return "git rm " + format.Quote(name)
	}
	return ""
}
