package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os/exec"
	"sync"
	"time"

	"distlabs/labrpc/cluster"
)

// A process is the process of a node.
type process struct {
	cmd   *exec.Cmd
	next  chan cluster.Order // has a buffer for one order, because only the latest one matters
	ended chan struct{}
	err   error // how it has ended; set before ended is closed
}

// start starts a node. It passes on what the node reports, and the lines that the student's code prints.
func start(program string, first cluster.Order,
	report func(cluster.Output), printed func(line string)) (*process, error) {
	p := &process{
		cmd:   exec.Command(program, cluster.Arguments...),
		next:  make(chan cluster.Order, 1),
		ended: make(chan struct{}),
	}
	stdin, err := p.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	stderr, err := p.cmd.StderrPipe()
	if err != nil {
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	go p.write(json.NewEncoder(stdin), first)
	var pipes sync.WaitGroup
	pipes.Go(func() {
		each(stdout, func(line string) {
			var a cluster.Output
			if json.Unmarshal([]byte(line), &a) != nil {
				printed(line) // before the node has begun
				return
			}
			report(a)
		})
	})
	pipes.Go(func() { each(stderr, printed) })
	go func() {
		pipes.Wait()
		p.err = p.cmd.Wait()
		close(p.ended)
	}()
	return p, nil
}

// tell sends an order that replaces earlier ones. It does not wait, because the node may be paused. Only one
// goroutine at a time may call it.
func (p *process) tell(o cluster.Order) {
	select {
	case <-p.next:
	default:
	}
	p.next <- o
}

// write writes the orders to the standard input of the process, until it ends.
func (p *process) write(stdin *json.Encoder, o cluster.Order) {
	for stdin.Encode(o) == nil {
		select {
		case o = <-p.next:
		case <-p.ended:
			return
		}
	}
}

// each calls f for each line.
func each(r io.Reader, f func(line string)) {
	for b := bufio.NewReader(r); ; {
		line, err := b.ReadString('\n')
		if n := len(line); n > 0 && line[n-1] == '\n' {
			line = line[:n-1]
		} else if n == 0 && err != nil {
			return
		}
		f(line)
	}
}

// noticing is how long it may take until the end of a process is noticed.
const noticing = 5 * time.Second

// kill ends the process at once, and waits until it has ended.
func (p *process) kill() error {
	err := p.cmd.Process.Kill()
	if err == nil {
		<-p.ended
		return nil
	}
	select {
	case <-p.ended: // Kill fails if the process has just ended
		return nil
	case <-time.After(noticing):
		return fmt.Errorf("cannot stop process %d: %w", p.cmd.Process.Pid, err)
	}
}
