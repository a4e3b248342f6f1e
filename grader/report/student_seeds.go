package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/marks"
)

// The graded seeds are the same for everybody. A student who knew them could prepare for the graded runs, so no student
// gets them while anybody can still submit.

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
		e.Seeds = nil
		e.Again = ""
		e.Detail = slices.DeleteFunc(e.Detail, func(line string) bool { return line == "" })
	}
}
