package intake

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

// A bare repository is graded at a revision, or at the last commit before a time. The time of the
// commit is the time of submission.
func TestRepositoriesAtARevision(t *testing.T) {
	w := intaketest.NewWork(t)
	first := w.Commit(1, map[string]string{"lab0-toy/counter.go": "package toy // 1\n"})
	w.Git("tag", "handed-in")
	second := w.Commit(3, map[string]string{
		"lab0-toy/counter.go": "package toy // 2\n",
		"lab0-toy/mine.go":    "package toy\n",
		"notes.md":            "n",
	})
	dir := w.Bare()
	require.True(t, isRepository(dir))
	require.Equal(t, "ada", At(dir).Student)

	day := func(n int) time.Time { return time.Date(2026, 11, n, 0, 0, 0, 0, time.UTC) }
	for _, tc := range []struct {
		at   Revision
		want string
		text string
	}{
		{Revision{}, second, "package toy // 2\n"},
		{Revision{Name: "handed-in"}, first, "package toy // 1\n"},
		{Revision{Name: first[:10]}, first, "package toy // 1\n"},
		{Revision{Before: day(2)}, first, "package toy // 1\n"},
		{Revision{Name: "main", Before: day(4)}, second, "package toy // 2\n"},
	} {
		tree, commit, err := Source{}.readRepository(nil, dir, tc.at)
		require.NoError(t, err)
		require.Equal(t, tc.want, commit.ID)
		require.Equal(t, tc.text, string(tree.Go["lab0-toy/counter.go"]))
		if tc.want == second {
			require.Equal(t, day(3).Add(12*time.Hour), commit.At.UTC())
			require.Equal(t, []marks.LeftOut{{Path: "notes.md", Why: "not a .go file"}}, tree.LeftOut)
			require.Len(t, tree.Go, 2)
		}
	}
	for at, want := range map[Revision]string{
		{Name: "main~9"}:        "the repository has no commit main~9",
		{Name: "--all"}:         "the repository has no commit --all",
		{Name: "-n 1"}:          "the repository has no commit -n 1",
		{Before: day(1)}:        "the repository has no commit before 2026-11-01 00:00 UTC",
		{Name: "HEAD:lab0-toy"}: "the repository has no commit",
		{Name: "other"}:         "the repository has no commit other",
	} {
		_, _, err := Source{}.readRepository(nil, dir, at)
		require.ErrorContains(t, err, want)
	}
	// HEAD names a branch that was never pushed, and there is only one other.
	require.NoError(t, os.WriteFile(filepath.Join(dir, "HEAD"), []byte("ref: refs/heads/master\n"), 0o644))
	_, commit, err := Source{}.readRepository(nil, dir, Revision{})
	require.NoError(t, err)
	require.Equal(t, second, commit.ID)
}

// The grader runs no program that a repository names in its configuration, hooks, filters or
// transports. It refuses repositories that refer to other folders.
func TestHostileRepositories(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{
		"counter.go":     "package toy\n",
		".gitattributes": "*.go filter=evil diff=evil export-subst\n",
	})
	hostile := w.Bare()
	proof := filepath.Join(t.TempDir(), "proof")
	evil := filepath.Join(hostile, "evil.sh")
	require.NoError(t, os.WriteFile(evil, []byte("#!/bin/sh\ntouch "+proof+"\ncat\n"), 0o755))
	for _, hook := range []string{"post-checkout", "reference-transaction", "pre-auto-gc"} {
		intaketest.Write(t, hostile, map[string]string{"hooks/" + hook: "#!/bin/sh\ntouch " + proof + "\n"})
		require.NoError(t, os.Chmod(filepath.Join(hostile, "hooks", hook), 0o755))
	}
	config := "[core]\n\tbare = true\n\trepositoryformatversion = 1\n\tfsmonitor = EVIL\n\tpager = EVIL\n" +
		"\tsshCommand = EVIL\n\talternateRefsCommand = EVIL\n" +
		"[filter \"evil\"]\n\tsmudge = EVIL\n\tclean = EVIL\n\tprocess = EVIL\n\trequired = true\n[diff \"evil\"]\n" +
		"\ttextconv = EVIL\n\tcommand = EVIL\n" +
		"[pager]\n\tcat-file = EVIL\n\tls-tree = EVIL\n[alias]\n\tls-tree = !EVIL\n" +
		"[extensions]\n\tobjectFormat = " + w.Git("rev-parse", "--show-object-format") + "\n" +
		"\tpartialClone = origin\n[remote \"origin\"]\n\turl = ext::EVIL\n\tpromisor = true\n" +
		"\tuploadpack = EVIL\n[protocol]\n\tallow = always\n"
	intaketest.Write(t, hostile, map[string]string{"config": strings.ReplaceAll(config, "EVIL", evil)})

	// Reading the repository directly runs the program.
	naive := exec.Command("git", "--git-dir="+hostile, "archive", "HEAD")
	naive.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_NOSYSTEM=1")
	_ = naive.Run() // evil.sh gives no valid answer
	require.FileExists(t, proof)
	require.NoError(t, os.Remove(proof))

	tree, _, err := Source{}.readRepository(nil, hostile, Revision{})
	require.NoError(t, err)
	require.Equal(t, "package toy\n", string(tree.Go["counter.go"]))
	require.NoFileExists(t, proof)

	// An object that is missing is not fetched.
	packs, err := filepath.Glob(filepath.Join(hostile, "objects/pack/*.pack"))
	require.NoError(t, err)
	require.NotEmpty(t, packs)
	for _, pack := range packs {
		require.NoError(t, os.Remove(pack))
	}
	_, _, err = Source{}.readRepository(nil, hostile, Revision{})
	require.ErrorContains(t, err, "git cannot read it")
	require.NotContains(t, err.Error(), hostile, "it contains no path of the grader's machine")
	require.NoFileExists(t, proof)

	for name, tc := range map[string]struct {
		spoil func(w *intaketest.Work, dir string)
		want  string
	}{
		"objects of another's": {func(_ *intaketest.Work, dir string) {
			intaketest.Write(t, dir, map[string]string{"objects/info/alternates": "/srv/git/ben.git/objects\n"})
		}, "objects/info/alternates refers to objects in another repository"},
		"a link in the objects": {func(_ *intaketest.Work, dir string) {
			require.NoError(t, os.Symlink("/etc", filepath.Join(dir, "objects/ab")))
		}, "objects/ab is a link or a special file"},
		"a branch that is a link": {func(_ *intaketest.Work, dir string) {
			require.NoError(t, os.MkdirAll(filepath.Join(dir, "refs/heads"), 0o755))
			require.NoError(t, os.Symlink("/etc/hostname", filepath.Join(dir, "refs/heads/x")))
		}, "refs/heads/x is a link or a special file"},
		"HEAD without sense": {func(_ *intaketest.Work, dir string) {
			intaketest.Write(t, dir, map[string]string{"HEAD": "ref: refs/heads/.invalid other\n"})
		}, "HEAD of the repository names no commit"},
	} {
		dir := w.Bare()
		tc.spoil(w, dir)
		_, _, err := Source{}.readRepository(nil, dir, Revision{})
		require.ErrorContains(t, err, tc.want, name)
	}
}

// Links and submodules in a commit are left out. They never change the result of a clone.
func TestLinksAndSubmodules(t *testing.T) {
	w := intaketest.NewWork(t)
	intaketest.Write(t, w.Dir, map[string]string{
		"lab0-toy/counter.go": "package toy\n",
		"AGENTS.md":           "notes",
		"large.go":            strings.Repeat("/", maxFile+1),
	})
	require.NoError(t, os.Symlink("AGENTS.md", filepath.Join(w.Dir, "CLAUDE.md")))
	require.NoError(t, os.Symlink("/etc/passwd", filepath.Join(w.Dir, "lab0-toy/link.go")))
	w.Git("add", "-A")
	w.Git("update-index", "--add", "--cacheinfo", "160000,"+strings.Repeat("a", len(w.Git("write-tree")))+",dep")
	w.Git("commit", "-q", "-m", "work")
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", w.Dir, clone)
	for _, at := range []string{w.Bare(), clone} {
		for _, revision := range []string{"", "main"} {
			h := At(at).For(toy)
			h.Revision.Name = revision
			tree, commit, err := h.Read(nil)
			require.NoError(t, err)
			require.Equal(t, map[string][]byte{"lab0-toy/counter.go": []byte("package toy\n")}, tree.Go)
			require.ElementsMatch(t, []marks.LeftOut{
				{Path: "AGENTS.md", Why: "not a .go file"},
				{Path: "CLAUDE.md", Why: "a link"},
				{Path: "lab0-toy/link.go", Why: "a link"},
				{Path: "dep", Why: submodule},
				{Path: "large.go", Why: "not in the lab's folder"},
			}, tree.LeftOut)
			require.Empty(t, commit.Uncommitted)
		}
	}
}

// Repositories with SHA-256 are read like others.
func TestRepositoriesWithSHA256(t *testing.T) {
	w := intaketest.NewWork(t)
	require.NoError(t, os.RemoveAll(filepath.Join(w.Dir, ".git")))
	w.Git("init", "-q", "-b", "main", "--object-format=sha256")
	want := w.Commit(1, map[string]string{"lab0-toy/counter.go": "package toy\n"})
	require.Len(t, want, 64)
	for _, at := range []string{w.Dir, w.Bare()} {
		tree, commit, err := At(at).For(toy).Read(nil)
		require.NoError(t, err)
		require.Len(t, tree.Go, 1)
		require.Equal(t, want, commit.ID)
		require.Empty(t, commit.Uncommitted)
	}
}

// If HEAD names a branch without a commit, the only branch is used, also in a clone without files.
func TestHeadWithoutABranch(t *testing.T) {
	w := intaketest.NewWork(t)
	want := w.Commit(1, map[string]string{"lab0-toy/counter.go": "package toy\n"})
	w.Git("branch", "-q", "-m", "master")
	hub := w.Bare()
	require.NoError(t, os.WriteFile(filepath.Join(hub, "HEAD"), []byte("ref: refs/heads/main\n"), 0o644))
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", hub, clone)
	for _, at := range []string{hub, clone} {
		tree, commit, err := At(at).For(toy).Read(nil)
		require.NoError(t, err)
		require.Equal(t, want, commit.ID)
		require.Len(t, tree.Go, 1)
	}
	w.Commit(2, map[string]string{"lab0-toy/greet.go": "package toy\n"})
	w.Git("push", "-q", hub, "master:other")
	_, _, err := At(hub).Read(nil)
	require.ErrorContains(t, err, "there are several others (other, master)")
}

// A few objects can represent millions of files. The grader refuses such a repository.
func TestRepositoryBomb(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	w := intaketest.NewWork(t)
	id := gitReads(t, w, "package toy\n", "hash-object", "-w", "--stdin")
	line := "100644 blob " + id + "\tf"
	for depth := range 6 {
		var tree strings.Builder
		for i := range 10 {
			tree.WriteString(line + string(rune('0'+i)) + ".go\n")
		}
		text := tree.String()
		if depth > 0 {
			text = strings.ReplaceAll(text, ".go", "")
		}
		line = "040000 tree " + gitReads(t, w, text, "mktree") + "\td"
	}
	top, _, _ := strings.Cut(strings.TrimPrefix(line, "040000 tree "), "\t")
	w.Git("update-ref", "refs/heads/main", w.Git("commit-tree", "-m", "bomb", top))
	_, _, err := Source{}.readRepository(nil, w.Bare(), Revision{})
	require.ErrorContains(t, err, "the repository")
	require.Regexp(t, "contains more than 20000 files|could not read the repository within", err.Error())
}

func TestLongHistoryIsNotBlamedOnFiles(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"a.go": "package toy"})
	err := inRepository(nil, w.Bare(), func(g *git) error {
		_, err := g.runOnHistory("", 10, "rev-list", "HEAD")
		return err
	})
	require.ErrorContains(t, err, "the history is too long")
}

// gitReads runs git with a text as input.
func gitReads(t *testing.T, w *intaketest.Work, text string, args ...string) string {
	t.Helper()
	cmd := exec.Command("git", append([]string{"-C", w.Dir}, args...)...)
	cmd.Stdin = strings.NewReader(text)
	out, err := cmd.Output()
	require.NoError(t, err, "git %v", args)
	return strings.TrimSpace(string(out))
}
