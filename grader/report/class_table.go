package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// A studentTable holds a row for each student. The class page shows it, and the scripts get it as JSON, to search, sort
// and filter it: see filter.js.
type studentTable struct {
	Columns []column            `json:"columns"`
	Choices map[string][]choice `json:"choices"` // by filter
	Rows    []*studentRow       `json:"students"`
}

// The filters, as an address names them.
const (
	byRule   = "rule"
	byTest   = "test"
	byPart   = "part"
	byStatus = "status"
)

// A column is a column of the table.
type column struct {
	Name    string `json:"name"` // in an address
	Heading string `json:"-"`
	Note    string `json:"-"` // below the heading
	Number  bool   `json:"-"`
}

// A choice is a value of a filter.
type choice struct {
	Name  string      `json:"name"`            // in an address
	Label string      `json:"label,omitempty"` // on the page; "" for the name
	About string      `json:"about,omitempty"`
	Href  string      `json:"href,omitempty"` // the place that explains it
	Run   *lectureRun `json:"run,omitempty"`
}

// A studentRow is a submission, or a student without one.
type studentRow struct {
	Name  string           `json:"name"`
	Slug  string           `json:"slug,omitempty"` // "" without a submission
	Words string           `json:"words"`          // other names that the search finds
	Keys  []float64        `json:"keys"`           // by column: the values to sort by
	Has   map[string][]int `json:"has"`            // by filter: the indexes of the choices that select the row

	Grade    *marks.Grade    `json:"-"` // nil without a submission, unless the points are final or from the staff
	Cells    []numberCell    `json:"-"` // between the points and the findings
	Findings []marks.Finding `json:"-"`
	IsHeld   bool            `json:"-"` // set only without a submission
}

// A numberCell is a number in a row.
type numberCell struct {
	Text    string
	Verdict marks.Verdict // only Fail and Broken are marked
	Skipped bool          // the number is the score of a part that was not attempted
}

// Marked reports whether the cell has a sign.
func (c numberCell) Marked() bool { return c.Verdict == marks.Fail || c.Verdict == marks.Broken }

// unknown is the key of a cell without a number. It sorts before all points.
const unknown = -1

// A status is a choice of the filter byStatus.
type status struct {
	name, label string
	has         func(g *marks.Grade) bool // nil if a submission's result doesn't decide it
}

const (
	statusAbsent     = "absent"
	statusOverridden = "by-hand"
	statusExtension  = "extension"
	statusNotFinal   = "not-final"
	statusUnclear    = "unclear"
	statusUnmatched  = "unmatched"
)

var statuses = []status{
	{name: "complete", label: "full score", has: func(g *marks.Grade) bool { return isCounted(g) && hasFullScore(g) }},
	{name: "incomplete", label: "lost points", has: func(g *marks.Grade) bool { return !hasFullScore(g) }},
	{name: "not-run", label: "does not compile or run", has: func(g *marks.Grade) bool { return !isCounted(g) }},
	{name: "not-written", label: "did not attempt a part", has: skippedRequiredPart},
	{name: "withheld", label: "points withheld", has: func(g *marks.Grade) bool { return g.Withheld > 0 }},
	{name: statusNotFinal, label: "held"},
	{name: "unmarked", label: "no mark yet", has: awaitsMark},
	{name: "late", label: "late", has: marks.IsLate},
	{name: statusExtension, label: "has an extension"},
	{name: "corrected", label: "corrected", has: func(g *marks.Grade) bool { return g.Corrected != nil }},
	{name: statusOverridden, label: "decided by hand", has: func(g *marks.Grade) bool { return g.OverriddenTests() > 0 }},
	{name: statusUnclear, label: "ambiguous submission"},
	{name: statusUnmatched, label: "matches nobody on the roster"},
	{name: statusAbsent, label: "no submission"},
}

func hasFullScore(g *marks.Grade) bool {
	points, most, _ := marks.ScoreParts(g)
	return points >= float64(most)
}

func newStudentTable(v *classView) *studentTable {
	hasFreeDays := v.Outcome.Record.Balances() != nil
	t := &studentTable{Columns: columnsOf(v.Report.Lab, hasFreeDays), Choices: choicesOf(v), Rows: []*studentRow{}}
	authors := make(map[string][]*review.Student) // by submission
	for _, s := range v.Outcome.Students {
		authors[s.Recorded.Submission] = append(authors[s.Recorded.Submission], s)
	}
	for _, g := range v.Grades {
		row := t.rowOf(v.Report.Lab, g)
		if hasFreeDays {
			row.addCell(unknown, marks.Pass)
			row.addCell(unknown, marks.Pass)
			row.setFreeDays(authors[record.Key(g)])
		}
		row.Words = otherNames(g, authors[record.Key(g)]...)
		if v.hasExtension(authors[record.Key(g)]...) {
			t.choose(row, byStatus, statusExtension)
		}
		if g.Provisional && v.Outcome.HasStudent(g) { // otherwise the held grade has its own row
			t.choose(row, byStatus, statusNotFinal)
		}
		if v.Outcome.MatchesNobody(g) {
			t.choose(row, byStatus, statusUnmatched)
			row.Findings = slices.Insert(row.Findings, 0, marks.Finding{What: "matches nobody on the roster", Verdict: marks.Broken})
		} else if !v.Outcome.HasStudent(g) {
			row.Findings = slices.Insert(row.Findings, 0, marks.Finding{What: "not assigned to a student", Verdict: marks.Broken})
		}
		t.Rows = append(t.Rows, row)
	}
	for _, s := range v.Outcome.Students {
		if !record.Submitted(s.Result) {
			row := t.rowWithout(s.Result)
			row.Words = otherNames(s.Result, s)
			row.setFreeDays([]*review.Student{s})
			if v.hasExtension(s) {
				t.choose(row, byStatus, statusExtension)
			}
			t.Rows = append(t.Rows, row)
		}
	}
	slices.SortStableFunc(t.Rows, func(a, b *studentRow) int { return review.CompareNames(a.Name, b.Name) })

	// The first and the last column contain text. Their keys are ranks.
	var findings []string
	for _, row := range t.Rows {
		findings = append(findings, row.firstFinding())
	}
	slices.Sort(findings)
	for i, row := range t.Rows {
		rank, _ := slices.BinarySearch(findings, row.firstFinding())
		row.Keys = slices.Concat([]float64{float64(i)}, row.Keys, []float64{float64(rank)})
	}
	return t
}

func columnsOf(lab *marks.Lab, hasFreeDays bool) []column {
	columns := []column{{Name: "name", Heading: "Student"}, {Name: "points", Heading: "Points", Number: true}}
	if lab.RunsOnOthers() {
		columns = append(columns,
			column{Name: "own", Heading: "Own", Number: true},
			column{Name: "reference", Heading: "Reference", Number: true})
	}
	for _, part := range lab.AllParts() {
		c := column{Name: part.Name, Heading: part.Name, Note: fmt.Sprintf("of %d", part.Points()), Number: true}
		if part.Bonus {
			c.Note = fmt.Sprintf("%d bonus", part.Points())
		}
		columns = append(columns, c)
	}
	if len(lab.Parts) > 0 {
		columns = append(columns, column{Name: "passed", Heading: "Tests", Note: "passed", Number: true})
	}
	if hasFreeDays {
		columns = append(columns,
			column{Name: "free_days_used", Heading: "Free days", Note: "used", Number: true},
			column{Name: "free_days_left", Heading: "Free days", Note: "left", Number: true})
	}
	return append(columns, column{Name: "findings", Heading: "Findings"})
}

func choicesOf(v *classView) map[string][]choice {
	r := v.Report
	runs := r.lectureRuns(v.tested)
	choices := map[string][]choice{byRule: {}, byTest: {}, byPart: {}}
	for _, rule := range v.Rules {
		link := linkTo(r, "handout.html", rule.Rule, rule.Why)
		c := choice{Name: rule.Rule, About: link.Says, Href: link.Href, Run: runs.byRule[rule.Rule]}
		choices[byRule] = append(choices[byRule], c)
	}
	for _, test := range v.Tests {
		c := choice{Name: test.Name, Run: runs.byTest[test.Name]}
		if source, known := r.Tests[test.Name]; known {
			c.About = source.About
			c.Href = testsPage + "#" + test.Name
		}
		choices[byTest] = append(choices[byTest], c)
	}
	for _, part := range r.Lab.AllParts() {
		choices[byPart] = append(choices[byPart], choice{Name: part.Name})
	}
	for _, s := range statuses {
		choices[byStatus] = append(choices[byStatus], choice{Name: s.name, Label: s.label})
	}
	return choices
}

// rowOf returns the row of a submission, without the keys of the first and the last column.
func (t *studentTable) rowOf(lab *marks.Lab, g *marks.Grade) *studentRow {
	row := &studentRow{
		Name:     format.Plain(record.NameOf(g)),
		Slug:     g.Slug,
		Keys:     []float64{pointsKey(g)},
		Has:      make(map[string][]int),
		Grade:    g,
		Findings: findingsOf(g),
	}
	if lab.RunsOnOthers() {
		row.addCell(numberOn(g, marks.Own), marks.Pass)
		row.addCell(numberOn(g, marks.Reference), marks.Pass)
	}
	passed := 0
	included := isCounted(g)
	for _, part := range g.Parts {
		row.addCell(part.Total(), verdictOf(g, part))
		row.Cells[len(row.Cells)-1].Skipped = wasSkipped(g, part) && part.Points == 0
		if part.Points < part.Max {
			t.choose(row, byPart, part.Name)
		}
		for _, test := range part.Tests {
			switch {
			case isCredited(test): // the student's page doesn't count it as passed either
			case test.Counted() == marks.Pass:
				passed++
			case test.Counted() == marks.Fail && included && wasAttempted(g, part):
				t.choose(row, byTest, test.Test)
			}
		}
	}
	for _, m := range g.Marks {
		if m.IsPending {
			row.addCell(unknown, marks.Pass)
			continue
		}
		row.addCell(m.Points, marks.Pass)
		if m.Points < float64(m.Max) {
			t.choose(row, byPart, m.Name)
		}
	}
	if len(lab.Parts) > 0 {
		row.addCell(float64(passed), marks.Pass)
	}
	if included {
		eachViolation(g, wasAttempted, func(_ string, e marks.Evidence) { t.choose(row, byRule, e.Rule) })
	}
	for _, s := range statuses {
		if s.has != nil && s.has(g) {
			t.choose(row, byStatus, s.name)
		}
	}
	return row
}

// findingsOf returns the first few causes of lost points, followed by notes that cost nothing.
func findingsOf(g *marks.Grade) (all []marks.Finding) {
	const most = 4
	add := func(what string, v marks.Verdict) {
		if f := (marks.Finding{What: what, Verdict: v}); !slices.Contains(all, f) {
			all = append(all, f)
		}
	}
	for _, l := range lossesOf(g) {
		switch l.kind {
		case lostToOverride, lostInReview, lostToMark, lostToCorrection, lostToLateness: // the row shows these separately
		case pendingReview, pendingMark:
			add(l.summary(g), marks.Broken)
		default:
			add(l.summary(g), marks.Fail)
		}
	}
	withoutStubFailures(g).EachTest(func(t marks.TestScore) {
		for _, e := range t.Evidence {
			if isCredited(t) && !e.Cause.Ours() {
				add("credited: "+e.Rule, marks.Skipped)
			}
		}
	})
	if len(g.ChangedTests) > 0 {
		add("changed public tests", marks.Skipped)
	}
	withoutStubFailures(g).EachTried(func(t marks.TestScore) {
		for _, n := range t.Notes {
			add("note: "+n.Rule, marks.Skipped)
		}
	})
	if more := len(all) - most; more > 0 {
		all = append(all[:most], marks.Finding{What: fmt.Sprintf("%d more", more), Verdict: marks.Skipped})
	}
	return all
}

// rowWithout is rowOf for a student without a submission.
func (t *studentTable) rowWithout(g *marks.Grade) *studentRow {
	status, v := statusUnclear, marks.Broken
	if record.Absent(g) {
		status, v = statusAbsent, marks.Skipped
	}
	row := &studentRow{Name: format.Plain(review.NameOfAbsent(g)), Keys: []float64{unknown}, Has: make(map[string][]int)}
	const others = 3 // the name, the points and the findings
	for range len(t.Columns) - others {
		row.addCell(unknown, marks.Skipped)
	}
	t.choose(row, byStatus, status)
	row.Findings = []marks.Finding{{What: t.Choices[byStatus][row.Has[byStatus][0]].Label, Verdict: v}}
	if record.Absent(g) && g.OverriddenTests() > 0 {
		t.addDecided(row, g)
	} else if record.Absent(g) && !g.Provisional { // the zero is final
		row.Grade = g
		row.Keys[0] = pointsKey(g)
	}
	if g.Provisional {
		row.IsHeld = true
		t.choose(row, byStatus, statusNotFinal)
	}
	return row
}

// addDecided adds the points that the staff have given to a student without a submission.
func (t *studentTable) addDecided(row *studentRow, g *marks.Grade) {
	row.Grade = g
	row.Keys[0] = pointsKey(g)
	for _, part := range g.Parts {
		i := slices.IndexFunc(t.Columns, func(c column) bool { return c.Name == part.Name })
		row.Keys[i-1] = part.Total()                    // the name has no key yet
		row.Cells[i-2].Text = strconv.Itoa(part.Points) // the name and the points have no cells
	}
	t.choose(row, byStatus, statusOverridden)
}

// pointsKey returns the key of the column with the points. Bonus points decide only between equal points.
func pointsKey(g *marks.Grade) float64 { return g.Regular()*(1<<16) + g.Bonus() }

// choose lets a choice of a filter select a row.
func (t *studentTable) choose(row *studentRow, filter, name string) {
	i := slices.IndexFunc(t.Choices[filter], func(c choice) bool { return c.Name == name })
	if i >= 0 && !slices.Contains(row.Has[filter], i) {
		row.Has[filter] = append(row.Has[filter], i)
	}
}

func (row *studentRow) addCell(number float64, v marks.Verdict) {
	c := numberCell{Text: review.Decimal(number), Verdict: v}
	if number == unknown {
		c.Text = "–"
	}
	row.Cells = append(row.Cells, c)
	row.Keys = append(row.Keys, number)
}

// setFreeDays fills in the row's last two cells, if its students have free days. Partners can have different balances, and
// the row sorts by the lowest.
func (row *studentRow) setFreeDays(students []*review.Student) {
	if len(students) == 0 || students[0].Recorded.FreeDays == nil {
		return
	}
	var used, left []int
	for _, s := range students {
		days, isKnown := s.DaysLeft()
		if !isKnown {
			days = unknown
		}
		left = append(left, days)
		used = append(used, cmp.Or(s.Recorded.FreeDays, new(record.FreeDays)).Used)
	}
	for i, numbers := range [][]int{slices.Compact(used), slices.Compact(left)} {
		text := strings.ReplaceAll(list(numbers, len(numbers)), strconv.Itoa(unknown), "–")
		row.Cells[len(row.Cells)-2+i] = numberCell{Text: text}
		row.Keys[len(row.Keys)-2+i] = float64(slices.Min(numbers))
	}
}

func (row *studentRow) firstFinding() string {
	if len(row.Findings) == 0 {
		return ""
	}
	return strings.ToLower(row.Findings[0].What)
}

// verdictOf returns how the table marks a part. A bonus part that the student has not worked on is no failure.
func verdictOf(g *marks.Grade, part marks.PartScore) marks.Verdict {
	switch {
	case part.Withheld > 0:
		return marks.Broken
	case part.Points >= part.Max:
		return marks.Pass
	case part.Bonus && !wasAttempted(g, part):
		return marks.Skipped
	}
	return marks.Fail
}

// numberOn returns the points on the student's own files or on the reference, or unknown if the submission did not run
// there.
func numberOn(g *marks.Grade, on marks.Base) float64 {
	if g.Base != on {
		g = g.Other
	}
	if g == nil {
		return unknown
	}
	return g.Points
}

// otherNames returns the name of a result and the identifiers of its students.
func otherNames(g *marks.Grade, students ...*review.Student) string {
	names := []string{g.Student, g.Slug}
	known := slices.Concat(g.People, g.Roster)
	for _, s := range students {
		known = append(known, s.Recorded.Identity())
	}
	for _, p := range known {
		names = append(names, p.Name, p.Number, p.Login, p.Email)
	}
	slices.Sort(names)
	return format.Plain(strings.TrimSpace(strings.Join(slices.Compact(names), " ")))
}

// writeScript writes the script with which the staff's page of a student leads to the next one.
func (v *classView) writeScript(file string) error {
	code, err := script("filter.js", "neighbours.js")
	if err != nil {
		return err
	}
	table, err := json.Marshal(v.table)
	if err != nil {
		return err
	}
	return disk.Replace(file, disk.FileMode, disk.Text(fmt.Appendf(nil, "%s\nshowNeighbours(%s);\n", code, table)))
}
