package grading

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"distlabs/grader/commits"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/record"
)

// useOlderReport continues a report that dd4e3b25 wrote for the story so far, and checks that it opens as it was.
func (t *term) useOlderReport(name string, points int, open ...commits.Kind) {
	archive, err := txtar.ParseFile(filepath.Join("testdata", "dd4e3b25", name+".txtar"))
	require.NoError(t, err)
	files, err := txtar.FS(archive)
	require.NoError(t, err)
	require.NoError(t, os.CopyFS(t.out, files))
	grades, err := record.ReadGrades(t.out)
	require.NoError(t, err)
	require.Nil(t, grades[0].Choice.Evidence)
	require.Equal(t, float64(points), grades[0].Points)
	require.Equal(t, open, kindsOf(choose.OpenDoubts(grades[0])))
}

func TestGradingAgainIntoAReportWithoutEvidence(t *testing.T) {
	t.Setenv("GIT_DEFAULT_HASH", "sha1") // the stored reports name the commits
	runTerms(t, false, map[string]func(*term){
		"confirmed points don't change silently": func(t *term) {
			work := t.on(0).commitOn(0, ten, time.Now())
			t.on(2).push(t.commit(serverCommit{files: ten, parents: []int{0, work}}))
			t.on(3).useOlderReport("confirmed-merge", 10, commits.Merged)
			t.on(4).expectOf(t.main, 8, commits.Elsewhere)
		},
		"a confirmation lasts if the points stay the same": func(t *term) {
			t.on(0).side = t.commitOn(0, ten, time.Now())
			t.on(1).useOlderReport("confirmed-branch", 2, commits.Elsewhere)
			for day := 2; day < 4; day++ {
				require.Equal(t, 2.0, t.on(day).gradeAt(t.main, t.out, 0).Points)
				require.False(t, t.isHeld())
			}
		},
		"a hold lasts": func(t *term) {
			t.on(2).push(t.commitOn(0, ten, noonOf(0))) // the class was graded on day 1
			t.on(3).useOlderReport("appeared", 10, commits.Appeared)
			t.on(4).expectOf(t.main, 10, commits.Appeared)
			t.on(5).expectOf(t.main, 10, commits.Appeared)
		},
		"on-time work stays on time": func(t *term) {
			t.on(0).pushFiles(ten)
			t.on(1).useOlderReport("on-time", 10)
			t.on(3).push(t.commitOn(0, ten, time.Now()))
			t.expectOf(t.main, 10)
		},
	})
}
