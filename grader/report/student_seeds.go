package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
)

// The graded seeds are the same for everybody. A student who knew them could prepare for the graded runs, so no student
// gets them while anybody can still submit work that earns points.

// seedsNotice tells a student why a report has no seeds.
const seedsNotice = "The seeds of the graded runs are withheld for now, because work that is submitted later can still earn points."

var (
	replayAdvice = regexp.MustCompile(` ?One of your tests reproduces this run: (?:[^"\\]|\\[^n"])*`)
	seedInText   = regexp.MustCompile(`seed[ =]\d+`)
	seedInData   = regexp.MustCompile(`("seed":"?)\d+`)
)

// WithoutSeeds removes the seeds from a result's JSON or from a diagram, if students may not see them.
func (d *Disclosure) WithoutSeeds(text []byte) []byte {
	if !d.HidesSeeds {
		return text
	}
	text = replayAdvice.ReplaceAll(text, nil)
	text = seedInText.ReplaceAll(text, []byte("seed withheld"))
	return seedInData.ReplaceAll(text, []byte("${1}0"))
}

// SharedFiles maps the name of each file of a result's failures to its name in the student's folder. The staff's names
// contain the seeds.
func (d *Disclosure) SharedFiles(g *marks.Grade) map[string]string {
	names := make(map[string]string)
	n := 0
	for t, e := range g.AllEvidence() {
		n++
		for _, name := range append(slices.Clone(e.Files), e.Trace) {
			names[name] = name
			if d.HidesSeeds {
				names[name] = strings.Replace(name, fmt.Sprintf("%s-%d", t.Test, e.Seed), fmt.Sprintf("%s-failure%d", t.Test, n), 1)
			}
		}
	}
	return names
}

// hideSeeds removes what [Disclosure.WithoutSeeds] has left of the seeds in the student's copy of g.
func (d *Disclosure) hideSeeds(shown, g *marks.Grade) {
	names := d.SharedFiles(g)
	for _, e := range shown.AllEvidence() {
		_ = e.MapFiles(func(name string) (string, error) { return names[name], nil })
		shown.HidesSeeds = true
		e.Seeds = nil
		e.Again = ""
		e.Detail = slices.DeleteFunc(e.Detail, func(line string) bool { return line == "" })
	}
}

// WithheldSeeds tells the staff why the students' pages have no seeds, and what releases them. It is "" if they have them.
func (v *classView) WithheldSeeds() string {
	r := v.Report
	if !r.Policy().HidesSeeds || len(r.Lab.Parts) == 0 {
		return ""
	}
	const withheld = "The graded seeds are withheld from the students' reports, because "
	switch until := v.Outcome.Record.EarnsUntil(r.Lab); {
	case !until.Before(calendar.Unlimited):
		return withheld + `late work can always earn points. To release them, add a closing time to the late rule in ` +
			`course.yaml, such as "until: 7 days", and grade again once it has passed.`
	case r.When.Before(until):
		return withheld + "work can still earn points until " + r.Time(until) + ". To release them, grade again after that time."
	}
	return withheld + "a student's deadline is unknown or unconfirmed. To release them, settle that deadline, and grade " +
		"again after its closing time."
}
