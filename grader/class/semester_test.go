package class

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/decision"
	"distlabs/grader/handin"
	"distlabs/grader/handin/handintest"
	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/grader/trial"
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
	exported  work           // the student's file in the last export
	last      work           // the last file that the report has graded and still stores
	counted   bool           // the last course grade has counted a grade by hand
	inExport  bool           // false if the report has kept that file from an earlier attempt
	timed     string         // the last file that was graded together with its true time
	owner     int            // the partner at the last grading
	wasGraded bool           // a grading has had a submission for the student
	inTime    bool           // at the last grading, the student or a partner had an extension
	missed    bool           // the last export was confirmed to be complete, and had no file for the student
	corrected string         // the file for which there is a correction
	overrides map[string]int // of the student's submission, by test
	absent    map[string]int // overrides that were made without a submission
	replaced  bool           // the staff have used -replace
	released  bool           // the staff have confirmed the points with -replace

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
	course   *trial.Course
	lab      *marks.Lab
	random   *rand.Rand
	platform platform
	moodle   bool
	groups   bool // only Ada and Cleo submit, and the column hand_in names the partners of the others
	pupils   []*pupil

	dir, out string // out is "" before the first grading
	export   string // the last one; "" if there is none, or if it was deleted
	roster   string // the text of the last download
	isNew    bool   // the last command has read a download that differs from the one before
	printed  string // by the last command
	now      time.Time
	log      []string
}

// Steps are further apart than the times of files in an export may be wrong. The deadline is after the first few.
const stepLength = 25 * time.Hour

var (
	semesterBegin = time.Date(2020, 11, 1, 0, 0, 0, 0, time.UTC)
	semesterDue   = semesterBegin.Add(5*stepLength + time.Hour)
)

func newSemester(t *testing.T, toy *trial.Course, seed uint64) *semester {
	s := &semester{T: t, dir: t.TempDir(), now: semesterBegin}
	s.random = rand.New(rand.NewPCG(seed, 0))
	s.course = &trial.Course{Root: toy.Root, Labs: slices.Clone(toy.Labs)}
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
	handintest.Write(s.T, s.dir, map[string]string{name: text})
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

// grade grades a new export, which may lack submissions.
func (s *semester) grade(whole bool) {
	exported := make([]work, len(s.pupils))
	for i, p := range s.pupils {
		if whole || s.random.IntN(3) == 0 {
			exported[i] = p.work
		}
	}
	if !slices.ContainsFunc(exported, func(w work) bool { return w.file != "" }) {
		return
	}
	name := fmt.Sprint("export-", len(s.log))
	s.export = filepath.Join(s.dir, name)
	for i, p := range s.pupils {
		if p.exported != exported[i] && !p.reopened {
			p.released = false
		}
		if !p.reopened { // otherwise the report keeps the earlier attempt
			p.exported = exported[i]
		}
		if p.inExport = exported[i].file != ""; p.inExport {
			s.write(filepath.Join(name, s.platform.file(i, p.name)), p.exported.file, p.exported.at)
		}
	}
	complete := whole && !s.moodle && s.random.IntN(3) > 0
	s.did("grade a new export, whole: %t, -complete: %t", whole, complete)
	s.gradeExport(complete)
}

// gradeExport grades the last export with a new roster.
func (s *semester) gradeExport(complete bool) {
	if s.out == "" {
		s.out = filepath.Join(s.dir, "out")
	}
	times := "student,deadline,handed in\n"
	for i, p := range s.pupils {
		if p.extended && !s.moodle {
			times += s.id(i) + ",2099-12-30,\n"
		}
		if p.exported.file != "" && !s.moodle {
			times += s.id(i) + ",," + p.exported.at.Format(time.RFC3339) + "\n"
		}
	}
	for _, p := range s.pupils {
		if !p.inExport && !p.reopened {
			p.released = p.released && p.exported.file == ""
			p.exported = work{}
		}
		if p.reopened && p.exported.file == "" && p.last.file != "" {
			p.exported = p.last
			p.released = false
		}
		if p.exported.at.Equal(p.submitted) || !s.moodle {
			p.timed = p.exported.file
		}
		p.released = p.released && p.owner == p.partner && (s.moodle || s.pupils[p.partner].exported.file == "")
		p.owner = p.partner
		p.inTime = slices.ContainsFunc(s.pupils, func(o *pupil) bool { return o.extended && o.partner == p.partner })
		p.wasGraded = p.wasGraded || s.workOf(p).file != ""
		p.missed = complete && s.workOf(p).file == ""
	}
	o := Options{Lab: s.lab.Dir, Runs: 1, Jobs: 1, Out: s.out, Paths: []string{s.export}, Complete: complete}
	o.Roster = s.download()
	o.Dates = handin.Dates{Deadline: semesterDue.Format(time.RFC3339), Zone: "UTC"}
	if !s.moodle {
		o.Extensions = s.write("times.csv", times, time.Now())
	}
	s.gradeWith(o)
}

// gradeWith takes the steps of Class.Grade, with score in place of the runs.
func (s *semester) gradeWith(o Options) {
	noSandbox := func(context.Context) (sandbox.Sandbox, error) { return nil, nil }
	c, err := Find(s.Context(), s.course, s.lab, o, noSandbox)
	require.NoError(s, err)
	require.NoError(s, c.moveOther())
	for _, p := range s.pupils {
		if p.exported.file != "" || c.Aside != "" {
			p.last = p.exported
		}
	}
	pages, err := c.newReport()
	require.NoError(s, err)
	var grades []*marks.Grade
	for _, h := range c.HandIns {
		g := s.score(c, h)
		c.describe(g)
		require.NoError(s, pages.Student(g))
		grades = append(grades, g)
	}
	require.NoError(s, pages.Class(grades))
	require.NoError(s, c.keep(pages).Write())
	s.checkCommand()
}

func (s *semester) score(c *Class, h handin.HandIn) *marks.Grade {
	sub, err := c.reader().Read(h, s.lab)
	require.NoError(s, err)
	results := make(marks.Results)
	for test := range s.lab.Tests() {
		results[test.Name] = []marks.Outcome{{Verdict: marks.Pass}}
		if strings.Contains(string(sub.Files["greet.go"]), test.Name) {
			results[test.Name][0].Verdict = marks.Fail
		}
	}
	g := marks.Score(s.lab, sub, marks.Plan{Runs: 1}, nil, results, nil)
	g.ID = h.ID
	g.Canvas = h.Canvas
	g.People = h.People
	g.Keys = h.Keys
	g.Code = map[string][]byte{sub.Paths["greet.go"]: sub.Files["greet.go"]}
	g.BeLate(s.lab.Late.Lateness(h))
	return g
}

// open opens the report, with a new roster if fresh is true.
func (s *semester) open(fresh bool) *Stored {
	stored, err := Open(s.course, s.out)
	require.NoError(s, err)
	s.isNew = false
	if fresh {
		require.NoError(s, stored.UseRoster(s.download()))
	}
	return stored
}

func (s *semester) override(i int) {
	fresh := s.random.IntN(3) > 0
	stored := s.open(fresh)
	p := s.pupils[i]
	g, err := stored.Find(s.id(i))
	require.NoError(s, err)
	tests := slices.Collect(s.lab.Tests())
	test := tests[s.random.IntN(len(tests))]
	made := decision.Override{Test: test.Name, Points: s.random.IntN(test.Points + 1), Reason: `<a> "reason"`}.For(g)
	all, err := decision.ReadOverrides(s.out)
	require.NoError(s, err)
	all = slices.DeleteFunc(all, func(o decision.Override) bool { return o.Of(g) && o.Test == test.Name })
	_, err = stored.Override(append(all, made), []*marks.Grade{g})
	require.NoError(s, err)
	if s.workOf(p).file != "" {
		s.pupils[p.owner].overrides[test.Name] = made.Points
	} else {
		p.absent[test.Name] = made.Points
	}
	s.did("override %s %s %d, -roster: %t", pupilNames[i], test.Name, made.Points, fresh)
	s.checkCommand()
}

func (s *semester) replace(i int) {
	if !strings.Contains(s.printed, pupilNames[i]) || s.pupils[i].stale {
		return
	}
	_, _, err := s.open(false).Replace(s.id(i))
	require.NoError(s, err)
	p := s.pupils[i]
	p.byHand = false
	p.released = true
	p.replaced = true
	p.written.owner = p.owner
	s.did("override -replace %s", pupilNames[i])
	s.checkCommand()
}

// correct takes the steps of Stored.Correct, for a file that passes all tests and costs a point.
func (s *semester) correct(i int) {
	owner := s.pupils[s.pupils[i].owner]
	if owner.corrected != "" && s.export == "" {
		return // after regrade, the report has only the corrected files
	}
	stored := s.open(true)
	old, err := stored.Find(s.id(i))
	require.NoError(s, err)
	c := &Class{Options: stored.Options, Lab: s.lab, course: s.course}
	by := &decision.Correction{Deduct: 1}
	copied := filepath.Join(s.TempDir(), old.Slug)
	h, err := stored.corrected(c, old, by, []string{s.write("greet.go", "package toy\n", s.now)}, copied)
	require.NoError(s, err)
	require.NoError(s, stored.replace(old, s.score(c, h), by, copied))
	owner.corrected = owner.exported.file
	s.did("correct %s", pupilNames[i])
	s.checkCommand()
}

func (s *semester) regrade() {
	complete := s.open(false).Complete
	out := filepath.Join(s.dir, fmt.Sprint("out-", len(s.log)))
	require.NoError(s, os.Mkdir(out, 0o755))
	require.NoError(s, CopyRecord(s.course, s.out, out))
	require.NoError(s, os.CopyFS(filepath.Join(out, "staff"), os.DirFS(filepath.Join(s.out, "staff"))))
	_ = os.CopyFS(filepath.Join(out, "_before"), os.DirFS(filepath.Join(s.out, "_before"))) // it may be missing
	s.out = out
	s.did("regrade")
	s.gradeExport(complete)
}
