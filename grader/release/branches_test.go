package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A checkout is the toy course in a new repository.
type checkout struct {
	*Course
	*Repository
	t    *testing.T
	head Commit
}

func newCheckout(t *testing.T) *checkout {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("there is no git here")
	}
	for _, name := range []string{"GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"} { // as in a hook
		t.Setenv(name, "")
		require.NoError(t, os.Unsetenv(name))
	}
	c := &checkout{Course: toy(t), Repository: &Repository{Dir: t.TempDir()}, t: t}
	c.do("init", "-q", "-b", "main")
	c.head = c.commitAll("first")
	return c
}

// do runs git as a member of the staff.
func (c *checkout) do(args ...string) string {
	c.t.Helper()
	config := []string{"-c", "user.name=Ada Staff", "-c", "user.email=ada@example.org", "-c", "commit.gpgsign=false"}
	cmd := exec.Command("git", append(config, args...)...)
	cmd.Dir = c.Repository.Dir
	cmd.Env = append(os.Environ(), "GIT_COMMITTER_DATE=1764000000 +0100", "GIT_AUTHOR_DATE=1764000000 +0100")
	out, err := cmd.CombinedOutput()
	require.NoError(c.t, err, string(out))
	return strings.TrimSpace(string(out))
}

// commitAll writes the course's files and commits them.
func (c *checkout) commitAll(message string) Commit {
	c.t.Helper()
	for name, text := range c.Tree {
		at := filepath.Join(c.Repository.Dir, name)
		require.NoError(c.t, os.MkdirAll(filepath.Dir(at), 0o755))
		require.NoError(c.t, os.WriteFile(at, text, 0o644))
	}
	c.do("add", "-A")
	c.do("commit", "-q", "-m", message)
	head, err := c.Commit(c.t.Context(), "HEAD")
	require.NoError(c.t, err)
	return head
}

// at returns a file of a branch, and whether it is there.
func (c *checkout) at(branch, name string) (string, bool) {
	tip, err := c.tip(c.t.Context(), branch)
	require.NoError(c.t, err)
	files, err := c.Files(c.t.Context(), *tip)
	require.NoError(c.t, err)
	text, ok := files[name]
	return string(text), ok
}

func (c *checkout) grow(o Options) Grown {
	c.t.Helper()
	grown, err := released(c.t, c.Course, o).Grow(c.t.Context(), c.Repository, "student", c.head)
	require.NoError(c.t, err)
	return grown
}

// growNext is like grow, but builds on the previous release, as the release command does.
func (c *checkout) growNext(o Options) Grown {
	c.t.Helper()
	r, err := c.Next(c.t.Context(), c.Repository, "student", o)
	require.NoError(c.t, err)
	require.NoError(c.t, r.Check())
	grown, err := r.Grow(c.t.Context(), c.Repository, "student", c.head)
	require.NoError(c.t, err)
	return grown
}

// untouched fails if run changes the working tree or the index.
func (c *checkout) untouched(run func()) {
	c.t.Helper()
	readme := filepath.Join(c.Repository.Dir, "README.md")
	require.NoError(c.t, os.WriteFile(readme, []byte("half done\n"), 0o644))
	c.do("add", "README.md")
	require.NoError(c.t, os.WriteFile(readme, []byte("being written\n"), 0o644))
	before, staged := c.do("status", "--porcelain"), c.do("diff", "--cached")
	run()
	require.Equal(c.t, before, c.do("status", "--porcelain"))
	require.Equal(c.t, staged, c.do("diff", "--cached"))
	require.Equal(c.t, "refs/heads/main", c.do("symbolic-ref", "HEAD"))
	text, err := os.ReadFile(readme)
	require.NoError(c.t, err)
	require.Equal(c.t, "being written\n", string(text))
}

// The branch of solutions is main with the references instead of the stubs. It is the same each time, and
// nothing else in the repository changes.
func TestSolutionsBranch(t *testing.T) {
	c := newCheckout(t)
	var first, second Commit
	c.untouched(func() {
		var err error
		first, err = c.Solutions(t.Context(), c.Repository, "solutions", c.head)
		require.NoError(t, err)
		second, err = c.Solutions(t.Context(), c.Repository, "solutions", c.head)
		require.NoError(t, err)
	})
	require.Equal(t, first, second)
	require.Equal(t, c.head.Hash, c.do("rev-parse", "solutions^"))
	text, _ := c.at("solutions", "lab1-toy/toy.go")
	require.Equal(t, string(c.Tree["solutions/lab1-toy/toy.go"]), text)
	_, added := c.at("solutions", "lab1-toy/tally.go")
	require.True(t, added)
	require.Equal(t, "lab1-toy/tally.go\nlab1-toy/toy.go\nlab2-shop/shop.go",
		c.do("diff", "--name-only", "main", "solutions", "--"))

	other := newCheckout(t)
	again, err := other.Solutions(t.Context(), other.Repository, "solutions", other.head)
	require.NoError(t, err)
	require.Equal(t, first, again, "the commit does not depend on the repository")
}

// A branch with other work on it, or one that is checked out, is not changed.
func TestBranchesOfOthersAreLeftAlone(t *testing.T) {
	c := newCheckout(t)
	c.do("branch", "student")
	r := released(t, c.Course, Options{})
	_, err := r.Grow(t.Context(), c.Repository, "student", c.head)
	require.ErrorContains(t, err, "branch student ends with a commit that was not made by a release")
	require.Equal(t, c.head.Hash, c.do("rev-parse", "student"))

	_, err = c.Solutions(t.Context(), c.Repository, "solutions", c.head)
	require.NoError(t, err)
	c.do("checkout", "-q", "-f", "solutions", "--")
	_, err = c.Solutions(t.Context(), c.Repository, "solutions", c.head)
	require.ErrorContains(t, err, "branch solutions is checked out")

	_, err = c.Next(t.Context(), c.Repository, "two words", Options{})
	require.Error(t, err)
	_, err = c.Commit(t.Context(), "nonsense")
	require.ErrorContains(t, err, `"nonsense"`)
}

// Each release that changes something adds a commit to the branch of students. A student who merges it
// gets the course's files and keeps their own, even if the stub has changed.
func TestStudentsMerge(t *testing.T) {
	c := newCheckout(t)
	var first Grown
	c.untouched(func() { first = c.grow(Options{Labs: []string{"lab1-toy"}, Parts: []string{"1A"}}) })
	require.True(t, first.New)
	require.False(t, c.grow(Options{Labs: []string{"lab1-toy"}, Parts: []string{"1A"}}).New, "nothing has changed")
	require.Equal(t, "1", c.do("rev-list", "--count", "student"))
	require.NotContains(t, c.do("log", "--format=%an%ae%cn%ce%B", "student", "--"), "Staff")

	c.do("checkout", "-q", "-f", "-b", "grace", "student")
	own := filepath.Join(c.Repository.Dir, "lab1-toy", "toy.go")
	solution := []byte("package toy\n\nfunc Count(words []string) int { return len(words) }\n")
	require.NoError(t, os.WriteFile(own, solution, 0o644))
	c.do("commit", "-q", "-am", "my count")

	stub := string(c.Tree["lab1-toy/toy.go"])
	c.Tree["lab1-toy/toy.go"] = []byte(strings.ReplaceAll(stub, "the number of words", "how many words there are"))
	c.Tree["lab1-toy/toytest/rules.go"] = []byte("// Package toytest has better rules.\npackage toytest\n")
	delete(c.Tree, "lab1-toy/toyapi/api.go")
	second := c.grow(Options{})
	require.True(t, second.New)
	require.Equal(t, []string{"lab1-toy/toy.go"}, second.Kept)
	require.Equal(t, first.Commit.Hash, c.do("rev-parse", "student^"))

	c.do("merge", "-q", "--no-edit", "student")
	text, err := os.ReadFile(own)
	require.NoError(t, err)
	require.Contains(t, string(text), "return len(words)")
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(c.Repository.Dir, name))
		require.NoError(t, err)
		return string(text)
	}
	require.Contains(t, read("lab1-toy/toytest/rules.go"), "better rules")
	require.Contains(t, read("lab1-toy/toy_test.go"), "TestFigure7_1B")
	require.Contains(t, read("lab2-shop/shop.go"), "Your code here", "a new lab's stubs come with the merge")
	require.NoFileExists(t, filepath.Join(c.Repository.Dir, "lab1-toy", "toyapi", "api.go"))

	// A removed stub remains on the branch, and a released lab cannot be removed.
	delete(c.Tree, "lab2-shop/shop.go")
	c.Tree["lab2-shop/store.go"] = []byte("package shop\n\n// Your code here (2A).\n")
	c.grow(Options{})
	_, there := c.at("student", "lab2-shop/shop.go")
	require.True(t, there)
	tip := c.do("rev-parse", "student")
	onlyToy := released(t, c.Course, Options{Labs: []string{"lab1-toy"}})
	_, err = onlyToy.Grow(t.Context(), c.Repository, "student", c.head)
	require.ErrorContains(t, err, "branch student includes lab2-shop")
	require.Equal(t, tip, c.do("rev-parse", "student"))
}

// Students are told once about each correction of a released stub, and can read its new text from then on.
func TestStudentsLearnOfCorrectedStubs(t *testing.T) {
	const stub, copied = "lab1-toy/toy.go", "handouts/corrected/lab1-toy/toy.go.txt"
	c := newCheckout(t)
	frozen := string(c.Tree[stub])
	release := func(text string) Grown {
		c.Tree[stub] = []byte(text)
		next, err := c.Next(t.Context(), c.Repository, "student", Options{})
		require.NoError(t, err)
		require.NoError(t, next.AddSite())
		grown, err := next.Grow(t.Context(), c.Repository, "student", c.head)
		require.NoError(t, err)
		return grown
	}
	require.NotContains(t, release(frozen).News, stub)

	for _, text := range []string{frozen + "\n// First.\n", frozen + "\n// Second.\n", frozen} {
		require.Regexp(t, `^Changed: .*`+stub+`.*`+copied+`\)$`, release(text).News)
		require.Equal(t, strings.TrimSpace(frozen), c.do("show", "student:"+stub))
		require.Equal(t, strings.TrimSpace(text), c.do("show", "student:"+copied))
		require.Contains(t, c.do("show", "student:README.md"), copied)
		require.False(t, release(text).New)

		c.Tree["lab1-toy/toytest/rules.go"] = append(c.Tree["lab1-toy/toytest/rules.go"], "\n// More.\n"...)
		require.NotContains(t, release(text).News, stub)
	}
}

// A release can be undone unless it was pushed. After that, a release of fewer labs is possible.
func TestUndoARelease(t *testing.T) {
	c := newCheckout(t)
	one := Options{Labs: []string{"lab1-toy"}}
	first := c.grow(one)
	second := c.grow(Options{})
	undone, err := c.Undo(t.Context(), "student")
	require.NoError(t, err)
	require.Equal(t, second.Commit, undone.Commit)
	require.Equal(t, first.Commit.Hash, c.do("rev-parse", "student"))
	require.False(t, c.growNext(one).New)

	course := t.TempDir()
	c.do("init", "-q", "--bare", course)
	c.do("remote", "add", "students", course)
	c.do("push", "-q", "students", "student:main")
	_, err = c.Undo(t.Context(), "student")
	require.ErrorContains(t, err, "published to students/main")
	c.do("remote", "remove", "students")
	_, err = c.Undo(t.Context(), "student")
	require.NoError(t, err)
	require.Empty(t, c.do("branch", "--list", "student"))
	_, err = c.Undo(t.Context(), "student")
	require.ErrorContains(t, err, "no branch student")
}

func TestUndoAfterABackup(t *testing.T) {
	c := newCheckout(t)
	c.addRemote("origin")
	students := c.addRemote("students")
	one := Options{Labs: []string{"lab1-toy"}}
	first := c.growNext(one)
	c.growNext(Options{})
	c.do("push", "-q", "origin", "main", "student")
	for _, isFirst := range []bool{false, true} {
		undone, err := c.Undo(t.Context(), "student")
		require.NoError(t, err)
		require.Equal(t, []string{"origin"}, undone.Backups)
		require.Equal(t, !isFirst, c.HasReleased(t.Context(), "student", "lab1-toy"))
		require.False(t, c.HasReleased(t.Context(), "student", "lab2-shop"))
	}
	require.Equal(t, first, c.growNext(one), "the backup doesn't bring the second release back")

	c.do("push", "-q", students, "student:main") // like a colleague's push, this leaves no trace here
	_, err := c.Undo(t.Context(), "student")
	require.ErrorContains(t, err, "published to students/main")
}

func TestACloneContinuesTheSharedReleases(t *testing.T) {
	c := newCheckout(t)
	first := c.growNext(Options{Labs: []string{"lab1-toy"}, Reference: []string{"lab1-toy"}})
	colleague := &checkout{Course: c.Course, Repository: &Repository{Dir: t.TempDir()}, t: t, head: c.head}
	colleague.do("clone", "-q", c.Repository.Dir, ".")
	require.False(t, colleague.growNext(Options{Labs: []string{"lab1-toy"}}).New)
	require.Equal(t, first.Commit.Hash, colleague.do("rev-parse", "student"))

	second := c.growNext(Options{})
	colleague.do("fetch", "-q")
	require.Equal(t, second.Commit, colleague.growNext(Options{Labs: []string{"lab1-toy"}}).Commit)
}

// A release adds what was requested, and withdraws no lab or part.
func TestReleasesOnlyAdd(t *testing.T) {
	c := newCheckout(t)
	c.Labs[1].On = nil
	c.growNext(Options{Labs: []string{"lab1-toy"}, Parts: []string{"1A"}})
	require.Equal(t, "New: lab2-shop", c.growNext(Options{Labs: []string{"lab2-shop"}}).News)
	require.Contains(t, c.growNext(Options{Labs: []string{"lab1-toy"}, Parts: []string{"1B"}}).News, "tests for 1B")
	require.False(t, c.growNext(Options{}).New, "students have everything")

	c.Course = toyWith(t, "labs: {lab2-shop: {}}")
	require.NotContains(t, c.growNext(Options{}).News, "Removed")
	handout, _ := c.at("student", "handouts/lab1-toy.md")
	require.Regexp(t, `1A one \| 0 \|\n\| 1B many.* \| 0 \|`, handout, "parts that left the course earn nothing")
}

// A solution is handed out only if its lab is named. Later releases keep it, with or without changes, and
// do not hand out another.
func TestSolutionsStayHandedOut(t *testing.T) {
	c := newCheckout(t)
	const solution = "reference/lab1-toy/toy.go"
	one := []string{"lab1-toy"}
	c.growNext(Options{Labs: one})
	_, there := c.at("student", solution)
	require.False(t, there)

	require.Contains(t, c.growNext(Options{Labs: one, Reference: one}).News, "our solution to lab1-toy")
	c.Tree["solutions/lab1-toy/toy.go"] = append(c.Tree["solutions/lab1-toy/toy.go"], "\n// Corrected.\n"...)
	c.growNext(Options{})
	text, _ := c.at("student", solution)
	require.Contains(t, text, "Corrected")
	readme, _ := c.at("student", "README.md")
	require.Contains(t, readme, "reference/lab1-toy")
	_, there = c.at("student", "reference/lab2-shop/shop.go")
	require.False(t, there)
	text, _ = c.at("student", "lab1-toy/toy.go")
	require.Contains(t, text, "Your code here", "students' files stay as they are")
}

// The message of a release lists what is new for students.
func TestMessageOfAReleaseSaysWhatIsNew(t *testing.T) {
	c := newCheckout(t)
	one := []string{"lab1-toy"}
	require.Equal(t, "New: lab1-toy", c.grow(Options{Labs: one, Parts: []string{"1A"}}).News)
	require.Equal(t, "New: public tests for 1B, lab1-toy/more_test.go, lab1-toy/schedules/nothing.json\n"+
		"Changed: lab1-toy/toy_test.go", c.grow(Options{Labs: one}).News)

	c.Tree["lab1-toy/toy_test.go"] = append(c.Tree["lab1-toy/toy_test.go"], "\n// Better.\n"...)
	c.Tree["lab1-toy/toy.go"] = append(c.Tree["lab1-toy/toy.go"], "\n// A stub that changed.\n"...)
	delete(c.Tree, "lab1-toy/toyapi/api.go")
	const news = "New: lab2-shop, our solution to lab1-toy in reference/lab1-toy\nChanged: lab1-toy/toy_test.go\n" +
		"Removed: lab1-toy/toyapi/api.go"
	require.Equal(t, news, c.grow(Options{Reference: one}).News)
	require.Contains(t, c.do("log", "-1", "--format=%B", "student", "--"), "\n"+news+"\n")

	c.Tree["labrpc/doc.go"] = []byte("// Package labrpc is a better network.\npackage labrpc\n")
	require.Equal(t, "Changed: the test framework", c.grow(Options{Reference: one}).News)
	require.Empty(t, c.grow(Options{Reference: one}).News)
}

// Students may keep a report in a lab's README, so a release adds that file only with its lab, and never changes it.
func TestALabsReadmeComesOnlyWithItsLab(t *testing.T) {
	c := newCheckout(t)
	version := c.Version()
	delete(c.Tree, "lab1-toy/README.md")
	require.Equal(t, version, c.Version())
	c.growNext(Options{Labs: []string{"lab1-toy"}})

	c.Tree["lab1-toy/README.md"] = []byte("Too late.\n")
	require.Equal(t, "New: lab2-shop", c.growNext(Options{}).News)
	_, added := c.at("student", "lab1-toy/README.md")
	require.False(t, added)
	text, _ := c.at("student", "lab2-shop/README.md")
	require.Equal(t, "Edit [shop.go](shop.go).\n", text)

	c.Tree["lab2-shop/README.md"] = []byte("Better.\n")
	require.False(t, c.growNext(Options{}).New)
	delete(c.Tree, "lab2-shop/README.md")
	require.False(t, c.growNext(Options{}).New)

	c.Labs[0].Given = append(c.Labs[0].Given, "README.md")
	require.Equal(t, "New: lab1-toy/README.md", c.growNext(Options{}).News, "a given file is the course's")
}
