package review_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/doubt"
	"distlabs/grader/review/record"
)

// confirmAll does what override -replace everybody does.
func (c *toyClass) confirmAll(kind doubt.Kind) error {
	r, grades := c.open()
	if _, err := r.ConfirmForClass(grades, kind); err != nil {
		return err
	}
	return r.Write(grades)
}

// Each kind of doubt is one decision, however many students it holds, and one command settles it.
func TestADoubtIsOneDecision(t *testing.T) {
	for kind := range doubt.Meanings {
		c := newToyClass(t, t.TempDir(), classList)
		c.facts.Doubts = []doubt.Doubt{{Kind: kind, Penalty: 1, About: []string{"other"}}}
		for name := range c.Submissions {
			c.Submissions[name] = c.facts
		}
		_, err := c.Decide(c.grades)
		require.NoError(t, err)
		require.NoError(t, c.Store())
		require.Len(t, c.Agenda().Questions(), 1, kind)
		require.Equal(t, 1, c.OpenCases(), kind)
		require.Equal(t, 1, strings.Count(strings.Join(c.News(), "\n"), "-replace everybody "+string(kind)), kind)

		c.Opened = true
		_, err = c.ConfirmForClass(c.grades, kind)
		require.NoError(t, err)
		require.Len(t, c.Rows(review.InCanvas), 3, kind)
	}
}

func TestADoubtHoldsOnlyPointsThatItCouldChange(t *testing.T) {
	c := newToyClass(t, t.TempDir(), classList)
	c.submit(c.ada, 2)
	require.False(t, review.DependsOn(c.ada, doubt.Doubt{Kind: doubt.DayOnly, Penalty: 2}))
	require.True(t, review.DependsOn(c.ada, doubt.Doubt{Kind: doubt.DayOnly, Penalty: 1}))
	c.ada.Points, c.ada.Lateness.Points = 0, 1 // the penalty has taken everything
	require.False(t, review.DependsOn(c.ada, doubt.Doubt{Kind: doubt.DayOnly, Penalty: 5}))

	loose := doubt.Doubt{Kind: doubt.LooseFiles, About: []string{"greet.go"}}
	require.False(t, review.DependsOn(review.ToyGrade(c.Lab, "dan", nil), loose))
	ben := c.grades[1]
	ben.Corrected = &marks.Corrected{Files: []string{"counter.go"}}
	require.True(t, review.DependsOn(ben, loose))
	ben.Corrected.Files = loose.About
	require.False(t, review.DependsOn(ben, loose))
}

// Accepting one kind of doubt leaves the others open, even if the command is repeated.
func TestAcceptingOneDoubtLeavesTheOthers(t *testing.T) {
	c := newToyClass(t, t.TempDir(), classList)
	c.facts.Doubts = []doubt.Doubt{{Kind: doubt.LooseFiles}, {Kind: doubt.LateOnCanvas, Penalty: 1}}
	c.write()
	require.Contains(t, strings.Join(c.News(), "\n"), doubt.LateOnCanvas.Meaning().Reason)
	require.NoError(t, c.confirmAll(""))
	require.Error(t, c.confirmAll(""))
	require.Error(t, c.confirmAll("typo"))
	_, final, reason := c.adaInCSV()
	require.Empty(t, final)
	require.True(t, strings.HasPrefix(reason, doubt.LateOnCanvas.Meaning().Reason), reason)
	require.NoError(t, c.confirmAll(doubt.LateOnCanvas))
	c.requireHeld("")
}

// A first grading writes every row, however old its gradebook is. Twelve hours later, not even a new row is written.
func TestAnOldGradebookGetsNoNewRows(t *testing.T) {
	out := t.TempDir()
	command := func(downloadedAt time.Time) *toyClass {
		c := newToyClass(t, out, canvasBook)
		c.Roster = rosterSavedAt(t, canvasBook, downloadedAt)
		c.submit(c.ada, 0)
		c.write()
		return c
	}
	lastWeek := time.Now().AddDate(0, 0, -7)
	c := command(lastWeek)
	require.True(t, c.isUploaded())

	c.Current.Gradebook.UsedAt = time.Now().Add(-13 * time.Hour)
	clear(c.Uploads.Histories())
	require.NoError(t, c.Current.Write(out))
	require.NoError(t, c.Uploads.Write(out))
	require.Empty(t, command(lastWeek).Rows(review.InCanvas))
	require.True(t, command(time.Now()).isUploaded())
}

// A row that may have been uploaded is left out until the gradebook is downloaded again. Writing it again in the meantime
// doesn't extend that period.
func TestAnOldGradebookLeavesRowsOut(t *testing.T) {
	out := t.TempDir()
	command := func(downloadedHoursAgo time.Duration, adaDaysLate int) *toyClass {
		c := newToyClass(t, out, canvasBook)
		c.Roster = rosterSavedAt(t, canvasBook, time.Now().Add(-downloadedHoursAgo*time.Hour))
		c.submit(c.ada, adaDaysLate)
		c.write()
		return c
	}
	hoursPass := func(c *toyClass, n time.Duration) {
		for _, h := range c.Uploads.Histories() {
			h.UnseenSince = h.UnseenSince.Add(-n * time.Hour)
			for i := range h.Rows {
				h.Rows[i].At = h.Rows[i].At.Add(-n * time.Hour)
			}
		}
		require.NoError(t, c.Uploads.Write(out))
	}
	hoursPass(command(100, 1), 7)
	c := command(100, 1)
	require.True(t, c.isUploaded())

	hoursPass(c, 7)
	for range 2 { // every command says so
		c = command(100, 0)
		require.Empty(t, c.Rows(review.InCanvas))
		c.requireHeld("")
		require.Equal(t, 1, c.OpenCases())
		news := c.News()
		require.Regexp(t, `leaves out 3 grades.* of ada are NOT UPLOADED.* override .*-roster FILE$`, news[len(news)-2])
	}
	require.Len(t, command(0, 0).Rows(review.InCanvas), 3)
}

func rosterSavedAt(t *testing.T, text string, at time.Time) *record.Roster {
	file := filepath.Join(t.TempDir(), "book.csv")
	require.NoError(t, errors.Join(os.WriteFile(file, []byte(text), 0o644), os.Chtimes(file, at, at)))
	roster, err := record.ReadRoster(file)
	require.NoError(t, err)
	return roster
}
