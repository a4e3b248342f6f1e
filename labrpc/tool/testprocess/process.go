package testprocess

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/files"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A Process is a test process that runs schedules (see [order.Serve]). It starts with the first request, and again
// after a panic.
type Process struct {
	Lab, Test string        // immutable; the names of the lab and of the test
	Seed      uint64        // immutable; 0 means the test's default seed
	Binary    string        // immutable; the test binary of the lab
	Dir       string        // immutable; the folder of the lab
	Env       []string      // immutable; additional environment variables
	Limit     time.Duration // immutable; the longest time for a request; 0 means one minute
	Order     order.Order   // immutable; its mode and seeds are replaced, and its caller is lab by default

	// Run, if set, runs a process that replies to one request and exits, for example in a sandbox. The process
	// must be in the mode [order.Serve], reads the request from its standard input, and may write to the folder
	// files. Binary, Dir, Env, Limit and Order are then ignored.
	Run   func(request []byte, files string) (*Record, error) // immutable; nil for a process on this computer
	Files string                                              // immutable; the folder for files; "" for a temporary one

	running atomic.Pointer[os.Process] // the newest process, for Stop
	stopped atomic.Bool

	mu     sync.Mutex // held during a request; protects the fields below
	cmd    *exec.Cmd  // nil if the process is not running
	in     io.WriteCloser
	out    *bufio.Reader
	record *Record // the output so far, and the exit status once the process has ended
	errs   *Output
	files  string // the folder for the files of requests
}

// A Response holds the process's reply, or the reason why it ended without one.
type Response struct {
	order.Reply

	// Crash is the last output of the process: the panic with its goroutine, or a text such as "exit status 3".
	Crash string          `json:"crash,omitempty"`
	Ended *result.Failure `json:"ended,omitempty"` // the failure that explains Crash
}

// Death returns why the process has ended, or nil if there is a reply.
func (a *Response) Death(code Code) *Death { return DeathIn(a.Crash, code) }

// ErrUnsupported means that the nodes of a test cannot follow schedules.
var ErrUnsupported = errors.New("cannot follow a schedule")

// defaultLimit is the longest time for a request, unless Limit is set. The slowest requests shorten a schedule.
const defaultLimit = 60 * time.Second

// repetitions is how often a random schedule that has ended the process is repeated, until it fails
// again. Goroutines may run in another order.
const repetitions = 5

// The maximum number of new processes that continue to shorten a schedule. It is lower with [Process.Run], whose
// processes start slowly.
const (
	restarts     = 50
	slowRestarts = 10
)

// Ask sends a request to the process and waits for the reply. If the process ends
// instead, the response holds the steps that it had begun.
func (p *Process) Ask(q order.Request) (Response, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	a, err := p.ask(q)
	if err != nil || a.Crash == "" || q.Runs <= 1 || p.record.Slow || p.Run != nil {
		return a, err
	}
	q.Seed = a.Seed // the journal stores only the schedule's seed
	q.Runs = 1
	var failedAgain *Response
	tally, _ := Repetition[*Response]{
		Times:  repetitions,
		Enough: 1,
		Run: func(context.Context, int) (*Response, error) {
			again, _ := p.ask(q) // after an error, it has no failure
			return &again, nil
		},
		Judge: func(again *Response) Judgement {
			if again.Crash == "" && again.Failure == nil {
				return Passed
			}
			failedAgain = again
			return Failed
		},
	}.Do(context.Background())
	if failedAgain != nil {
		return *failedAgain, nil
	}
	a.Repeated = tally.Runs
	return a, nil
}

// ask is Ask, except that the steps are missing if one of several schedules ends the process.
// p.mu must be held.
func (p *Process) ask(q order.Request) (a Response, err error) {
	if p.files == "" {
		if p.files = p.Files; p.files != "" {
			err = os.MkdirAll(p.files, 0o755)
		} else {
			p.files, err = os.MkdirTemp("", "lab-explore-")
		}
		if err != nil {
			return a, fmt.Errorf("cannot start the test: %w", err)
		}
	}
	q.Trials = filepath.Join(p.files, "trials.json")
	if p.Run == nil { // a process in a sandbox may replace the file by a link
		q.Journal = filepath.Join(p.files, "journal")
	}
	if !q.Unchecked { // only its states matter
		q.Diagram = filepath.Join(p.files, diagramFile)
	}
	os.Remove(q.Trials) // of an earlier request
	most := restarts
	if p.Run != nil {
		most = slowRestarts
	}
	line, err := p.exchange(q)
	for n := 0; n < most && errors.Is(err, io.EOF) && p.end() == explore.Interrupted && files.Exists(q.Trials); n++ {
		line, err = p.exchange(q)
	}
	if err == nil {
		if err := json.Unmarshal(line, &a.Reply); err != nil {
			p.end()
			return a, fmt.Errorf("cannot read the test process's reply: %w", err)
		}
		if a.Unsupported != "" {
			return Response{}, fmt.Errorf("%s %w: %s", p.Test, ErrUnsupported, a.Unsupported)
		}
		if a.Last {
			p.end()
		}
		return a, nil
	}
	p.end()
	if !errors.Is(err, io.EOF) {
		return a, err
	}
	a.Crash = p.record.crash()
	if a.Crash == p.record.State && p.record.Exit == explore.Interrupted && files.Exists(q.Trials) { // too often
		a.Crash = ""
	}
	switch {
	case p.Run != nil:
		a.Crash = cmp.Or(a.Crash, "the process exited without replying")
	case a.Crash == "" || p.stopped.Load():
		printed := strings.TrimSpace(p.record.Printed())
		return Response{}, fmt.Errorf("the test process exited without replying: %s", printed)
	default:
		a.Seed, a.Steps = readJournal(q.Journal)
	}
	if d := a.Death(Code{}); d != nil {
		a.Ended = d.Failure
	}
	return a, nil
}

// diagramFile is the file in [Process.Files] that stores the diagram of the last run.
const diagramFile = "diagram.html"

// exchange sends a request, and returns the line with the reply. The error is [io.EOF] if the process ends
// instead. p.mu must be held.
func (p *Process) exchange(q order.Request) (line []byte, err error) {
	if p.Run != nil {
		request, err := json.Marshal(q)
		if err == nil {
			p.record, err = p.Run(request, p.files)
		}
		if err != nil {
			return nil, err
		}
		for _, line := range slices.Backward(strings.Split(p.record.Output, "\n")) {
			if strings.HasPrefix(line, `{"`) { // the student's program may have printed others
				return []byte(line), nil
			}
		}
		if p.record.Exit == 0 {
			return nil, fmt.Errorf("%s %w: it has no nodes", p.Test, ErrUnsupported)
		}
		return nil, io.EOF
	}
	if err := p.start(); err != nil {
		return nil, err
	}
	running, record := p.cmd.Process, p.record // the timer may fire when the process has ended
	limit := cmp.Or(p.Limit, defaultLimit)
	timeout := time.AfterFunc(limit, func() { running.Kill() })
	json.NewEncoder(p.in).Encode(q) // fails if the process has ended, and its output shows why
	line, err = p.reply()
	if !timeout.Stop() {
		record.Slow, record.Limit = true, limit
		p.end() // it may have replied just before
	}
	return line, err
}

// reply reads the output of the process until the reply.
func (p *Process) reply() ([]byte, error) {
	for {
		line, err := p.out.ReadBytes('\n')
		switch {
		case err != nil:
			return nil, io.EOF
		case line[0] == '{': // package testing prints other lines
			return line, nil
		case string(line) == "PASS\n":
			return nil, fmt.Errorf("%s %w: it was skipped", p.Test, ErrUnsupported)
		}
		p.record.Output += string(line)
	}
}

// start starts the process if it is not running. p.mu must be held.
func (p *Process) start() (err error) {
	if p.cmd != nil {
		return nil
	}
	if p.stopped.Load() {
		return errors.New("the test was stopped before it could start")
	}
	only := "^" + strings.ReplaceAll(regexp.QuoteMeta(p.Test), "/", "$/^") + "$" // with a subtest, if Test names one
	o := p.Order
	o.Mode, o.Seeds = order.Serve, nil
	if p.Seed != 0 { // a test draws its options before the first request
		o.Seeds = []uint64{p.Seed}
	}
	cmd := exec.Command(p.Binary, append(o.Args(),
		"-test.run", only, "-test.count", "1", "-test.cpu", "1", "-test.timeout", "0", "-test.paniconexit0")...)
	cmd.Dir = p.Dir
	const collection = "GOGC=200" // new memory costs more time than its collection
	cmd.Env = environment(slices.Concat([]string{collection}, p.Env, o.Env())...)
	in, err1 := cmd.StdinPipe()
	out, err2 := cmd.StdoutPipe()
	p.record, p.errs = new(Record), new(Output)
	cmd.Stderr = p.errs
	if err := errors.Join(err1, err2); err != nil {
		return fmt.Errorf("cannot start the test: %w", err)
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("cannot start the test: %w", err)
	}
	if p.running.Store(cmd.Process); p.stopped.Load() {
		cmd.Process.Kill()
	}
	p.cmd = cmd
	p.in = in
	p.out = bufio.NewReaderSize(out, 1<<20)
	return nil
}

// end ends the process and returns its exit status. p.mu must be held.
func (p *Process) end() (status int) {
	if p.cmd == nil {
		if p.record == nil {
			return 0
		}
		return p.record.Exit
	}
	p.in.Close()
	running := p.cmd.Process
	timeout := time.AfterFunc(time.Second, func() { running.Kill() })
	defer timeout.Stop()
	io.Copy(io.Discard, p.out)
	p.cmd.Wait() // its error is the exit status
	p.record.ended(p.cmd.ProcessState)
	p.record.Errors = p.errs.String()
	p.cmd = nil
	return p.record.Exit
}

// Stop ends the process and removes its files. A request that is being handled fails.
func (p *Process) Stop() {
	p.stopped.Store(true)
	if running := p.running.Load(); running != nil {
		running.Kill() // fails if it has ended
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.end()
	if p.files != "" {
		os.RemoveAll(p.files)
	}
}

// Diagram returns the diagram of the last run.
func (p *Process) Diagram() ([]byte, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return os.ReadFile(filepath.Join(p.files, diagramFile))
}

// readJournal returns the seed of the run in which the process ended, and the steps that
// it had begun.
func readJournal(path string) (seed uint64, steps []explore.Step) {
	f, err := os.Open(path)
	if err != nil {
		return 0, nil
	}
	defer f.Close()
	in := json.NewDecoder(f)
	in.Decode(&seed) // an empty journal has no steps either
	for {
		var s explore.Step
		if in.Decode(&s) != nil {
			return seed, steps // the last line may be incomplete
		}
		steps = append(steps, s)
	}
}

// crash returns why the process has ended, or "" if the test or a user has ended it.
func (r *Record) crash() string {
	if ending := stack.FromEnding(r.Errors); ending != "" {
		parts := strings.SplitN(ending, "\n\n", 3)
		return strings.Join(parts[:min(2, len(parts))], "\n\n") // with the goroutine that has panicked
	}
	switch {
	case r.Slow:
		return stack.Late + r.Limit.String()
	case r.Exit == 0,
		uint32(r.Exit) == interruptedStatus,
		r.Exit < 0 && r.State != "signal: killed",
		failedLine.MatchString(r.Output):
		return ""
	}
	return r.State
}
