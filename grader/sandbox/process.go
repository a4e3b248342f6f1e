package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"distlabs/grader/internal/drain"
)

// A Process is the result of a process that has ended.
type Process struct {
	Stdout, Stderr string        // the output, shortened to Limits.Output
	Exit           int           // the exit status; -1 if a signal ended it
	Signal         string        // the name of the signal that ended it, or ""
	Killed         string        // why it was killed: Timeout, Memory, Disk, or ""
	Real           time.Duration // the elapsed real time
	Used           time.Duration // processor time of all its processes; see [RunIn]
}

// Reasons for killing a process.
const (
	Timeout = "timeout" // it reached its limit of real time
	Memory  = "memory"  // it reached its limit of memory
	Disk    = "disk"    // it wrote too many files or bytes
)

// Limits holds the limits of one process. If the process exceeds Real or Memory, its process group is killed.
type Limits struct {
	Real   time.Duration // the elapsed real time
	Memory int64         // resident bytes; 0 means no limit; enforced only on Linux
	Output int64         // bytes that are kept of each of stdout and stderr
}

// Grace is how long a process that has timed out gets to print its goroutines before it is killed.
const Grace = 2 * time.Second

// Run runs a command without a sandbox. See [RunIn].
func Run(ctx context.Context, cmd *exec.Cmd, limits Limits) (*Process, error) {
	return RunIn(ctx, nil, cmd, Box{}, limits, "")
}

// RunIn runs a command until it ends or reaches a limit, and then kills its process group. It confines the
// command to a box of s, unless s is nil. If dir is not "", the files in dir must not exceed [MaxFiles]
// bytes. An error means that the process could not be started, that its input or output was lost, or that ctx is done.
//
// Bubblewrap does not wait for the process that it starts, so the kernel does not add its processor time to
// the command's. RunIn therefore also samples the processor time ten times a second while the process runs.
func RunIn(ctx context.Context, s Sandbox, cmd *exec.Cmd, box Box, limits Limits, dir string) (*Process, error) {
	if s != nil {
		err := keepDescriptors()
		if err == nil {
			var done func()
			if done, err = s.Confine(cmd, box); err == nil {
				defer done()
			}
		}
		if err != nil {
			return nil, fmt.Errorf("sandbox: %w", err)
		}
	}
	stdout, stderr := &capped{limit: limits.Output}, &capped{limit: limits.Output}
	cmd.WaitDelay = Grace // a grandchild may keep the standard input open without reading it
	ownGroup(cmd)
	begin := time.Now()
	finishOutput, err := drain.Start(cmd, &batching{to: stdout}, &batching{to: stderr})
	if err != nil {
		return nil, err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()

	p := &Process{}
	use := func() (resident int64) {
		resident, used := useBelow(cmd.Process.Pid)
		p.Used = max(p.Used, used)
		return resident
	}
	timeout := time.NewTimer(limits.Real)
	defer timeout.Stop()
	look := time.NewTicker(100 * time.Millisecond)
	defer look.Stop()
	for waiting := true; waiting; {
		select {
		case err = <-ended:
			waiting = false
		case <-ctx.Done():
			killGroup(cmd)
			<-ended
			finishOutput(time.Now().Add(Grace))
			return nil, context.Cause(ctx)
		case <-timeout.C:
			if p.Killed != "" {
				killGroup(cmd)
				continue
			}
			p.Killed = Timeout
			use()
			askForDump(cmd, s != nil)
			timeout.Reset(Grace)
		case <-look.C:
			if p.Killed != "" {
				continue
			}
			if resident := use(); limits.Memory > 0 && resident > limits.Memory {
				p.Killed = Memory
			} else if dir != "" && !fits(dir, MaxFiles) {
				p.Killed = Disk
			}
			if p.Killed != "" {
				killGroup(cmd)
			}
		}
	}
	killGroup(cmd) // other processes of the group may still run
	p.Real = time.Since(begin)
	if errors.As(err, new(*exec.ExitError)) || errors.Is(err, exec.ErrWaitDelay) {
		err = nil
	}
	if err := errors.Join(err, finishOutput(time.Now().Add(Grace))); err != nil {
		return nil, err
	}
	p.Used = max(p.Used, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
	p.Exit = cmd.ProcessState.ExitCode()
	p.Signal = signalOf(cmd.ProcessState)
	if s != nil && p.Exit > 128 { // a sandbox reports a signal like a shell
		p.Signal = signalName(p.Exit - 128)
	}
	p.Stdout = stdout.String()
	p.Stderr = stderr.String()
	return p, nil
}

// PipeOf returns the read end of a pipe that contains text. The text must fit into the pipe's buffer.
func PipeOf(text string) (*os.File, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer w.Close()
	if _, err := w.WriteString(text); err != nil {
		r.Close()
		return nil, err
	}
	return r, nil
}
