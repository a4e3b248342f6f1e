package main

import (
	"fmt"
	"path/filepath"

	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
	kvraft "distlabs/solutions/lab5-kvraft"
)

// reference is the reference solution, as "lab cluster" runs it.
type reference struct {
	starter *child
	member  *cluster.Client
	clerks  []client // they are used again, because the service remembers each of them
	pids    []int
}

// startReference returns a function that starts the reference solution. With a drift above 0, its leader has
// leases. In both cases reads add no entries to the log.
func startReference(drift float64) func(settings, string) (system, error) {
	return func(s settings, dir string) (system, error) {
		p, err := start(filepath.Join(dir, "log"), s.starter,
			"-out", dir, "-overlay", s.overlay, "-nodes", fmt.Sprint(replicas),
			"-fast-reads", "-max-drift", fmt.Sprint(drift), lab)
		if err != nil {
			return nil, err
		}
		r := &reference{starter: p}
		err = await(func() error {
			c, err := control.Open(filepath.Join(dir, lab))
			if err != nil {
				return err
			}
			r.member, err = cluster.Join(c.Dir)
			return err
		})
		if err == nil {
			err = r.identify()
		}
		if err != nil {
			p.end()
			return nil, err
		}
		return r, nil
	}
}

const lab = "lab5-kvraft"

func (r *reference) connect(clients int) ([]client, error) {
	for len(r.clerks) < clients {
		r.clerks = append(r.clerks, referenceClient{kvraft.MakeClerk(r.member.Env, r.member.Servers)})
	}
	return r.clerks[:clients], nil
}

// identify reads the numbers of the processes.
func (r *reference) identify() error {
	s, err := r.member.Control.Status()
	r.pids = nil
	for _, n := range s.Nodes {
		r.pids = append(r.pids, n.Process)
	}
	return err
}

// filled starts the nodes again, one after the other: how long the log may be depends on the size of the store at
// the start.
func (r *reference) filled() error {
	for i := range replicas {
		if err := r.member.Control.Kill(i); err != nil {
			return err
		}
		if err := r.member.Control.Start(i); err != nil {
			return err
		}
		if _, err := r.clerks[0].get(key(0)); err != nil { // waits for a leader
			return err
		}
	}
	return r.identify()
}

func (r *reference) processes() []int { return r.pids }

func (r *reference) end() { r.starter.end() }

// A referenceClient repeats its requests until they succeed, so there are no errors.
type referenceClient struct{ *kvraft.Clerk }

func (c referenceClient) put(key, value string) error {
	c.Put(key, value)
	return nil
}

func (c referenceClient) get(key string) (string, error) {
	value, _ := c.Get(key)
	return value, nil
}
