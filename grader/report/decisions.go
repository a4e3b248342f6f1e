package report

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// A question is something that the staff must decide, with all students whom it concerns.
type question struct {
	Title   string
	Advice  string
	Command string // for all cases; may be ""
	Status  string // of the students in the table; "" if no status selects them
	Cases   []openCase
}

// An openCase is a student whom a question concerns.
type openCase struct {
	Student  string // or a test; may be ""
	Slug     string // "" without a page
	Text     string
	Commands []string
}

// Questions returns what needs a decision, the most urgent first.
func (v *ClassView) Questions() []*question {
	all := []*question{v.failedReference(), v.withheldPoints(), v.uncertainMatches()}
	all = append(all, v.omittedRows()...)
	all = append(all, v.lateSubmissions(), v.uncertainTimes(), v.withoutEffect())
	return slices.DeleteFunc(all, func(q *question) bool { return q == nil })
}

// counted returns the question with the number of its cases in the title, or nil if it has none.
func (q *question) counted(noun string) *question {
	if len(q.Cases) == 0 {
		return nil
	}
	q.Title = fmt.Sprintf("%s: %d %s", q.Title, len(q.Cases), say.Plural(len(q.Cases), noun))
	return q
}

func caseOf(g *marks.Grade, text string) openCase {
	return openCase{Student: decision.NameOf(g), Slug: g.Slug, Text: text}
}

// gradeCommand returns the command that grades the class again, with a further flag and its value, which may be "".
// If the grading had this flag already, it keeps its value: the staff then edit that file.
func (r *Report) gradeCommand(flag string) string {
	name, _, _ := strings.Cut(flag, " ")
	words := []string{say.Grader(), "grade"}
	had := slices.ContainsFunc(r.Arguments, func(a string) bool { return a == name || strings.HasPrefix(a, name+" ") })
	if flag != "" && !had {
		words = append(words, flag)
	}
	return strings.Join(append(words, r.Arguments...), " ")
}

// overrideTest returns the command that decides about a test.
func (r *Report) overrideTest(args ...string) string {
	return fmt.Sprintf(`%s override -r %s -reason "..." %s`, say.Grader(), say.Quote(r.Out), strings.Join(args, " "))
}

func (v *ClassView) failedReference() *question {
	r := v.Report
	if r.Withheld() == nil {
		return nil
	}
	q := &question{
		Title: "The reference solution failed, so the files for upload were not written",
		Advice: "The tests or the computer may be at fault, and the grades may be wrong. " +
			"The page for the instructor shows the failures. " +
			"Correct the cause and grade again, leave the tests out, or accept the grades as they are:",
		Command: r.gradeCommand("-despite-reference"),
	}
	for _, test := range r.referenceFailures() {
		leaveOut := r.overrideTest("-leave-out", "everybody", test)
		q.Cases = append(q.Cases, openCase{Student: test, Text: "To leave it out:", Commands: []string{leaveOut}})
	}
	return q
}

func (v *ClassView) withheldPoints() *question {
	q := &question{
		Title:   "Points are withheld",
		Advice:  "The grader could not decide. Set the points of each test, or make these runs again:",
		Command: v.Report.gradeCommand("-broken-again"),
		Status:  "withheld",
	}
	for _, g := range v.Grades {
		if g.Withheld == 0 {
			continue
		}
		why := g.Broken
		if why == "" {
			why = strings.Join(undecided(g), "; ")
		}
		c := caseOf(g, fmt.Sprintf("%d withheld. %s", g.Withheld, why))
		var tests []string
		g.EachTest(func(t marks.TestScore) {
			if t.Withheld > 0 {
				tests = append(tests, t.Test)
			}
		})
		if most := 3; len(tests) > most {
			tests = []string{"TEST"}
		}
		for _, test := range tests {
			c.Commands = append(c.Commands, v.Report.overrideTest(say.Quote(g.Slug), test, "POINTS"))
		}
		q.Cases = append(q.Cases, c)
	}
	return q.counted("submission")
}

func (v *ClassView) uncertainMatches() *question {
	q := &question{
		Title:   "The submission is uncertain",
		Advice:  "Name the submission of each of these students in the column hand_in of the roster, and grade again:",
		Command: v.Report.gradeCommand("-roster FILE"),
	}
	for _, a := range v.Unclear {
		q.Cases = append(q.Cases, openCase{Student: a.Student, Text: a.Why})
	}
	if roster := v.Report.Roster; roster != nil {
		places, _ := roster.Places(teamsOf(v.Grades))
		for _, p := range places {
			if p.Of >= 0 && p.Similar != "" {
				text := fmt.Sprintf("got the points of %s, whose name is only similar", p.Similar)
				q.Cases = append(q.Cases, openCase{Student: p.Student, Slug: v.Grades[p.Of].Slug, Text: text})
			}
		}
	}
	return q.counted("student")
}

// flagFor has the flags that the advice for a cause needs, if it is to grade again.
var flagFor = map[cause]string{
	unidentified: "-roster FILE",
	unclear:      "-roster FILE",
	onScale:      "-roster FILE",
	frozen:       "-roster FILE",
}

// omittedRows returns a question for each file for upload and each reason why it leaves students out.
func (v *ClassView) omittedRows() []*question {
	var all []*question
	for _, o := range v.Report.omitted {
		title := fmt.Sprintf("Left out of %s, because %s", o.File, o.Reason)
		i := slices.IndexFunc(all, func(q *question) bool { return q.Title == title })
		if i < 0 {
			i = len(all)
			advice := fmt.Sprintf("The upload does not change their grades in %s. %s:", o.Platform, o.Advice)
			all = append(all, &question{Title: title, Advice: advice})
		}
		c := openCase{Student: o.Student, Text: o.Detail}
		if o.Command != "" {
			c.Commands = []string{o.Command}
		} else {
			all[i].Command = v.Report.gradeCommand(flagFor[o.cause])
		}
		all[i].Cases = append(all[i].Cases, c)
	}
	for _, q := range all {
		q.counted("student")
	}
	return all
}

func (v *ClassView) lateSubmissions() *question {
	q := &question{
		Title:   "Late",
		Advice:  "For an extension, add the student to a list with the columns student and deadline, and grade again:",
		Command: v.Report.gradeCommand("-extensions FILE"),
		Status:  "late",
	}
	for _, g := range v.Grades {
		if isLate(g) {
			q.Cases = append(q.Cases, caseOf(g, g.Lateness.Says+g.Lateness.Taken()))
		}
	}
	return q.counted("submission")
}

func (v *ClassView) uncertainTimes() *question {
	q := &question{
		Title:   "The time of submission is uncertain",
		Advice:  "To set the time, add the student to a list with the columns student and handed in, and grade again:",
		Command: v.Report.gradeCommand("-extensions FILE"),
	}
	for _, g := range v.Grades {
		switch {
		case len(g.Doubts) > 0:
			q.Cases = append(q.Cases, caseOf(g, strings.Join(g.Doubts, " ")))
		case untimed(g):
			q.Cases = append(q.Cases, caseOf(g, "The time is not known, so it has lost no points."))
		}
	}
	return q.counted("submission")
}

func (v *ClassView) withoutEffect() *question {
	q := &question{
		Title:   "Without an effect",
		Advice:  "These decisions or cells of the roster were not used. Correct the cause, and grade again:",
		Command: v.Report.gradeCommand(""),
	}
	for _, sentence := range v.Report.outdated {
		q.Cases = append(q.Cases, openCase{Text: sentence})
	}
	return q.counted("case")
}
