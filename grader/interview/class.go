package interview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/tool/why"
)

// A Class holds the settings for finding questions about a class's submissions.
type Class struct {
	Course   *runner.Course
	Lab      *marks.Lab
	Public   map[string]bool     // the names of the public tests
	Topics   map[string][]*Topic // the questions, by part
	Jobs     int                 // the number of submissions that are searched at the same time
	Scratch  string              // an absolute path; the caller removes the folder
	Progress format.Progress

	given map[string]bool // the lines of the stubs, trimmed
	slots runner.Slots
}

// A Sheet holds the questions about one submission.
type Sheet struct {
	Student   string // the unique name that reports use
	Name      string // the name that the pages show
	Questions []Question
	Notes     []string // for the examiner
	Rejection []string // why there are no questions
}

// Sheets returns the questions for some submissions, in the same order.
func (c *Class) Sheets(ctx context.Context, from []intake.Source) ([]*Sheet, error) {
	stubs, err := c.Course.StubsOf(c.Lab)
	if err != nil {
		return nil, err
	}
	c.slots = runner.NewSlots(c.Jobs)
	c.given = make(map[string]bool)
	for _, text := range stubs {
		for line := range strings.Lines(string(text)) {
			c.given[strings.TrimSpace(line)] = true
		}
	}
	sheets := make([]*Sheet, len(from))
	workers, inner := errgroup.WithContext(ctx)
	workers.SetLimit(c.Jobs)
	var mu sync.Mutex // for the output
	for i, h := range from {
		workers.Go(func() error {
			s := &Sheet{Student: h.Student, Name: h.Student}
			sheets[i] = s
			scratch := filepath.Join(c.Scratch, fmt.Sprint(i))
			err := c.search(inner, h, s, scratch)
			if rejection := new(marks.Rejection); errors.As(err, &rejection) {
				s.Rejection = append([]string{rejection.Text}, rejection.Lines...)
			} else if err != nil && inner.Err() == nil {
				s.Rejection = []string{"the grader ran into an error: " + c.Course.Shorten(err.Error())}
			}
			mu.Lock()
			defer mu.Unlock()
			what := fmt.Sprintf("%d %s", len(s.Questions), format.Plural(len(s.Questions), "question"))
			if len(s.Questions) == 0 {
				what = "no questions: " + format.Plain(s.Why())
			}
			c.Progress.Say("%-24s %s", format.Plain(s.Student), what)
			return errors.Join(inner.Err(), os.RemoveAll(scratch))
		})
	}
	err = workers.Wait()
	if err != nil {
		return nil, err
	}
	return sheets, nil
}

// Why returns why there are no questions, in one sentence.
func (s *Sheet) Why() string {
	for _, reason := range slices.Concat(s.Rejection, s.Notes) {
		return reason
	}
	return "none of the parts pass their public tests"
}

// search finds the questions about a submission. A *marks.Rejection is the student's mistake.
func (c *Class) search(ctx context.Context, h intake.Source, sheet *Sheet, scratch string) error {
	sub, err := c.Course.Read(h, c.Lab)
	lab := c.Lab
	if len(lab.On) > 0 && (err == nil || len(lab.FilesOf(lab, sub.Files)) > 0) {
		sub, err = c.Course.OnReference(sub, lab) // the questions are about the files of this lab
		lab = lab.Alone()
	}
	if err != nil {
		return err
	}
	if _, all, err := c.Course.Unchanged(sub, c.Lab); err != nil || all {
		return cmp.Or(err, error(&marks.Rejection{Cause: marks.CauseIngest, Text: "all files are unchanged stubs"}))
	}
	if _, err := c.Course.VetParts(ctx, sub, lab); err != nil {
		return err
	}
	r := &searcher{course: c.Course, lab: *lab, slots: c.slots, scratch: scratch}
	r.lab.Limits.Real = searchTime
	r.lab.Limits.Output = mostOutput
	s := &search{tester: r, given: c.given, paths: sub.Paths}
	s.program, err = c.build(ctx, r, sub, lab, filepath.Join(scratch, "build"))
	if rejection := new(marks.Rejection); errors.As(err, &rejection) {
		if _, err := c.compile(ctx, sub, lab, filepath.Join(scratch, "whole")); err == nil {
			return fmt.Errorf("the program compiles, but not after the grader instruments it: %s",
				strings.Join(rejection.Lines, "; "))
		}
		if _, err = c.Course.Rest(ctx, sub, lab, rejection); err == nil {
			sheet.Notes = append(sheet.Notes, "Only part of the program compiles: "+strings.Join(rejection.Lines, "; "))
			s.program, err = c.build(ctx, r, sub, lab, filepath.Join(scratch, "rest"))
		}
	}
	if err != nil {
		return err
	}
	return c.ask(ctx, s, sheet)
}

// ask adds the questions about the parts that pass their public tests; the staff's questions come first.
func (c *Class) ask(ctx context.Context, s *search, sheet *Sheet) error {
	var others []Question
	for i := range c.Lab.Parts {
		part := &c.Lab.Parts[i]
		var public []string
		for _, test := range part.Tests {
			if c.Public[test.Name] {
				public = append(public, test.Name)
			}
		}
		r, err := s.Test(ctx, testprocess.Tests{Tests: public})
		if err != nil {
			return err
		}
		if f := failure(&r); f != nil {
			test := r.Results[len(r.Results)-1].Test
			note := fmt.Sprintf("There is no question about part %s, because the program fails %s: %s",
				part.Name, test, f.Text)
			sheet.Notes = append(sheet.Notes, note)
			continue
		}
		topic := topicFor(sheet.Student, c.Topics[part.Name])
		q, err := s.question(ctx, part, public, topic)
		switch {
		case err != nil:
			return err
		case topic != nil:
			sheet.Questions = append(sheet.Questions, *q)
		case q != nil:
			others = append(others, *q)
		}
	}
	sheet.Questions = append(sheet.Questions, others...)
	return nil
}

// build compiles a submission with a switch at each statement of the lab's own files.
func (c *Class) build(ctx context.Context, r *searcher, sub *intake.Submission,
	lab *marks.Lab, dir string) (*why.Program, error) {
	program, err := why.NewProgram(source.New(lab.FilesOf(lab, sub.Files)))
	if err != nil {
		return nil, err
	}
	switched := *sub
	switched.Files = maps.Clone(sub.Files)
	maps.Copy(switched.Files, program.Switched)
	r.suite, err = c.compile(ctx, &switched, lab, dir)
	return program, err
}

// compile compiles the tests with a submission.
func (c *Class) compile(ctx context.Context, sub *intake.Submission, lab *marks.Lab, dir string) (*runner.Suite, error) {
	suite, err := c.Course.Build(c.Lab, sub, c.Lab.Hidden(), dir)
	if err != nil {
		return nil, err
	}
	suite.Lab = lab
	leave, err := c.slots.Enter(ctx)
	if err != nil {
		return nil, err
	}
	defer leave()
	_, err = suite.Binary(ctx, false)
	return suite, err
}
