package grading

import (
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
)

var weeks = flag.Int("weeks", 4, "the number of random weeks in TestAFinalGradeAccountsForEveryUpload")

// Students resubmit while the staff grade and decide. After every command, each grade is either held, or the points of
// the student's newest work, or points that the staff chose when that work was already there.
func TestAFinalGradeAccountsForEveryUpload(t *testing.T) {
	for seed := range uint64(*weeks) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			w := newWeek(t, seed)
			for range 16 {
				s := w.students[w.dice.IntN(len(w.students))]
				switch n := w.dice.IntN(16); {
				case n < 7:
					w.upload(s)
				case n < 9:
					w.grade()
				case n < 12:
					w.acceptSuggestions()
				case n == 12:
					w.enterNewest(s)
					w.grade()
				case n == 13:
					w.confirmPoints(s)
				case n == 14:
					w.correct(s, draftWith(s, 10))
				default:
					w.downloadAgain()
				}
			}
			w.followAdvice()
		})
	}
}

// A week is a class that resubmits, and a model of what its grades may be.
type week struct {
	*office
	dice     *rand.Rand
	students []*submitter
	story    []string
}

// A submitter is a student on the week's roster.
type submitter struct {
	author
	row       int
	firstName string // of the first upload; later ones are numbered
	cell      string // in the column hand_in

	uploads      int
	isUnreadable bool // some upload was a .7z
	newest       draft
	newestName   string
	wasCorrected bool // only a correction can make the same files earn less
	hasFullDraft bool // an upload with that name has work with full points

	seen    int   // the number of uploads at the last grading
	allowed []int // the final points that would be right
}

// A draft is a version of a student's work.
type draft struct {
	text   string
	points int
}

// draftWith returns new work that earns 10, 8, 6 or 4 points; see [semester.score].
func draftWith(s *submitter, points int) draft {
	fails := map[int]string{8: "TestGreets0B", 6: "TestCountsUp0A", 4: "TestGreets0B TestCountsUp0A"}[points]
	return draft{text: fmt.Sprintf("package toy\n\nfunc Greet() string { return `%s %d %s` }\n", s.login, s.uploads, fails), points: points}
}

func newWeek(t *testing.T, seed uint64) *week {
	w := &week{office: newOffice(t), dice: rand.New(rand.NewPCG(seed, 1))}
	w.uncertain = true
	for i, a := range []author{{"Ada Quill", "410012", "ada"}, {"Ben Bit", "410021", "ben"}, {"Cleo Cap", "410033", "cleo"}} {
		names := []string{a.login, "lab0 - " + a.name, a.number + "_" + a.login + "_lab0"}
		s := &submitter{author: a, row: i, firstName: names[w.dice.IntN(len(names))], allowed: []int{0}}
		w.students = append(w.students, s)
		if i < 2 || w.dice.IntN(2) == 0 {
			w.upload(s)
		}
	}
	// Two tidy students make the folder a class, whatever the others upload.
	w.write("export/dan/greet.go", "package toy // dan", semesterBegin)
	w.write("export/eve/greet.go", "package toy // eve", semesterBegin)
	w.grade()
	return w
}

func (w *week) tell(format string, args ...any) {
	w.story = append(w.story, fmt.Sprintf(format, args...))
}

// upload adds work with other points than before. It replaces the student's newest upload, joins it, or gets a new name.
func (w *week) upload(s *submitter) {
	s.uploads++
	choices := slices.DeleteFunc([]int{10, 8, 6, 4}, func(points int) bool { return points == s.newest.points })
	s.newest = draftWith(s, choices[w.dice.IntN(len(choices))])
	path := ""
	previous := filepath.Join(w.dir, "export", s.newestName)
	switch info, err := os.Stat(previous); {
	case s.uploads == 1:
		s.newestName = s.firstName
	case w.dice.IntN(4) == 0 && err == nil && info.IsDir():
		path = fmt.Sprintf("/version %d", s.uploads)
	case w.dice.IntN(3) == 0:
		for _, ending := range []string{"", ".zip", ".tgz", ".7z"} {
			require.NoError(w, os.RemoveAll(previous+ending))
		}
		s.hasFullDraft = false
	case w.dice.IntN(6) == 0: // the same name, perhaps with another ending
	default:
		s.newestName = fmt.Sprintf("%s(%d)", s.firstName, s.uploads)
		s.hasFullDraft = false
	}
	s.hasFullDraft = s.hasFullDraft || s.newest.points == 10
	ending := []string{"/greet.go", "/greet.go", ".zip", ".zip", ".zip", ".tgz", ".7z"}[w.dice.IntN(7)]
	text := s.newest.text
	if ending != "/greet.go" {
		text = intaketest.Packed(w.T, "x"+strings.Replace(ending, ".7z", ".zip", 1), plainFile("lab0-toy/greet.go", text))
	}
	if ending == ".7z" {
		text = sevenZip + text
	}
	s.isUnreadable = s.isUnreadable || ending == ".7z"
	w.write("export/"+s.newestName+path+ending, text, w.anyTime())
	w.tell("upload %s%s%s with %d points", s.newestName, path, ending, s.newest.points)
}

// anyTime returns a time for a file on the staff's disk, which says nothing about when it was uploaded.
func (w *week) anyTime() time.Time {
	return semesterBegin.Add(time.Duration(w.dice.IntN(100)) * time.Hour)
}

// downloadAgain gives the files new times.
func (w *week) downloadAgain() {
	require.NoError(w, filepath.WalkDir(filepath.Join(w.dir, "export"), func(path string, _ fs.DirEntry, err error) error {
		require.NoError(w, err)
		return os.Chtimes(path, time.Time{}, w.anyTime())
	}))
	w.tell("download again")
	w.grade()
}

func (w *week) grade() {
	roster := "name,student ID,login,hand_in\n"
	for _, s := range w.students {
		roster += fmt.Sprintf("%s,%s,%s,%s\n", s.name, s.number, s.login, s.cell)
		if s.seen != s.uploads {
			s.seen, s.allowed = s.uploads, []int{s.newest.points}
			if s.hasFullDraft { // unread work holds only a grade below full points
				s.allowed = append(s.allowed, 10)
			}
		}
	}
	w.tell("grade with\n%s", roster)
	w.gradeClass(roster+"Dan Dorn,,dan,\nEve Eck,,eve,\n", "2020-12-20")
	w.check()
}

// acceptSuggestions grades with the cells of the last grading's copy of the roster.
func (w *week) acceptSuggestions() {
	if name := w.record().Unsettled.SuggestedRoster; name != "" {
		copied, err := people.Read(filepath.Join(w.out, name))
		require.NoError(w, err)
		for _, s := range w.students {
			s.cell = copied.Rows[s.row].HandIn
		}
		w.tell("accept the suggestions")
	}
	w.grade()
}

func (w *week) enterNewest(s *submitter) {
	if s.cell = s.newestName; s.cell == "" {
		s.cell = "none"
	}
}

// confirmPoints accepts a held student's points, if the grader allows that.
func (w *week) confirmPoints(s *submitter) {
	var g *marks.Grade
	_, err := w.open(false).Answer(func(f review.Facts) (past review.Past, err error) {
		past, g, err = review.Replace(f, s.login)
		return past, err
	})
	if err == nil {
		s.allowed = append(s.allowed, int(g.Points))
		w.tell("confirm %g points for %s", g.Points, s.login)
		w.check()
	}
}

// correct replaces the student's file, if the student has a submission.
func (w *week) correct(s *submitter, fixed draft) {
	stored := w.open(false)
	g, err := stored.Find(s.login)
	if err != nil || !record.Submitted(g) {
		return
	}
	c := corrector{course: w.course, lab: stored.Lab, out: stored.Out}
	by := &record.Correction{Reason: "fixed", When: time.Now()}
	copied := filepath.Join(w.TempDir(), "copy")
	h, err := stored.corrected(c, g, by, []string{w.write("mail/greet.go", fixed.text+"// fixed", w.anyTime())}, copied)
	if err != nil {
		require.NotEqual(w, s.uploads, s.seen, "only a change since the grading may prevent it: %v", err)
		return
	}
	by.Of += w.record().Submissions[record.Key(g)].UnreadWork.Upload // as in Stored.Correct
	require.NoError(w, stored.replace(g, w.score(h), by, copied))
	s.wasCorrected = true
	if s.seen == s.uploads && w.record().Students[s.row].Submission != s.newestName {
		// The staff have corrected an older upload. That only counts if they have also confirmed that upload.
		if w.finalColumn()[s.row] == held {
			return
		}
		require.Greater(w, len(s.allowed), 1, "%s", strings.Join(w.story, "\n"))
	}
	s.allowed = append(s.allowed, fixed.points)
	w.tell("correct %s to %d points", s.login, fixed.points)
	w.check()
}

// followAdvice does what the holds ask for, and accepts no points until that fails.
func (w *week) followAdvice() {
	w.grade()
	for range 3 {
		for i, standing := range w.standings()[:len(w.students)] {
			switch s := w.students[i]; {
			case strings.Contains(standing.Open, "hand_in"):
				w.enterNewest(s)
			case strings.Contains(standing.Open, " correct "):
				w.correct(s, s.newest)
			case standing.Open != "":
				w.confirmPoints(s)
			}
		}
		if w.grade(); !slices.Contains(w.finalColumn(), held) {
			break
		}
	}
	require.NotContains(w, w.finalColumn(), held, "%s\n%+v", strings.Join(w.story, "\n"), w.standings())

	folders, err := os.ReadDir(filepath.Join(w.out, "students"))
	require.NoError(w, err)
	hasNothing := func(s *record.Student) bool { return s.Submission == "" }
	require.Len(w, folders, len(slices.DeleteFunc(w.record().Students, hasNothing)), "%s", strings.Join(w.story, "\n"))
}

func (w *week) record() *record.Record {
	rec, err := record.Read(w.out)
	require.NoError(w, err)
	return rec
}

// check compares the report with the model.
func (w *week) check() {
	story, final := strings.Join(w.story, "\n"), w.finalColumn()
	page := runnertest.ReadText(w.T, filepath.Join(w.out, "index.html"))
	_, decisions, _ := strings.Cut(page, `id="decisions"`)
	decisions, _, _ = strings.Cut(decisions, "<h2")
	require.Equal(w, []int{10, 10}, final[3:5], story)
	for i, s := range w.students {
		if final[i] != held {
			require.Contains(w, s.allowed, final[i], "%s after\n%s", s.login, story)
			continue
		}
		require.Contains(w, decisions, s.name, story)
		if !s.wasCorrected && strings.Contains(decisions, "now earns less") {
			require.NotContains(w, w.standings()[i].Open, "now earns less", "no test has changed after\n%s", story)
		}
		hasOneMatchedUpload := s.uploads == 1 && s.seen == 1 && (s.cell == s.firstName || s.cell == "" && s.login == s.firstName)
		require.False(w, hasOneMatchedUpload && !s.isUnreadable, "%s is held after\n%s", s.login, story)
	}
}
