package review

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// A platform is a gradebook to which the staff upload a file.
type platform struct {
	name, File string
	points     func(r *Review, g *marks.Grade) (grade, of float64) // of is 0 if the platform does not convert grades
}

// The platforms.
var (
	InMoodle = &platform{name: "Moodle", File: "moodle.csv", points: moodlePoints}
	InCanvas = &platform{name: "Canvas", File: "canvas.csv", points: canvasPoints}
)

// key returns the key of a history, for a student's key in the record. Each assignment in Moodle has its own
// participant numbers, and so its own histories.
func (p *platform) key(key string, student people.Person) string {
	if p == InMoodle {
		key += " " + student.Moodle
	}
	return p.name + " " + key
}

// platforms returns the platforms for which the report writes grades. Canvas can find students by any identifier, so it
// is the default.
func (r *Review) platforms() (used []*platform) {
	if r.Uses(InMoodle) {
		used = append(used, InMoodle)
	}
	if used == nil || r.Uses(InCanvas) {
		used = append(used, InCanvas)
	}
	return used
}

// Uses reports whether the roster or the export shows that the class uses a platform.
func (r *Review) Uses(p *platform) bool {
	if p == InMoodle {
		return r.Gradebook().Worksheet != nil || slices.ContainsFunc(r.Results, isFromMoodle)
	}
	return slices.ContainsFunc(r.Results, isFromCanvas)
}

func isFromMoodle(g *marks.Grade) bool {
	p := record.PersonOf(g)
	return cmp.Or(p.Moodle, p.MoodleFolder, p.MoodleGroup) != ""
}

func isFromCanvas(g *marks.Grade) bool { return record.PersonOf(g).Canvas != "" }

// An onPlatform holds a student's state on one platform.
type onPlatform struct {
	platform   *platform
	grade      *marks.Grade // the student's result
	student    people.Person
	historyKey string         // see platform.key
	studentKey string         // see record.Student.Key
	now        gradebookEntry // what the platform shows
	before     history        // what earlier uploads contained
	today      result         // what this upload would contain
	unlisted   cause          // why the file cannot have a row for the student, or noCause
}

// An uploadRow is a student in the file for a platform, or one who is left out.
type uploadRow struct {
	onPlatform
	question // why the student is left out; see decide
}

// rowsFor decides about the row of each student, in the order of r.Results.
func (r *Review) rowsFor(p *platform) (rows []uploadRow) {
	entries := r.entries(p)
	for i, f := range r.finalities() {
		state := f.home
		if state.platform != p {
			state = r.stateOn(p, i, entries[i])
		}
		rows = append(rows, uploadRow{state, decide(state, f.questions)})
	}
	return rows
}

// rowsWith returns the rows with a cause. The file for the platform contains the rows with noCause.
func (r *Review) rowsWith(p *platform, c cause) []uploadRow {
	return slices.DeleteFunc(r.rowsFor(p), func(u uploadRow) bool { return u.cause != c })
}

// entries returns what the gradebook shows about each student on a platform.
func (r *Review) entries(p *platform) []gradebookEntry {
	book := r.Gradebook()
	showsGrades := book.ShowsGrades() && (p == InMoodle) == (book.Worksheet != nil)
	common := gradebookEntry{
		savedAt:          book.FirstSavedAt,
		downloadedAt:     book.SavedAt,
		usedAt:           book.UsedAt,
		showsSubmissions: book.Times,
		isCurrent:        showsGrades,
	}
	if showsGrades && p == InMoodle {
		common.isCurrent = !book.Latest().Before(r.Uploads.all.Latest)
		common.showsComments = book.Worksheet.Feedback != ""
		common.usesScale = book.Worksheet.Scale
	}
	for _, shown := range book.Entries {
		common.decimals = max(common.decimals, decimalsOf(shown.Grade)) // a spreadsheet removes zeros at the end
	}
	entries := make([]gradebookEntry, len(r.Results))
	for i, s := range r.Current.Students {
		shown, found := book.Entry(s.Person)
		if !found {
			entries[i].isMissing = showsGrades && cmp.Or(s.Person.Moodle, s.Person.Canvas) != ""
			continue
		}
		e := common
		e.submitted = shown.Submitted
		e.submittedAt = shown.SubmittedAt
		e.reopened = shown.Reopened
		if showsGrades {
			e.entry = entry{Grade: shown.Grade, Comment: shown.Comment, Text: shown.Text, At: shown.GradedAt}
			e.frozen = shown.Frozen
		}
		entries[i] = e
	}
	return entries
}

// remember adds what earlier rosters have shown.
func (e *gradebookEntry) remember(before history) {
	// A new attempt hides the grade of the earlier one. A grade by hand counts until there are new files.
	wasGradedByHand := before.ByHand != nil && before.ByHand.Grade != "" && before.ByHand.timedKey() != before.Commented
	if e.reopened && e.Grade == "" && wasGradedByHand {
		e.isCurrent = false
	}
	switch seen := before.Arrived; {
	case !e.isCurrent && before.ByHand != nil:
		e.entry = *before.ByHand
		e.decimals = decimalsOf(before.ByHand.Grade)
		// Only Moodle shows times.
		e.showsComments = e.showsComments || before.ByHand.Comment != nil || !before.ByHand.At.IsZero()
	case e.isCurrent && seen != nil:
		e.Cleared = e.Grade == "" && seen.Submission == e.submissionKey() && e.savedAt.After(seen.At)
	}
}

func decimalsOf(grade string) int {
	_, fraction, _ := strings.Cut(withPoint(grade), ".")
	return len(fraction)
}

// stateOn returns the state of student i, given the student's entry in the platform's gradebook.
func (r *Review) stateOn(p *platform, i int, shown gradebookEntry) onPlatform {
	student, g := r.Current.Students[i], r.Results[i]
	s := onPlatform{
		platform:   p,
		grade:      g,
		student:    student.Identity(),
		studentKey: student.Key,
		historyKey: p.key(student.Key, student.Person),
		now:        shown,
		today:      result{graded: record.Submitted(g), decidedByHand: g.DecidedByHand() > 0, basis: r.Current.BasisOf(g)},
		unlisted:   r.obstacleIn(p, g),
	}
	if known := r.Uploads.all.Histories[s.historyKey]; known != nil {
		s.before = *known
	}
	s.now.remember(s.before)
	s.today.grade, s.today.maxGrade = p.points(r, g)
	if p == InMoodle && r.Gradebook().Sheet().Feedback != "" {
		s.today.comment = r.commentFor(g)
	}
	s.today.keepsComment = s.before.Replace != s.now.key() && s.now.hasCommentByHand(s.before, s.today)
	if s.today.graded {
		s.today.submission = r.Current.Submissions[student.Submission]
		if student.Alike != nil && s.today.comment != "" {
			s.unlisted = unclear // the comment may belong to another submission
		}
	}
	return s
}

// recordUploads adds today's rows to the uploads of the report, with what the roster shows, and stores them.
func (r *Review) recordUploads() error {
	r.Uploads.all.Earlier = r.Uploads.lastWritten()
	r.lowered = make(map[string]float64)
	if book := r.Gradebook(); book.UsedAt.IsZero() && book.ShowsGrades() && !r.Stopped { // the first complete grading writes every row
		book.UsedAt = time.Now()
	}
	for _, p := range r.platforms() {
		if err := r.observe(p); err != nil {
			return err
		}
		for _, u := range r.rowsFor(p) {
			if u.cause.isListed() {
				continue
			}
			row := u.today.row()
			if u.cause == noCause {
				row.At = time.Now()
				if was := u.before.lastRow(); was.Grade > row.Grade {
					r.lowered[u.studentKey] = was.Grade
				}
			}
			h := r.Uploads.of(u.historyKey, u.student)
			h.UnseenSince = calendar.Or(h.firstWrittenAfter(u.now.downloadedAt), row.At)
			h.add(row)
			h.Basis = &u.today.basis
		}
	}
	return r.Uploads.Write(r.Out)
}

// observe updates the histories of the students from the roster and from today's results.
func (r *Review) observe(p *platform) error {
	for _, u := range r.rowsFor(p) {
		if p == InMoodle && u.student.Moodle == "" {
			continue
		}
		before := r.Uploads.of(u.historyKey, u.student)
		if before.Imported {
			if err := r.completeImported(p, before, u.grade); err != nil {
				return err
			}
		}
		if u.today.graded && u.today.submission.Listing.MissingClone == "" {
			before.Graded = true
			before.Without = ""
		}
		if u.cause.isListed() {
			u.today.grade = math.NaN() // it is not uploaded, so an equal grade by hand does not become ours
		}
		if u.now.isCurrent {
			before.observe(u.now, u.today)
			if p == InCanvas && u.now.Grade != "" && u.now.shown() != "0" {
				before.ZeroIsByHand = true // the missing-submission policy never replaces a grade
			}
		}
	}
	if latest := r.Gradebook().Latest(); latest.After(r.Uploads.all.Latest) {
		r.Uploads.all.Latest = latest
	}
	return nil
}

// observe updates a history from the newest roster.
func (h *history) observe(now gradebookEntry, today result) {
	if h.Replace != now.key() {
		h.Replace = ""
	}
	// If a grade is missing although its time is the same, the staff have deleted it in the worksheet to replace it.
	if old := h.ByHand; old != nil && old.Grade != "" && now.Grade == "" && !now.At.IsZero() && now.At.Equal(old.At) {
		h.Replace = now.key()
	}
	if now.Grade != "" {
		h.Arrived = &arrival{Submission: now.submissionKey(), At: now.savedAt}
	}
	h.markReplaced(now)
	h.ByHand = nil
	foreign := now.foreign(*h, today)
	if foreign != noCause || now.hasCommentByHand(*h, today) {
		h.ByHand = &now.entry
	}
	if foreign == noCause && h.ByHand != nil {
		h.Commented = now.timedKey()
	}
}

// markReplaced marks the rows that are older than the one in the gradebook. If the gradebook has comments, these show
// whose grade it is.
func (h *history) markReplaced(now gradebookEntry) {
	for _, shown := range h.Rows {
		if now.showsComments || shown.Unpaired || !now.shows(shown.Grade) || shown.At.After(now.savedAt) {
			continue
		}
		for i, row := range h.Rows {
			if row.At.Before(shown.At) && row.ReplacedAt.IsZero() && !now.shows(row.Grade) {
				h.Rows[i].ReplacedAt = now.savedAt
			}
		}
	}
}
