package cluster

import (
	"errors"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/cluster/transport"
	"distlabs/labrpc/internal/outside"
)

// A Client is a process that uses the service of a running cluster.
type Client struct {
	Control *control.Client // the control interface of the cluster
	Env     *labrpc.Env     // the client's own Env, for the student's clerks
	Servers []labrpc.NodeID
	// Services holds an Env for each service, whose peers are that service's servers: first the placement service, then
	// the groups. Without groups, it holds one element.
	Services []*labrpc.Env

	transport *transport.Transport
	ended     chan struct{} // closed when the cluster has ended
}

// Join connects this process to the cluster whose data are in dir. It joins as an extra node that the servers cannot
// call.
func Join(dir string) (*Client, error) {
	c, err := control.Open(dir)
	if err != nil {
		return nil, err
	}
	m, err := c.Join()
	if err != nil {
		return nil, err
	}
	services := control.Divide(len(m.Addresses), m.Groups)
	n := newNetwork(m.Node+1, services, m.CallTimeout)
	out := &Client{Control: c, transport: newTransport(n, m.Key), ended: make(chan struct{})}
	for i, address := range m.Addresses {
		out.transport.Connect(labrpc.NodeID(i), address)
		out.Servers = append(out.Servers, labrpc.NodeID(i))
	}
	seam := n.Outside()
	written := func(number int64, _ outside.Contents) { seam.Written(m.Node, number) }
	seam.SetDisk(m.Node, outside.Contents{}, m.Life, written)
	n.Start(labrpc.NodeID(m.Node), func(env *labrpc.Env) { out.Env = env })
	for _, s := range services {
		out.Services = append(out.Services, section(out.Env, s))
	}
	go out.follow()
	return out, nil
}

// follow connects with nodes that have been replaced and have another address now, until the cluster ends.
func (c *Client) follow() {
	for {
		time.Sleep(time.Second)
		s, err := c.Control.Status()
		if errors.Is(err, control.ErrSilent) {
			continue
		}
		if err != nil {
			close(c.ended)
			return
		}
		for i, node := range s.Nodes {
			c.transport.Connect(labrpc.NodeID(i), node.Address)
		}
	}
}

// Reach returns nil if a server accepts a connection within a time limit, or the reason why it does not.
func (c *Client) Reach(server labrpc.NodeID, limit time.Duration) error {
	return c.transport.Reach(server, limit)
}
