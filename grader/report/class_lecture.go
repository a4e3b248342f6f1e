package report

import (
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// A lectureRun is a failed run of a student that an instructor can show.
type lectureRun struct {
	Href  string `json:"href"`
	Short bool   `json:"short"` // it contains only the steps that lead to the violation
	Text  string `json:"text"`  // the rule and the test

	// Anonymous is false for a diagram of an earlier version, which always shows the command with the student's name.
	Anonymous bool `json:"anonymous"`

	file string
	size int64 // of the diagram, which grows with the number of events
}

// lectureRuns holds the best run with a diagram for each rule and each test.
type lectureRuns struct{ byRule, byTest map[string]*lectureRun }

func (r *Report) lectureRuns(grades []*marks.Grade) lectureRuns {
	runs := lectureRuns{byRule: make(map[string]*lectureRun), byTest: make(map[string]*lectureRun)}
	for _, g := range grades {
		eachViolation(g, wasAttempted, func(test string, e marks.Evidence) {
			for _, file := range append(slices.Clone(e.Files), e.Trace) {
				run := r.lectureRunOf(g, test, e, file)
				isBetter := run.betterThan(runs.byRule[e.Rule]) || run.betterThan(runs.byTest[test])
				if !isBetter || run.Short && showsOtherRule(run.file, e.Rule) {
					continue
				}
				if run.betterThan(runs.byRule[e.Rule]) {
					runs.byRule[e.Rule] = run
				}
				if run.betterThan(runs.byTest[test]) {
					runs.byTest[test] = run
				}
			}
		})
	}
	for _, best := range []map[string]*lectureRun{runs.byRule, runs.byTest} {
		for _, run := range best {
			text, err := os.ReadFile(run.file)
			run.Anonymous = err == nil && usesDrawing(text)
		}
	}
	return runs
}

// showsOtherRule reports whether the diagram in a file ends with the violation of another rule. A short run may do so.
func showsOtherRule(file, rule string) bool {
	text, _ := os.ReadFile(file) // then it shows no rule
	d := readDiagram(text)
	return d.Violation >= 0 && d.Violation < len(d.Events) && d.word(d.Events[d.Violation].Key) != rule
}

// lectureRunOf returns the run in one of a failure's files, or nil unless this is the short run or the whole run.
func (r *Report) lectureRunOf(g *marks.Grade, test string, e marks.Evidence, file string) *lectureRun {
	run := &lectureRun{Text: format.Plain(e.Rule) + " in " + test + ".", Short: isShort(file)}
	address := url.URL{Path: path.Join("staff", g.Slug, file), RawQuery: "lecture"}
	run.file = filepath.Join(r.Out, filepath.FromSlash(address.Path))
	info, err := os.Stat(run.file)
	if file == "" || !run.Short && file != e.Trace || isRace(e) || err != nil {
		return nil
	}
	run.Href = address.String()
	run.size = info.Size()
	return run
}

// betterThan reports whether a run is easier to follow than another one. Both may be nil.
func (run *lectureRun) betterThan(other *lectureRun) bool {
	switch {
	case run == nil || other == nil:
		return run != nil
	case run.Short != other.Short:
		return run.Short
	}
	return run.size < other.size
}
