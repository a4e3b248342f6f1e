package runner

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/result"
)

func TestWaitingForTheGarbageCollectorIsNoDeadlock(t *testing.T) {
	for state, isExcused := range map[string]bool{
		"GC assist wait":                       true,
		"GC assist marking, synctest bubble 1": true,
		"GC worker (active)":                   true,
		"GC worker (idle)":                     false,
		"GC sweep wait":                        false,
		"chan receive":                         false,
	} {
		p := new(Ending)
		p.Real, p.Used = 4*time.Minute, 30*time.Second
		p.Stderr = "goroutine 7 [" + state + "]:\nraft.save()\n\traft.go:31 +0x1d\n"
		require.Equal(t, isExcused, p.starved(marks.RunConfig{Processors: 1}, time.Minute) != "", state)
	}
}

func TestWaitingToPrintIsNoDeadlock(t *testing.T) {
	p := new(Ending)
	p.Real, p.Used = 4*time.Minute, 30*time.Second
	p.Stderr = "goroutine 7 [syscall]:\nos.(*File).Write(0xc0001)\n\tfile.go:9 +0x1\nraft.poll()\n\traft.go:31 +0x1d\n"
	require.NotEmpty(t, p.starved(marks.RunConfig{Processors: 1}, time.Minute))
	p.Used = time.Minute
	require.Empty(t, p.starved(marks.RunConfig{Processors: 1}, time.Minute))
}

// A storm of retries has a long trace, so its process may be killed after it has reported the loop.
func TestLoopKeepsItsVerdictAtALimit(t *testing.T) {
	course := toyCourse(t)
	loop := marks.Failure{Cause: result.Budget, Rule: result.EndlessLoop}
	for _, p := range []sandbox.Process{{Killed: sandbox.Timeout, Used: time.Hour}, {Killed: sandbox.Memory}} {
		o := course.Check(testX, &course.Labs[0], reporting(p, []*result.Result{{Failure: &loop}}))
		require.Equal(t, marks.Fail, o.Verdict)
		require.Equal(t, []marks.Failure{loop}, o.Failures)
	}
}
