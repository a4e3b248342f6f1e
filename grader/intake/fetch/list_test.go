package fetch

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
)

func listWith(t *testing.T, text string) *List {
	t.Helper()
	require.NoError(t, os.WriteFile(defaultList, []byte(text), 0o600))
	l, err := Class{List: defaultList, Folder: "submissions"}.ReadList()
	require.NoError(t, err)
	return l
}

func TestAcceptedForms(t *testing.T) {
	t.Chdir(t.TempDir())
	intaketest.Write(t, ".", map[string]string{"my class, #1; a/ada/HEAD": ""})
	for _, address := range []string{
		"https://example.org/course/ada.git",
		"https://ta:a,b;c #'^@example.org/course/ada/",
		"git@example.org:ada.git",
		"git@example.org:my class/ada.git",
		"/srv/ada/.git",
		"my class, #1; a/ada",
	} {
		for _, form := range []string{
			"ada %", "  ada \t %  \r\n", "ada\u00a0%", "ada,%", "ada, %", "ada ; %", `"ada","%"`, `"ada" %`, `'ada' '%'`, "“ada” “%”",
			"ada % # Ada's, late", `ada;"%";# late`, `ada,"%",,` + "\n,,,", "%", `"%" # late`, "ada %\nada %",
			"name url\nada %", "\ufeffStudent,Repository URL\rada,%\r", "sep=;\nKennung;Link\nada;%", "# class\nssh_url\n%",
		} {
			text := strings.ReplaceAll(form, "%", address)
			l := listWith(t, text)
			assert.Empty(t, l.Mistakes, text)
			assert.Equal(t, []Repository{{Name: "ada", URL: address}}, l.Repositories, text)
			assert.Len(t, l.linesOf([]string{"ada"}), strings.Count(form, "%"), text)
		}
	}
}

func TestHeadings(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, heading := range []string{
		"NetID,GitHub", "Team,Git", "Email;SSH", "Team,Repository (SSH)", "student_id,repo_path", "Name,URL (ssh/https)",
		"Folder name,URL", `"Group","GitLab path"`, "team git", "Pair\tClone URL (SSH or HTTPS)",
	} {
		l := listWith(t, heading+"\nada,host/ada")
		assert.Empty(t, l.Mistakes, heading)
		assert.Equal(t, []Repository{{Name: "ada", URL: "host/ada"}}, l.Repositories, heading)
	}
}

func TestFolderNamesOmitPasswords(t *testing.T) {
	assert.Equal(t, "localhost", folderFor("https://u:12/secret@localhost"))
	assert.Equal(t, "ada", folderFor("https://u:12/secret@localhost/ada.git"))
	assert.Equal(t, "ada@uni", folderFor("https://localhost/ada@uni.git"))
}

func TestRefusedForms(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, address := range []string{"https://ta:secret@example.org/a.git", "git@example.org:a.git", "/srv/a", "host/a"} {
		for _, form := range []string{
			"Ada Adler %", "Ada Adler\t%", "Ada Adler,%", "Ada Adler; %", `"Ada Adler","%"`, "Adler, Ada,%", `"Adler, Ada" %`,
			"ada % 7001", "ada,%,ada@example.org", "ada;7001;%", "ada\t%\tben", "ada % n/a", "ada % %", `"ada","%","x"`,
			"% ada", "%,ada", "ada", "ada,", "Ada Adler", "ada,no repo yet", "ada,not on GitHub", "ada,repo (missing)",
		} {
			text := strings.ReplaceAll(form, "%", address)
			l := listWith(t, text+"\nben host/ben")
			if assert.Equal(t, []int{1}, l.Refused(), text) {
				assert.NotContains(t, l.Mistakes[0].Error(), "secret")
				assert.Equal(t, []Repository{{Name: "ben", URL: "host/ben"}}, l.Repositories, text)
				assert.Equal(t, l.lines[:1], l.linesOf([]string{"ada", "Ada Adler", "Adler, Ada", ""}), text)
				assert.Equal(t, l.lines[1:], l.linesOf([]string{"ben"}), text)
			}
		}
	}
}

func TestNamesAndURLsCanContainSeparators(t *testing.T) {
	t.Chdir(t.TempDir())
	fetched := []Repository{{"ada,", "host/ada"}, {`"ben"`, "host/ben"}, {"cleo", "unmounted disk/cleo #2"}}
	for _, r := range fetched {
		var record Record
		require.NoError(t, record.Add(time.Now(), r.URL, "", ""))
		require.NoError(t, record.Write("submissions/"+r.Name))
	}
	others := []Repository{{"dan,eve", "host:team"}, {"o'cat", "host:o'cat"}, {"name", "https://example.org/a,b;c#url"}}
	for _, r := range append(fetched, others...) {
		assert.Equal(t, []Repository{r}, listWith(t, r.Name+" "+r.URL).Repositories)
	}
}

func TestOneRepositoryUnderTwoNames(t *testing.T) {
	t.Chdir(t.TempDir())
	l := listWith(t, "ada git@example.org:c/a.git\nben https://example.org/c/b\ncleo https://token@example.org/c/a/")
	require.Len(t, l.Repositories, 3)
	require.Len(t, l.Warnings, 1)
	require.Contains(t, l.Warnings[0], "lines 1 and 3: ada and cleo")
}

func TestUnseenFollowsTheList(t *testing.T) {
	t.Chdir(t.TempDir())
	class := Class{Folder: "submissions"}
	expect := func(want Unseen) {
		t.Helper()
		got, err := UnseenIn(class.Folder)
		require.NoError(t, err)
		if len(got.Ambiguous) == 0 {
			got.Ambiguous = nil
		}
		require.Equal(t, want, got)
	}
	expect(Unseen{})

	intaketest.Write(t, class.Folder, map[string]string{"dan/.git/HEAD": ""})
	require.NoError(t, class.Register(t.Context(), listWith(t, "ada h:a\nada h:b\nCleo Cole h:c\ndan h:d\nh:e/lab\nh:f/lab")))
	expect(Unseen{
		Uncloned:   []string{"ada"},
		Unrecorded: []string{"dan"},
		Ambiguous:  map[string]Lines{"ada": {defaultList, []int{1, 2}}},
		Refused:    []Lines{{defaultList, []int{1, 2, 3, 5, 6}}},
	})
	require.NoError(t, ForgetLines(t.Context(), class.Folder, "ada", "Cleo Cole", "dan"))
	expect(Unseen{Refused: []Lines{{defaultList, []int{1, 2}}}})

	// A copy of the course has its own list.
	copied := t.TempDir()
	require.NoError(t, os.CopyFS(copied, os.DirFS(".")))
	t.Chdir(copied)
	require.NoError(t, class.Register(t.Context(), listWith(t, "eve h:e/lab")))
	listWith(t, "fay h:f/lab")
	expect(Unseen{Uncloned: []string{"eve", "fay"}})
	require.NoError(t, os.Remove(defaultList))
	expect(Unseen{Uncloned: []string{"eve"}})

	require.NoError(t, os.Truncate(summariesFile(class.Folder), 0))
	_, err := UnseenIn(class.Folder)
	require.Error(t, err)
	require.NoError(t, class.Register(t.Context(), listWith(t, "")))
	expect(Unseen{})
}

func TestOtherFilesAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	class := Class{List: defaultList, Folder: "submissions"}
	const roster = "name,email\nAda Adler,ada@example.org\n"
	for text, cause := range map[string]string{
		"PK\x03\x04\nada/report.pdf":          "archive",
		"%PDF-1.7\n/Type/Page":                "PDF",
		"\x89PNG\r\n\x00\nada h:a":            "line 2",
		roster:                                "doesn't list any repositories",
		strings.Repeat("a\n", disk.MaxRows+1): "20000 rows",
	} {
		require.NoError(t, os.WriteFile(defaultList, []byte(text), 0o600))
		_, err := class.ReadList()
		require.ErrorContains(t, err, cause)
	}

	require.NoError(t, class.Register(t.Context(), listWith(t, "ada h:a")))
	require.Equal(t, []int{1}, listWith(t, "ada").Refused(), "a mistake in a known list must hold the grade")
}

func TestListThatIsNotUnicode(t *testing.T) {
	t.Chdir(t.TempDir())
	l := listWith(t, "ada h:a\nzo\xeb h:z")
	require.Equal(t, "zoë", l.Repositories[1].Name)
	require.Len(t, l.Warnings, 1)
	require.Contains(t, l.Warnings[0], `"zoë"`)
}
