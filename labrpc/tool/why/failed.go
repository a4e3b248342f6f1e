package why

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

// A failedRun is one run of a test that failed.
type failedRun struct {
	test    string
	seed    uint64
	events  int64
	failure *result.Failure
}

var failLine = regexp.MustCompile(`(?m)(?:^ +\S+\.go:\d+: (.*)\n)?^--- FAIL: (Test\S+) `)

// failed returns the runs of a trial that failed, those with the fewest events first. The last one may have
// ended the process: then its test is over, and the tests after it have not run.
func (p *Program) failed(t testprocess.Tests, r *testprocess.Record) (all []failedRun, over string) {
	done := ended(r)
	for _, result := range r.Results {
		if result.Failure != nil && !result.Failure.Cause.Ours() {
			all = append(all, failedRun{
				test:    testOf(&result),
				seed:    result.Seed,
				events:  result.Events,
				failure: result.Failure,
			})
		}
	}
	slices.SortStableFunc(all, func(a, b failedRun) int { return cmp.Compare(a.events, b.events) })
	f := p.death(r)
	for _, m := range failLine.FindAllStringSubmatch(r.Output, -1) {
		if !done[m[2]] && f == nil { // a test without a world
			text := cmp.Or(m[1], "the test failed")
			asserted := &result.Failure{Cause: result.Asserted, Rule: result.Assertion, Text: text}
			all = append(all, failedRun{test: m[2], failure: asserted})
		}
	}
	if f == nil {
		return all, ""
	}
	over = running(&t, r)
	return append(all, failedRun{test: over, failure: f}), over
}

// testOf returns the test of a result, without a subtest.
func testOf(r *result.Result) string {
	name, _, _ := strings.Cut(r.Test, "/")
	return name
}

// ended returns the tests that have a result.
func ended(r *testprocess.Record) map[string]bool {
	done := make(map[string]bool)
	for i := range r.Results {
		done[testOf(&r.Results[i])] = true
	}
	return done
}

var runLine = regexp.MustCompile(`(?m)^=== RUN +(Test[^/\s]+)`)

// running returns the test that was running when the process of a trial ended early.
func running(t *testprocess.Tests, r *testprocess.Record) string {
	if all := runLine.FindAllStringSubmatch(r.Output, -1); all != nil {
		return all[len(all)-1][1]
	}
	if rest := unfinished(t, r, ""); len(rest) > 0 {
		return rest[0]
	}
	return t.Tests[len(t.Tests)-1]
}

// unfinished returns the tests that have not ended, without the one that was running last.
func unfinished(t *testprocess.Tests, r *testprocess.Record, last string) []string {
	done := ended(r)
	return slices.DeleteFunc(slices.Clone(t.Tests), func(test string) bool { return done[test] || test == last })
}

// death returns why the process of a trial has ended early, or nil.
func (p *Program) death(r *testprocess.Record) *result.Failure {
	d := r.Death(testprocess.Code{Own: p.owns})
	if d == nil {
		return nil
	}
	f := d.Failure
	if d.At != nil {
		line := p.line(*d.At)
		f.Detail = append(f.Detail, line)
		if wrong := p.wrongValue(f.Text, *d.At); wrong != "" {
			f.Detail = append(f.Detail, wrong)
		}
		f.Text += " at " + d.At.String()
	}
	if f.Why != "" {
		f.Detail = append(f.Detail, f.Why)
		f.Why = ""
	}
	return f
}

var wrongIndex = regexp.MustCompile(`index out of range \[(-?\d+)\]`)

// wrongValue returns which value in a line has caused a panic, if only one can have.
func (p *Program) wrongValue(panic string, line stack.Frame) string {
	var indexed []*ast.IndexExpr
	for _, n := range p.at(line) {
		if n, ok := n.(*ast.IndexExpr); ok {
			indexed = append(indexed, n)
		}
	}
	if len(indexed) != 1 {
		return ""
	}
	index := types.ExprString(indexed[0].Index)
	if m := wrongIndex.FindStringSubmatch(panic); m != nil && m[1] != index {
		return fmt.Sprintf("%s was %s", index, m[1])
	}
	if strings.Contains(panic, "assignment to entry in nil map") {
		return types.ExprString(indexed[0].X) + " was nil"
	}
	return ""
}

// owns reports whether a frame is in a file of the program. Files of the course can have the same names.
func (p *Program) owns(f stack.Frame) bool {
	return course.IsLab(filepath.Base(filepath.Dir(f.File))) && f.Fits(p.Files[filepath.Base(f.File)])
}
