package racetest

import (
	"fmt"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// A row is a program with a race, and the share of its processes in which the
// detector must report it.
type row struct {
	test, what string
	bubble     float64 // in virtual time
	real       float64 // in real time
}

// certain is for races between goroutines that nothing orders. It is below 1
// because the detector forgets old accesses. likely is for the same races in real
// time, where some of them are hidden by the order of the goroutines and by timers
// that share a processor. This happens more often on a busy machine, and most often in
// the first run of a process, so a process in real time runs the program several times.
const certain, likely = 0.8, 0.5

var rows = []row{
	{"TestStateReadWithoutLock", "a getter reads the term without the lock", certain, likely},
	{"TestTickerReadsRoleWithoutLock", "a ticker reads the role without the lock", certain, likely},
	{"TestTermReadAfterCallWithoutLock", "the term is read after Call without the lock", certain, likely},
	{"TestVotesCountedWithoutLock", "a goroutine for each peer counts votes", certain, likely},
	{"TestArgsChangedWhileSent", "args share a slice that a handler changes", certain, likely},
	{"TestMapWrittenByHandlerReadByTicker", "a map is written by a handler, read by a ticker", certain, likely},
	{"TestReplyUsedByTwoCalls", "one reply for two calls", certain, likely},
	{"TestTwoHandlersOfOneMachine", "two handlers, two callers", certain, likely},
	{"TestTwoHandlersOfOneCaller", "two handlers, one caller after another", certain, likely},
	{"TestHandlerAndLoop", "a handler and the goroutine that Make starts", certain, likely},
	{"TestServedBeforeItWasMade", "a field is set after Serve", certain, likely},
	{"TestKilledWithoutLock", "Kill sets a plain bool", certain, likely},

	{"TestCallerThenHandler", "write; Call → handler: write", certain, likely},
	{"TestHandlerThenCaller", "handler: write → Call returns; write", certain, likely},
	{"TestCallBetween", "write; Call … Call; write", certain, likely},
	{"TestFirstCallsBetween", "the same, with types that were never sent", certain, likely},
	{"TestSaveBetween", "write; Save … Save; write", certain, likely},
	{"TestSaveAndReadBetween", "write; Save … ReadRaftState; write", certain, likely},
	{"TestHeldCallBetween", "write; Save and Call on a slow disk … the same; write", certain, likely},
	{"TestRandBetween", "write; Env.Rand … Env.Rand; write", certain, likely},
	{"TestClockBetween", "write; Clock.Now … Clock.Now; write", certain, likely},
	{"TestClockSleepBetween", "write; Clock.Sleep … Clock.Sleep; write", certain, likely},
	{"TestEnvSleepBetween", "write; Env.Sleep … Env.Sleep; write", certain, likely},
	{"TestEndBetween", "two goroutines write after Env.Sleep has returned false", certain, likely},
	{"TestPrintlnBetween", "write; fmt.Println … fmt.Println; write", certain, likely},
	{"TestHistoryBetween", "write; a client's call is recorded … another's; write", certain, likely},
	{"TestStateBetween", "write; Env.State … Env.State; write", certain, likely},
	{"TestPlainLogfBetween", "write; Logf of a text … Logf; write", certain, likely},
	{"TestLogfBetween", "write; Logf of numbers and words … Logf; write", certain, likely},
	{"TestLogfOfStructBetween", "write; Logf of a slice of structs … Logf; write", certain, likely},
	{"TestBufferSharedBySaves", "two goroutines fill and Save one buffer", certain, likely},
	{"TestBufferChangedWhileSaved", "a buffer is changed while it is saved", certain, likely},
	{"TestRestartBetween", "a goroutine from before a crash and one from after it", certain, likely},

	// Package fmt reuses its buffers, which sometimes orders two goroutines.
	{"TestLogfOfErrorBetween", "write; Logf of an error … Logf; write", 0, 0},
	// Package log has a mutex.
	{"TestLogPrintBetween", "write; log.Print … log.Print; write", 0, 0},
	// For the detector, all timers of a bubble are ordered. In real time, those of
	// one processor are.
	{"TestTwoTimersBetween", "write; <-After(1ms) … <-After(9ms); write", 0, 0},
	{"TestTimerResetBetween", "write; timer.Reset … a later AfterFunc: write", 0, 0},
	// For the detector, two goroutines that lock the same mutex are ordered.
	{"TestUnrelatedLockBetween", "write; an unrelated lock … the lock; write", 0, 0},
}

// patience is the number of processes without a report after which the test fails,
// if one report is enough. Before them, one process runs all programs.
const patience = 10

// The race detector must find the same races in virtual time as in real time. The
// network must not hide any of them.
func TestRacesAreFound(t *testing.T) {
	bin := compile(t)
	out, err := exec.Command(bin.race, "-test.list", ".").Output()
	require.NoError(t, err)
	var racyTests []string
	for name := range strings.FieldsSeq(string(out)) {
		if !strings.HasPrefix(name, "TestClean") && !strings.HasPrefix(name, "TestSame") &&
			!strings.HasPrefix(name, "TestReplay") {
			racyTests = append(racyTests, name)
		}
	}
	var listed []string
	for _, r := range rows {
		listed = append(listed, r.test)
	}
	require.ElementsMatch(t, racyTests, listed, "each program with a race must have a row")

	settings := []struct {
		name   string
		procs  int
		args   []string
		runs   int // of the program, in each process
		atOnce int
	}{
		{"bubble, 2 processors", 2, nil, 1, busy},
		{"bubble, 1 processor", 1, nil, 1, busy},
		{"wall clock", 2, []string{"-sim.realtime"}, 6, 4 * busy}, // they sleep most of the time
	}
	n, most := *processes, 1
	if n == 0 {
		n, most = 1, patience
	}
	head := []string{fmt.Sprintf("number of %d processes with a report", n)}
	for _, s := range settings {
		head = append(head, s.name)
	}
	cells := [][]string{head}
	for _, r := range rows {
		cells = append(cells, []string{r.what})
	}
	var mu sync.Mutex
	for _, s := range settings {
		found := make([]int, len(rows))
		least := func(r row) float64 {
			if s.args != nil {
				return r.real
			}
			return r.bubble
		}
		var together outcome
		if *processes == 0 {
			together = job{
				binary:  bin.race,
				pattern: "^(" + strings.Join(listed, "|") + ")$",
				procs:   s.procs,
				args:    append([]string{"-test.v"}, s.args...),
				env: []string{"GORACE=atexit_sleep_ms=0 halt_on_error=0 " +
					"suppress_equal_stacks=0 suppress_equal_addresses=0"},
			}.run(t)
		}
		each(n*len(rows), s.atOnce, func(i int) {
			r := rows[i/n]
			o := together.of(r.test)
			j := job{
				binary:  bin.race,
				pattern: "^" + r.test + "$",
				procs:   s.procs,
				args:    append([]string{fmt.Sprintf("-test.count=%d", s.runs)}, s.args...),
			}
			for try := 0; try < most && len(o.races) == 0 && !o.failed && (*processes > 0 || least(r) > 0); try++ {
				o = j.run(t)
			}
			mu.Lock()
			defer mu.Unlock()
			for _, report := range o.races {
				if !report.mine {
					t.Errorf("%s: a false alarm:\n%s", r.test, report.text)
				}
			}
			if len(o.races) > 0 {
				found[i/n]++
			} else if o.failed {
				t.Errorf("%s fails for another reason than a race:\n%s", r.test, o.output)
			}
		})
		for i, r := range rows {
			cells[i+1] = append(cells[i+1], fmt.Sprint(found[i]))
			if float64(found[i]) < least(r)*float64(n) {
				t.Errorf("%s (%s): reported in %d of %d processes (%s), at least %.0f %% expected",
					r.test, r.what, found[i], n, s.name, 100*least(r))
			}
		}
	}
	t.Logf("\n%s", table(cells))
}
