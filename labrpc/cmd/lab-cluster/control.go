package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/tool/localpage"
)

// A controller executes the requests of clients. Its methods match the methods of [control.Client].
type controller interface {
	Status() control.Status
	MeasuredStatus() control.Status
	Kill(node int) error
	Start(node int) error
	Restart(node int) error
	Add() (node int, err error)
	Leave(node int) error
	Pause(node int) error
	Resume(node int) error
	Partition(groups ...[]int) error
	ChangeServers(servers ...int) error
	Move(shard, group int) error
	Join() (control.Membership, error)
}

// controls returns the control interface for requests with this key.
func controls(c controller, key string) *localpage.Server {
	s := localpage.New(key)
	s.Handle("GET /status", func(w http.ResponseWriter, _ *http.Request) error {
		return localpage.Reply(w, c.Status())
	})
	s.Handle("GET /measured", func(w http.ResponseWriter, _ *http.Request) error {
		return localpage.Reply(w, c.MeasuredStatus())
	})
	s.Handle("POST /join", func(w http.ResponseWriter, _ *http.Request) error {
		m, err := c.Join()
		if err != nil {
			return err
		}
		return localpage.Reply(w, m)
	})
	s.Handle("POST /add", func(w http.ResponseWriter, _ *http.Request) error {
		node, err := c.Add()
		if err != nil {
			return err
		}
		return localpage.Reply(w, node)
	})
	for name, execute := range map[string]func(control.Order) error{
		"kill":      func(o control.Order) error { return c.Kill(o.Node) },
		"start":     func(o control.Order) error { return c.Start(o.Node) },
		"restart":   func(o control.Order) error { return c.Restart(o.Node) },
		"leave":     func(o control.Order) error { return c.Leave(o.Node) },
		"pause":     func(o control.Order) error { return c.Pause(o.Node) },
		"resume":    func(o control.Order) error { return c.Resume(o.Node) },
		"partition": func(o control.Order) error { return c.Partition(o.Groups...) },
		"move":      func(o control.Order) error { return c.Move(o.Shard, o.Group) },
		"servers":   func(o control.Order) error { return c.ChangeServers(o.Servers...) },
	} {
		s.Handle("POST /"+name, func(w http.ResponseWriter, r *http.Request) error {
			var o control.Order
			if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(&o); err != nil {
				return fmt.Errorf("cannot read the request: %w", err)
			}
			ended := make(chan error, 1)
			go func() { ended <- execute(o) }()
			select {
			case err := <-ended:
				if err != nil {
					return err
				}
				return localpage.Reply(w, nil)
			case <-time.After(control.Patience):
				return fmt.Errorf("%s took more than %v", name, control.Patience)
			}
		})
	}
	return s
}
