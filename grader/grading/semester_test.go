package grading

import (
	"fmt"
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
	"distlabs/grader/runner"
)

// This file draws what students and staff do during a lab. uploads_test.go checks the grades.

// A work is a submitted file.
type work struct {
	file string // its text names the tests that it fails; "" if there is none
	at   time.Time
}

// A pupil holds what the test knows about a student.
type pupil struct {
	// On the platform.
	name, address string
	number        int
	work          work
	submitted     time.Time // as the worksheet shows it; zero if the student has never submitted
	reopened      bool
	inherited     bool // the entry is only our comment, which a new attempt has inherited
	extended      bool
	partner       int  // the student whose submission counts; the student's own number without groups
	byHand        bool // the grade is from the staff, who have not released it
	commented     bool // the staff have written a comment

	// In the report.
	exported  work              // the student's file in the last export
	last      work              // the last file that the report has graded and still stores
	counted   bool              // the last course grade has counted a grade by hand
	inExport  bool              // false if the report has kept that file from an earlier attempt
	timed     string            // the last file that was graded together with its true time
	owner     int               // the partner at the last grading
	wasGraded bool              // a grading has had a submission for the student
	inTime    bool              // at the last grading, the student or a partner had an extension
	missed    bool              // the last export was confirmed to be complete, and had no file for the student
	corrected string            // the file for which there is a correction
	overrides map[string]int    // of the student's submission, by test
	madeFor   map[string]string // the file for which each of these overrides was made
	accepted  string            // the last file for which the staff used -replace
	absent    map[string]int    // overrides that were made without a submission
	replaced  bool              // the staff have used -replace
	released  bool              // the staff have confirmed the points with -replace

	shown   [2]string // the entry in the last roster that the report has read
	stale   bool      // a person has changed something on the platform since
	points  string    // after the last command; "" before the first
	written struct {
		points, owner int
		graded        bool
	}
}

// A semester is a class with a platform and a report.
type semester struct {
	*testing.T
	course   *runner.Course
	lab      *marks.Lab
	random   *rand.Rand
	platform platform
	moodle   bool
	groups   bool // only Ada and Cleo submit, and the column hand_in names the partners of the others
	pupils   []*pupil

	dir, out  string    // out is "" before the first grading
	export    string    // the last one; "" if there is none, or if it was deleted
	roster    string    // the text of the last download
	isNew     bool      // the last command has read a download that differs from the one before
	listed    string    // the students whom the class page lists as left out
	announced [4]string // the line that last named each student as left out, while that lasts
	now       time.Time
	log       []string
}

// Steps are further apart than the times of files in an export may be wrong. The deadline is after the first few.
const stepLength = 25 * time.Hour

var (
	semesterBegin = time.Date(2020, 11, 1, 0, 0, 0, 0, time.UTC)
	semesterDue   = semesterBegin.Add(5*stepLength + time.Hour)
)

func newSemester(t *testing.T, toy *runner.Course, seed uint64) *semester {
	s := &semester{T: t, dir: t.TempDir(), now: semesterBegin}
	s.random = rand.New(rand.NewPCG(seed, 0))
	s.course = &runner.Course{Root: toy.Root, Labs: slices.Clone(toy.Labs)}
	s.lab = &s.course.Labs[0]
	s.lab.Late = marks.Late{PerDay: s.random.IntN(3), Most: 3 + s.random.IntN(3)}
	switch kind := seed % 5; kind {
	case 0, 1:
		s.platform = &canvasModel{t: t}
		s.groups = kind == 1
	default:
		s.platform = newMoodleModel(t, []string{".", ",", ""}[kind-2])
		s.moodle = true
	}
	for i := range pupilNames {
		p := &pupil{partner: i, owner: i, overrides: make(map[string]int), absent: make(map[string]int)}
		p.madeFor = make(map[string]string)
		p.name = pupilNames[i] + " Ny"
		p.address = fmt.Sprintf("s%d@example.org", i)
		p.number = 600 + i
		s.pupils = append(s.pupils, p)
		if s.groups {
			p.partner = i - i%2
		}
		if s.random.IntN(4) > 0 {
			s.submit(i)
		}
	}
	return s
}

func (s *semester) did(format string, args ...any) {
	s.log = append(s.log, fmt.Sprintf(format, args...))
}

// step lets a student or the staff do one thing.
func (s *semester) step() {
	s.now = s.now.Add(stepLength)
	i := s.random.IntN(len(s.pupils))
	p := s.pupils[i]
	grade, comment := s.platform.entry(i)
	switch n := s.random.IntN(35); {
	case n > 31:
		s.rename(i)
	case n < 4:
		s.submit(i)
	case n == 4:
		p.extended = true
		p.stale = true
		s.did("extend %s", pupilNames[i])
	case n < 7 && s.moodle:
		s.reopen(i, n == 6)
	case n < 7 && s.groups:
		s.regroup(i)
	case n == 7:
		s.enter(i, "EX", comment)
	case n == 8:
		s.enter(i, fmt.Sprint(len(s.log)%9, ".5"), comment)
	case n == 9:
		s.enter(i, grade, fmt.Sprint("See me in room ", len(s.log)))
	case n == 10 && strings.Contains(comment, "tests passed"):
		s.enter(i, []string{"0", ""}[s.random.IntN(2)], comment)
	case n < 15 || s.out == "":
		s.grade(n%2 == 0)
	case n < 18 && s.export != "":
		s.did("grade the old export with a new roster")
		s.gradeExport(false)
	case n < 22:
		s.override(i)
	case n < 25:
		s.replace(i)
	case n == 25 && s.workOf(p).file != "":
		s.correct(i)
	case n == 26 && s.export != "":
		s.regrade()
	case n < 30:
		s.spoilInputs()
	default:
		s.upload()
	}
}

func (s *semester) submit(i int) {
	p := s.pupils[i]
	if p.partner != i {
		return
	}
	p.work = work{file: fmt.Sprintf("package toy // %d fails", len(s.log)), at: s.now}
	for test := range s.lab.Tests() {
		if s.random.IntN(3) == 0 {
			p.work.file += " " + test.Name
		}
	}
	p.submitted = s.now
	p.reopened = false
	p.stale = true
	p.released = p.released && !s.moodle // Canvas does not show the submission
	s.did("submit %s on %s: %s", pupilNames[i], s.now.Format(time.DateTime), p.work.file)
}

// rename changes any of a student's name, address and number.
func (s *semester) rename(i int) {
	p := s.pupils[i]
	changes := 1 + s.random.IntN(7)
	if changes&1 != 0 {
		p.name = fmt.Sprintf("%s N%cy", pupilNames[i], 'a'+s.random.IntN(26))
	}
	if changes&2 != 0 {
		p.address = fmt.Sprintf("new%d@example.org", len(s.log))
	}
	if changes&4 != 0 {
		p.number = 7000 + len(s.log)
	}
	s.did("rename: %s, %s, %d", p.name, p.address, p.number)
}

// id returns a student's number on the platform.
func (s *semester) id(i int) string {
	if s.moodle {
		return fmt.Sprint(80 + i)
	}
	return fmt.Sprint(500 + i)
}

// reopen opens a new attempt, which has no files and no grade. If an upload has opened it, it has our comment.
func (s *semester) reopen(i int, byUpload bool) {
	p := s.pupils[i]
	_, comment := s.platform.entry(i)
	if p.work.file == "" || byUpload && !strings.Contains(comment, "tests") {
		return
	}
	if !byUpload {
		comment = ""
	}
	s.platform.enter(i, "", comment, s.now)
	p.work = work{}
	p.submitted = s.now
	p.reopened = true
	p.stale = true
	p.byHand = byUpload
	p.inherited = byUpload
	p.released = false
	s.did("reopen %s, with the comment %q", pupilNames[i], comment)
}

// regroup moves Ben or Dan into the other group.
func (s *semester) regroup(i int) {
	i |= 1
	p := s.pupils[i]
	p.partner = 2 - p.partner
	s.did("%s joins %s", pupilNames[i], pupilNames[p.partner])
}

// enter changes an entry by hand. A grade that a rounded worksheet shows like one of the grader's cannot be recognised,
// so it is not entered.
func (s *semester) enter(i int, grade, comment string) {
	if m, is := s.platform.(*moodleModel); is && m.decimals == "" && strings.HasSuffix(grade, ".5") {
		grade = strings.TrimSuffix(grade, "5") + "55"
	}
	before, was := s.platform.entry(i)
	if (grade != before || comment != was) && s.platform.enter(i, grade, comment, s.now) {
		s.pupils[i].byHand = s.pupils[i].byHand && !s.pupils[i].inherited || grade != before
		s.pupils[i].inherited = false
		s.pupils[i].commented = s.pupils[i].commented || comment != was
		s.pupils[i].stale = true
		s.did("enter by hand for %s: %q, %q", pupilNames[i], grade, comment)
	}
}

// download writes the roster, always into the same file, and returns its path.
func (s *semester) download() string {
	text := s.platform.roster(s.pupils, s.groups)
	s.isNew = text != s.roster
	s.roster = text
	for i, p := range s.pupils {
		if grade, comment := s.platform.entry(i); grade == "" && p.reopened && p.counted {
			p.byHand = true // the grade of the earlier attempt still counts
		} else {
			p.shown = [2]string{grade, comment}
		}
		p.stale = !s.moodle && p.extended && !p.inTime // only a grading reads the list of extensions
	}
	return s.write("class.csv", text, time.Now())
}

func (s *semester) write(name, text string, at time.Time) string {
	intaketest.Write(s.T, s.dir, map[string]string{name: text})
	path := filepath.Join(s.dir, name)
	require.NoError(s, os.Chtimes(path, at, at))
	return path
}

// spoilInputs edits or deletes a file that the grading has read. No grade may change.
func (s *semester) spoilInputs() {
	switch s.random.IntN(3) {
	case 0:
		others := make([]*pupil, len(s.pupils))
		for i := range others {
			others[i] = &pupil{name: pupilNames[i], number: 600 + i, partner: 2 * s.random.IntN(2)}
		}
		s.write("class.csv", new(canvasModel).roster(others, true), time.Now())
		s.did("edit the roster for another lab")
	case 1:
		require.NoError(s, os.RemoveAll(filepath.Join(s.dir, "class.csv")))
		require.NoError(s, os.RemoveAll(filepath.Join(s.dir, "times.csv")))
		s.did("delete the lists")
	case 2:
		require.NoError(s, os.RemoveAll(s.export))
		s.export = ""
		s.did("delete the export")
	}
	s.checkTotal()
}
