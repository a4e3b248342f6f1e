package runner

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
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
