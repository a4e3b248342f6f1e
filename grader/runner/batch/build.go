package batch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/goversion"
)

// A prepared submission has been vetted and built.
type prepared struct {
	on       marks.Base // the student's own Raft, or the reference
	own      *prepared  // on the reference: the same submission on the student's own Raft
	second   *marks.Lab // the parts that run again on the reference; nil until it is known which need to
	sub      *intake.Submission
	missing  []string // the stubs for which no file was submitted
	warnings []string
	task     *Task
	results  marks.Results // set once the runs have ended
	finished *Standing     // with the complete outcomes; nil unless all runs were already stored
	version  string        // the version of Go; "" if nothing was compiled
	err      error         // why it cannot be run; a *marks.Rejection is the student's mistake
}

// standing returns the progress of the submission's task.
func (p *prepared) standing(ctx context.Context, s *store.Store) (*Standing, error) {
	if p.finished != nil {
		return p.finished, nil
	}
	return p.task.standing(ctx, s)
}

// sharesResults reports whether the parts that need no second round get their results on the student's own Raft.
func (p *prepared) sharesResults() bool { return p.own != nil && p.own.err == nil }

// prepare vets a submission, creates its task, and builds the binaries that the task needs. If the submission could
// not be read completely, err is the reason. If own is nil, it uses the student's own Raft. Otherwise it uses the
// reference, and own is the result of the first call.
func (g *Grading) prepare(ctx context.Context, own *prepared, sub *intake.Submission, err error, scratch string) *prepared {
	p := &prepared{on: marks.Own, own: own, sub: sub, err: err}
	lab := g.Lab // lab.On lists the labs for which the student's files are used
	if own != nil {
		p.on = marks.Reference
		lab = g.Lab.Alone()
		var withReference *intake.Submission
		if withReference, p.err = g.Course.OnReference(sub, g.Lab); p.err == nil {
			p.sub = withReference
		}
	}
	scratch = filepath.Join(scratch, string(p.on))
	if p.err == nil {
		p.warnings, p.err = g.vet(ctx, p.sub, lab)
	}
	var with *sources
	if p.err == nil {
		with, p.err = g.sources()
	}
	if p.err == nil {
		p.version = with.version
		p.task = g.task(with.sum, p, lab)
		p.err = g.addBinaries(ctx, p, lab, scratch)
	}
	if rejection := new(marks.Rejection); p.task != nil && errors.As(p.err, &rejection) {
		warnings, err := g.Course.Rest(ctx, p.sub, lab, rejection)
		if p.err = err; err == nil {
			p.warnings = warnings
			p.task = g.task(with.sum, p, lab)
			p.err = g.addBinaries(ctx, p, lab, scratch+"-rest")
		}
	}
	return p
}

// addBinaries adds the binaries to a task with missing runs. Workers on other computers
// get them from the store. If the store fails, the grading ends.
func (g *Grading) addBinaries(ctx context.Context, p *prepared, lab *marks.Lab, scratch string) (err error) {
	t := p.task
	storeFails := func(err error) error {
		if err != nil && ctx.Err() == nil {
			g.stop(err)
		}
		return err
	}
	if g.BrokenAgain {
		if _, err := g.Store.Forget(ctx, t.Suite, marks.Broken.String()); err != nil {
			return storeFails(err)
		}
	}
	now, err := t.detailedStanding(context.WithoutCancel(ctx), g.Store)
	if err != nil {
		return storeFails(err)
	}
	if now.Left == 0 {
		p.finished = now
		return nil
	}
	t.Enumerations = source.New(lab.FilesOf(lab, p.sub.Files)).Enumerations() // the lint has shown that this ends
	if g.Store.Shared() {
		if found, err := g.findBinaries(context.WithoutCancel(ctx), t); err != nil || found {
			return storeFails(err)
		}
		defer os.RemoveAll(scratch)
	}
	suite, err := g.build(ctx, p, lab, scratch)
	if err != nil {
		return err
	}
	for _, race := range g.kinds() {
		bin, err := suite.Binary(ctx, race)
		if err != nil {
			return err
		}
		*t.binary(race) = bin.Path
		if g.Store.Shared() {
			if *t.binary(race), err = g.moveToStore(ctx, bin.Path); err != nil {
				return storeFails(err)
			}
		}
	}
	return nil
}

// moveToStore stores a binary, deletes its file and returns its digest.
func (g *Grading) moveToStore(ctx context.Context, path string) (digest string, err error) {
	g.storing.Lock() // the store compresses one binary at a time anyway
	defer g.storing.Unlock()
	data, err := os.ReadFile(path)
	if err == nil {
		digest, err = g.Store.PutBlob(ctx, data)
	}
	return digest, errors.Join(err, os.Remove(path))
}

// kinds returns which binaries a task needs: plain (false), with the race detector (true).
func (g *Grading) kinds() []bool { return g.Lab.Mix.Kinds(g.Plan.Runs) }

// findBinaries reports whether the store holds a task's binaries from an earlier grading, and adds them to the task.
func (g *Grading) findBinaries(ctx context.Context, t *Task) (bool, error) {
	stored, found, _, err := g.Store.Task(ctx, t.Key)
	if err != nil || !found {
		return false, err
	}
	before, err := readTask(stored)
	if err != nil {
		return false, err
	}
	t.Then = before.Then // so that workers still continue on their own
	for _, race := range g.kinds() {
		if found, err := g.Store.HasBlob(ctx, *before.binary(race)); err != nil || !found {
			return false, err
		}
	}
	t.Plain = before.Plain
	t.Race = before.Race
	return true, nil
}

// build builds the hidden suite with a submission. If the suite does not compile with the stubs either, the
// error is not the student's mistake.
func (g *Grading) build(ctx context.Context, p *prepared, lab *marks.Lab, scratch string) (*runner.Suite, error) {
	leave, err := g.slots.Enter(ctx)
	if err != nil {
		return nil, err
	}
	defer leave()
	suite, err := g.suite(ctx, p.sub, lab, scratch, g.kinds()...)
	if with, failed := g.sources(); failed == nil {
		if path := with.changed(); path != "" {
			err := fmt.Errorf("%s changed while submissions were being compiled. "+
				"Don't edit the course during grading. Run the same command again to rerun the affected tests",
				g.Course.Shorten(path))
			g.stop(err)
			return nil, err
		}
	}
	if rejection := new(marks.Rejection); errors.As(err, &rejection) {
		if own := g.stubsCompile[p.on](); own != nil {
			return nil, own
		}
	}
	return suite, err
}

// buildStubs builds the hidden suite with the stubs.
func (g *Grading) buildStubs(ctx context.Context, on marks.Base) (err error) {
	stubs := &intake.Submission{Student: "the stubs"}
	if on == marks.Reference {
		if stubs, err = g.Course.OnReference(stubs, g.Lab); err != nil {
			return err
		}
	}
	_, err = g.suite(ctx, stubs, g.Lab, filepath.Join(g.Scratch, "stubs-on-"+string(on)), g.kinds()[0])
	if rejection := new(marks.Rejection); errors.As(err, &rejection) {
		return goversion.ExplainToStaff(fmt.Errorf("the hidden suite does not compile with the stubs either: %v", rejection.Lines))
	}
	return err
}

// suite builds binaries of the hidden suite.
func (g *Grading) suite(ctx context.Context, sub *intake.Submission, lab *marks.Lab,
	dir string, kinds ...bool) (*runner.Suite, error) {
	suite, err := g.Course.Build(g.Lab, sub, g.Lab.Hidden(), dir)
	if err != nil {
		return nil, err
	}
	suite.Lab = lab
	for _, race := range kinds {
		first := g.firstBuilds[0]
		if race {
			first = g.firstBuilds[1]
		}
		if err := first.before(ctx, func() error {
			_, err := suite.Binary(ctx, race)
			return err
		}); err != nil {
			return nil, err
		}
	}
	return suite, nil
}

// A firstBuild runs the first build of a kind alone. That build compiles the standard library and the test
// packages, unless they are cached. Two concurrent go commands would each compile all of them.
type firstBuild struct {
	turn chan struct{} // holds one value, except while a build runs alone
	done atomic.Bool
}

func newFirstBuild() *firstBuild {
	f := &firstBuild{turn: make(chan struct{}, 1)}
	f.turn <- struct{}{}
	return f
}

// before calls build. Until one build has succeeded, only one runs at a time.
func (f *firstBuild) before(ctx context.Context, build func() error) error {
	if !f.done.Load() {
		select {
		case <-f.turn:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		if !f.done.Load() {
			defer func() { f.turn <- struct{}{} }()
			err := build()
			f.done.Store(err == nil) // a compiler error can end a build early
			return err
		}
		f.turn <- struct{}{}
	}
	return build()
}
