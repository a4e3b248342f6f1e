package batch

import (
	"context"
	"fmt"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/order"
	"distlabs/labrpc/trace"
)

// readNodes replaces the diagram of f by one whose pictures have the nodes' own states. Nothing else in f changes, and
// nothing at all in a part that the student has not begun.
//
// Reading calls the student's code. So it has a separate process, which can change neither the outcome nor the short
// run.
func (w *chunkWork) readNodes(ctx context.Context, run marks.Run, f *marks.Failure) error {
	if f.Trace == "" || !f.Repeatable() && !f.IsStall() || w.task.isUnwritten(run.Test) {
		return nil
	}
	diagram, err := disk.ReadUntrusted(f.Trace)
	if err != nil || !trace.IsUnread(diagram) {
		return err
	}
	leave, err := w.Slots.Enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	run.RunConfig = run.RunConfig.Plain()
	bin, err := w.binary(ctx, run.Race)
	if err != nil {
		return err
	}
	dir := fmt.Sprintf("%s-picture-%s", bin.Path, run.Test.Name)
	bin = withSearchTime(bin)
	bin.Order.Show, bin.Order.Stretch = true, &order.Stretch{Window: trace.WindowOf(diagram)}
	p, err := w.course.Execute(ctx, bin, []marks.Run{run}, dir, nil)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if err != nil {
		fmt.Fprintf(w.Log, "no states in the diagram of %s: %v\n", run.Test.Name, err)
		return nil
	}
	takeDiagram(f, p)
	return nil
}

// takeDiagram gives a failure the diagram of a process, if that has failed with the same rule, time and sentence.
func takeDiagram(f *marks.Failure, p *runner.Ending) {
	for _, r := range p.Records {
		if f.IsSame(r.Failure) && r.Failure.Trace != "" {
			f.Trace = r.Failure.Trace
			return
		}
	}
}
