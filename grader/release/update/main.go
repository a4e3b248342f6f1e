// Update merges a new release of the course into your work.
//
//	go run ./update URL [BRANCH]
//
// URL is the address of the repository in which the course publishes its releases,
// and BRANCH the branch with them, if it is not the main one. Commit your work first.
//
// Your files stay as they are. These are the .go files that lie directly in a lab's folder,
// except the public tests. New labs are added. If you and the course have changed the
// same lines of another file, the course's version replaces yours, and Update names
// the file.
//
// It does not matter whether you began with a clone, with the archive or with a
// template. If your repository and the course's have no commit in common, Update looks
// for the release that you began with and merges it first, without changing a file.
// After that, git can merge later releases by itself.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) < 2 || len(os.Args) > 3 || strings.HasPrefix(os.Args[1], "-") {
		fmt.Fprintln(os.Stderr, "Usage: go run ./update URL [BRANCH]\nURL is the address of the course's repository.")
		os.Exit(2)
	}
	if err := update(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "update:", err)
		os.Exit(1)
	}
}

// versionFile stores the version of the test framework. Every release contains it.
const versionFile = "labrpc/simtest/version.txt"

// news matches the lines in the message of a release that list what is new.
var news = regexp.MustCompile(`(?m)^(?:New|Changed|Removed): \PC+$`)

func update(from []string) error {
	const commit = "Commit your work and try again:\n    git add -A\n    git commit -m \"my work\""
	if _, err := os.Stat(versionFile); err != nil {
		return errors.New("run this in the folder that contains go.mod and the labs")
	}
	if _, err := git("rev-parse", "--git-dir"); err != nil {
		return fmt.Errorf("%w\nIf this folder is not in a repository yet, run git init. %s", err, commit)
	}
	mine, err := git("rev-parse", "--verify", "--quiet", "HEAD:./")
	if err != nil {
		return errors.New("this folder has not been committed yet. " + commit)
	}
	changed, err := git("status", "--porcelain", "--untracked-files=no")
	if err != nil {
		return err
	}
	if changed != "" {
		return fmt.Errorf("these files have uncommitted changes:\n%s\n%s", changed, commit)
	}

	if _, err := git(append([]string{"fetch", "--quiet", "--no-tags", "--"}, from...)...); err != nil {
		return err
	}
	release, err := git("rev-parse", "--verify", "FETCH_HEAD^{commit}")
	if err != nil {
		return err
	}
	version, err := git("show", release+":"+versionFile)
	if err != nil {
		return fmt.Errorf("%s does not contain a course release", strings.Join(from, " "))
	}
	if _, err := git("merge-base", "HEAD", release); err != nil {
		if err := join(mine, release); err != nil {
			return err
		}
	}
	if _, err := git("merge-base", "--is-ancestor", release, "HEAD"); err == nil {
		fmt.Printf("You already have the newest release of %s, version %s.\n", from[0], version)
		return nil
	}
	messages, err := git("log", "--reverse", "--format=%b", "HEAD.."+release)
	if err != nil {
		return err
	}
	replaced, err := merge(release)
	if err != nil {
		return err
	}
	fmt.Printf("Merged version %s. Your files are unchanged.\n", version)
	for _, line := range news.FindAllString(messages, -1) {
		fmt.Println(line)
	}
	if len(replaced) > 0 {
		fmt.Printf("These files were changed both by you and by the update. They have been replaced with the "+
			"course's version:\n    %s\nTo see your version: git show HEAD~1:./%s\n",
			strings.Join(replaced, "\n    "), replaced[0])
	}
	workflows, err := git("diff-tree", "-r", "--name-only", mine, "HEAD:./", "--", ".github/workflows")
	if workflows != "" {
		fmt.Printf("New GitHub workflows:\n%s\nIf GitHub rejects your next push because of them, add the "+
			"\"workflow\" scope in your access token's settings.\n", workflows)
	}
	return err
}

// join merges the release with which the student began, without changing a file. This is the release
// from which the student's files differ least. Of several it takes the oldest, because the later ones are
// then merged and not skipped.
func join(mine, newest string) error {
	commits, err := git("rev-list", "--reverse", "--topo-order", newest)
	if err != nil {
		return err
	}
	begun := ""
	fewest := 0
	for _, commit := range strings.Fields(commits) {
		different, err := git("diff-tree", "-r", "--name-only", commit, mine)
		if err != nil {
			return err
		}
		if n := len(strings.Fields(different)); begun == "" || n < fewest {
			begun, fewest = commit, n
		}
	}
	_, err = git("merge", "--quiet", "--strategy=ours", "--allow-unrelated-histories",
		"-m", "Begin with a release of the course", begun)
	return err
}

// yours matches the student's files and the public tests.
var yours = regexp.MustCompile(`^lab[0-9][^/]*/[^/]+\.go$`)

// isYours reports whether a file is the student's. The tests in own_test.go are.
func isYours(name string) bool {
	return yours.MatchString(name) && (!strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, "/own_test.go"))
}

// merge merges a release. It returns the files that both the student and the course had changed, and that
// were replaced by the course's version.
func merge(release string) (replaced []string, err error) {
	args := []string{"merge", "--quiet", "--ff", "-m", "Merge a release of the course", "-Xno-renames"}
	inside, err := git("rev-parse", "--show-prefix") // if the repository has more than the course
	if err != nil {
		return nil, err
	}
	if inside != "" {
		args = append(args, "-Xsubtree="+strings.TrimSuffix(inside, "/"))
	}
	_, failed := git(append(args, release)...)
	if failed == nil {
		return nil, nil
	}
	conflicts, err := git("ls-files", "--unmerged", "-z")
	if err != nil || conflicts == "" {
		return nil, errors.Join(failed, err)
	}
	shared := make(map[string]bool) // the files with a conflict; true if the student had the file from the course
	for _, entry := range strings.Split(conflicts, "\x00") {
		if about, name, ok := strings.Cut(entry, "\t"); ok {
			shared[name] = shared[name] || strings.HasSuffix(about, " 1")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(shared)) {
		// The course never changes a released stub. A conflict in a student's file means that the student
		// already had it, for example from a newer archive.
		side := "--ours"
		if shared[name] || !isYours(name) {
			side = "--theirs"
			replaced = append(replaced, name)
		}
		keep := "add"
		if _, err := git("checkout", side, "--", name); err != nil { // this side has removed it
			keep = "rm"
		}
		if _, err := git(keep, "--", name); err != nil {
			return nil, err
		}
	}
	_, err = git("commit", "--quiet", "--no-edit")
	return replaced, err
}

// git runs a git command and returns its output without the space at the end.
func git(args ...string) (string, error) {
	cmd := exec.Command("git", args...)
	var out, errs bytes.Buffer
	cmd.Stdin = os.Stdin
	cmd.Stdout = &out
	cmd.Stderr = &errs
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("git %s: %w\n%s", args[0], err, strings.TrimSpace(errs.String()+out.String()))
	}
	return strings.TrimRight(out.String(), " \r\n"), nil
}
