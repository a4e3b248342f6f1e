// Package chaos injects faults into a cluster of processes: it kills, pauses and partitions nodes.
//
//	faults := chaos.Faults{Cluster: control, Rand: r, Report: func(node int, what string) { … }}
//	err := faults.Run(ctx) // until ctx is done; afterwards all nodes run and reach each other
//
// Most faults hit a leader, because faults of other nodes do less harm. If the cluster has several services,
// each fault selects one of them at random.
package chaos

import (
	"context"
	"errors"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/cluster/control"
)

// A Cluster is the target of the faults. [control.Client] implements it.
type Cluster interface {
	Status() (control.Status, error)
	Kill(node int) error
	Start(node int) error
	Pause(node int) error
	Resume(node int) error
	Partition(groups ...[]int) error
}

// Network is the node that Report receives for a fault that concerns no single node.
const Network = -1

// Faults injects random faults, one after the other.
type Faults struct {
	Cluster Cluster
	Rand    *rand.Rand
	Report  func(node int, what string) // is called after each fault
	// Quiet waits until no call of a client is in progress, and prevents new ones until resume is called.
	// Then a crash of all nodes must not lose anything.
	Quiet func() (resume func())

	ctx     context.Context
	nodes   int
	service control.Service // the one that the fault concerns
	leader  int             // its leader when the fault began; one of its nodes if there was none
}

// kinds are the kinds of faults. A kind that appears twice is twice as frequent.
var kinds = []func(*Faults) error{
	(*Faults).killLeader, (*Faults).killLeader,
	(*Faults).killAll, (*Faults).killAll, (*Faults).killAllAtRest, (*Faults).killAllAtRest,
	(*Faults).killAny,
	(*Faults).cutOffLeader, (*Faults).cutOffLeader,
	(*Faults).cutOffAndKill,
	(*Faults).split,
	(*Faults).pauseLeader,
}

// Run injects faults until ctx is done, and then repairs the cluster. All nodes must run.
func (f *Faults) Run(ctx context.Context) error {
	f.ctx = ctx
	kinds := kinds
	if runtime.GOOS == "windows" { // it cannot pause a process
		kinds = kinds[:len(kinds)-1]
	}
	for f.sleep(500*time.Millisecond, 2*time.Second); ctx.Err() == nil; f.sleep(500*time.Millisecond, 2*time.Second) {
		s, err := f.Cluster.Status()
		if errors.Is(err, control.ErrSilent) { // the computer is busy
			continue
		}
		if err != nil {
			return err
		}
		f.nodes = len(s.Nodes)
		any := f.Rand.IntN(f.nodes)
		f.service = s.Services[control.ServiceOf(any, s.Services)]
		if f.leader = f.service.Leader; f.leader < 0 {
			f.leader = any
		}
		if err := kinds[f.Rand.IntN(len(kinds))](f); err != nil {
			return err
		}
	}
	return nil
}

// sleep waits for a random time, or until the faults must end.
func (f *Faults) sleep(least, most time.Duration) {
	select {
	case <-f.ctx.Done():
	case <-time.After(least + time.Duration(f.Rand.Int64N(int64(most-least)))):
	}
}

// do executes an order and reports it.
func (f *Faults) do(order func(node int) error, node int, what string) error {
	if err := order(node); err != nil {
		return err
	}
	f.Report(node, what)
	return nil
}

func (f *Faults) kill(node int) error  { return f.do(f.Cluster.Kill, node, "crash") }
func (f *Faults) start(node int) error { return f.do(f.Cluster.Start, node, "restart") }

func (f *Faults) partition(what string, groups ...[]int) error {
	return f.do(func(int) error { return f.Cluster.Partition(groups...) }, Network, what)
}

func (f *Faults) heal() error { return f.partition("the partition ends") }

// others returns all nodes but one, in random order.
func (f *Faults) others(node int) []int {
	return slices.DeleteFunc(f.Rand.Perm(f.nodes), func(n int) bool { return n == node })
}

func (f *Faults) killLeader() error { return f.killOne(f.leader) }
func (f *Faults) killAny() error    { return f.killOne(f.Rand.IntN(f.nodes)) }

func (f *Faults) killOne(node int) error {
	if err := f.kill(node); err != nil {
		return err
	}
	f.sleep(0, 2*time.Second)
	return f.start(node)
}

// killAll kills all nodes of the service at once. What they have not saved is lost. The leader starts later than the
// others, so that they must store everything that was acknowledged.
func (f *Faults) killAll() error { return f.killThem(func() {}) }

// killAllAtRest does the same when everything has been acknowledged.
func (f *Faults) killAllAtRest() error { return f.killThem(f.Quiet()) }

func (f *Faults) killThem(resume func()) error {
	var all sync.WaitGroup
	errs := make([]error, len(f.service.Nodes))
	for i, node := range f.service.Nodes {
		all.Go(func() { errs[i] = f.kill(node) })
	}
	all.Wait()
	resume()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	for _, node := range f.others(f.leader) {
		if !slices.Contains(f.service.Nodes, node) {
			continue
		}
		if err := f.start(node); err != nil {
			return err
		}
	}
	f.sleep(0, 3*time.Second)
	return f.start(f.leader)
}

func (f *Faults) cutOff() error {
	return f.partition("the leader"+f.service.Of()+" is cut off", []int{f.leader}, f.others(f.leader))
}

// cutOffLeader separates the leader from the other servers, but not from the clients. It must not answer
// reads any more when there is a new leader.
func (f *Faults) cutOffLeader() error {
	if err := f.cutOff(); err != nil {
		return err
	}
	f.sleep(time.Second, 4*time.Second)
	return f.heal()
}

// cutOffAndKill kills a leader that stores entries which no other node stores.
func (f *Faults) cutOffAndKill() error {
	if err := f.cutOff(); err != nil {
		return err
	}
	f.sleep(0, 2*time.Second)
	if err := f.kill(f.leader); err != nil {
		return err
	}
	if err := f.heal(); err != nil {
		return err
	}
	f.sleep(0, time.Second)
	return f.start(f.leader)
}

// split divides the nodes at random.
func (f *Faults) split() error {
	groups := make([][]int, 2+f.Rand.IntN(2))
	for _, node := range f.Rand.Perm(f.nodes) {
		i := f.Rand.IntN(len(groups))
		groups[i] = append(groups[i], node)
	}
	groups = slices.DeleteFunc(groups, func(g []int) bool { return len(g) == 0 })
	if err := f.partition("partition", groups...); err != nil {
		return err
	}
	f.sleep(500*time.Millisecond, 2*time.Second)
	return f.heal()
}

// pauseLeader stops the process of the leader as if its computer was very slow.
func (f *Faults) pauseLeader() error {
	if err := f.do(f.Cluster.Pause, f.leader, "pause"); err != nil {
		return err
	}
	f.sleep(500*time.Millisecond, 3*time.Second)
	return f.do(f.Cluster.Resume, f.leader, "end of the pause")
}
