// Package transport passes the messages of a [labrpc.Network] between processes over TCP.
//
// Each process holds a network with all nodes, and runs some of them:
//
//	t := transport.New(network, key)
//	go t.Serve(0, listener)        // node 0 runs here
//	t.Connect(1, "127.0.0.1:4711") // node 1 runs in another process
//
// There are two connections from each process to each node that it calls: one for large messages, such
// as snapshots, because a leader's heartbeats would arrive too late behind them. They are opened when they
// are needed, and again after an error. As in the simulated network, messages may be lost:
//
//   - when the connection breaks, or the other process is down. The Call then returns false at once,
//     and not only after its timeout.
//   - while too many bytes wait for a slow receiver.
//   - when the message is larger than 512 MB, see [Transport.TooLarge].
//   - when a large message to the same node is still in flight. Some programs repeat a large message,
//     such as a snapshot, before the first one can have arrived, and would only make it slower.
//
// The key is the same in all processes of a cluster, so that a process does not reach another
// cluster by mistake. It is sent as it is, so it protects only connections on this computer.
package transport

import (
	"bufio"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/internal/outside"
)

const (
	// maxQueue is the number of bytes that may wait for a receiver. Further messages are lost.
	maxQueue = 16 << 20
	// MaxMessage is the largest size of a message in bytes. The sender refuses larger ones, because the receiver would
	// have to close the connection, and the program would send the message again.
	MaxMessage = 512 << 20
	// maxFrame is the largest size of a frame that a receiver accepts. It leaves room for the descriptions of types.
	maxFrame = 2 * MaxMessage
	// maxOpen is the number of requests of one connection that may be open. Then no more are read,
	// until some have been answered or have timed out.
	maxOpen = 1024
	// large is the size in bytes of a message of which only one may be in flight to a node.
	large = 256 << 10
	// soonest is the time after which a Call returns false if its node is down. A program that repeats
	// the call must not use all of the processor.
	soonest = 20 * time.Millisecond
	// patience limits each step of opening a connection.
	patience = 10 * time.Second
	// silence is the time after which a connection is opened again if a node has not answered any request,
	// or has not read the next megabyte. A process answers each request within the call timeout, if only
	// to report that there is no reply.
	silence = 30 * time.Second
	// piece is the largest number of bytes that are written at once.
	piece = 1 << 20
)

// A Transport connects a network with other processes.
type Transport struct {
	// Answered is called for each request that a node of this process has answered, with the number of the
	// sender and the time that it has taken. It must not block. It may be nil, and must be set before Serve.
	Answered func(from int, took time.Duration)
	// TooLarge is called for each request or reply that is not sent because it is too large, with its size in bytes. It
	// must not block. It may be nil, and must be set before Serve and Connect.
	TooLarge func(method string, size int)

	seam  outside.Network
	hello string
	most  int // the largest size of a message; only tests change it

	mu       sync.Mutex // protects the fields below
	peers    map[labrpc.NodeID]*peer
	accepted map[net.Conn]bool
}

// New returns a transport without connections.
func New(n *labrpc.Network, key string) *Transport {
	return &Transport{
		seam:     n.Outside(),
		hello:    "distlabs cluster 1 " + key,
		most:     MaxMessage,
		peers:    make(map[labrpc.NodeID]*peer),
		accepted: make(map[net.Conn]bool),
	}
}

// fits reports whether a message can be sent.
func (t *Transport) fits(method string, m wire.Message) bool {
	size := m.Size()
	if size <= t.most {
		return true
	}
	if t.TooLarge != nil {
		t.TooLarge(method, size)
	}
	return false
}

// Connect declares that a node runs in another process, at this address. A later call changes the address.
func (t *Transport) Connect(node labrpc.NodeID, address string) {
	t.mu.Lock()
	p := t.peers[node]
	fresh := p == nil
	if fresh {
		p = &peer{t: t, conns: make(map[bool]*connection)}
		t.peers[node] = p
	}
	t.mu.Unlock()
	p.move(address)
	if fresh {
		t.seam.Away(int(node), p.send)
	}
}

// Reach opens a connection to a node, unless there is one. If this fails or takes longer than the limit,
// it returns the reason.
func (t *Transport) Reach(node labrpc.NodeID, limit time.Duration) error {
	t.mu.Lock()
	p := t.peers[node]
	t.mu.Unlock()
	if p == nil {
		return fmt.Errorf("node %d has no address", node)
	}
	c := p.connection(false)
	select {
	case <-c.opened:
		return c.err
	case <-time.After(limit):
		return errors.New("it is not responding")
	}
}

// Serve accepts requests to a node until l is closed.
func (t *Transport) Serve(node labrpc.NodeID, l net.Listener) {
	for {
		conn, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			time.Sleep(soonest) // such as too many open files
			continue
		}
		go t.serve(node, conn)
	}
}

// Close closes all connections.
func (t *Transport) Close() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for conn := range t.accepted {
		conn.Close()
	}
	for _, p := range t.peers {
		p.close()
	}
}

// accept adds or removes a connection from another process.
func (t *Transport) accept(conn net.Conn, open bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if delete(t.accepted, conn); open {
		t.accepted[conn] = true
	}
}

// serve handles the requests of one connection.
func (t *Transport) serve(node labrpc.NodeID, conn net.Conn) {
	t.accept(conn, true)
	defer t.accept(conn, false)
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(patience))
	r := bufio.NewReaderSize(conn, 64<<10)
	hello, err := r.ReadSlice('\n')
	if err != nil {
		return
	}
	if subtle.ConstantTimeCompare(hello, []byte(t.hello+"\n")) != 1 {
		io.WriteString(conn, "this address belongs to another cluster\n")
		return
	}
	if _, err := io.WriteString(conn, welcome+"\n"); err != nil {
		return
	}
	conn.SetDeadline(time.Time{})
	out := newQueue()
	go func() {
		out.writeTo(conn)
		conn.Close()
	}()
	defer out.close()
	open := make(chan struct{}, maxOpen)
	in := reader{r: r, methods: make(map[string]string)}
	for {
		f, err := in.read()
		if err != nil {
			return
		}
		open <- struct{}{}
		arrived := time.Now()
		t.seam.Arrive(f.from, int(node), f.method, f.message, func(m wire.Message, ok bool) {
			<-open
			if ok && t.Answered != nil {
				t.Answered(f.from, time.Since(arrived))
			}
			if ok && !t.fits("the reply to "+f.method, m) {
				m, ok = wire.Message{}, false
			}
			out.put(frame{number: f.number, lost: !ok, message: m}, math.MaxInt)
		})
	}
}

const welcome = "welcome"

// A peer is a node in another process.
type peer struct {
	t *Transport

	mu      sync.Mutex // protects the fields below
	address string
	conns   map[bool]*connection // the open ones, by whether they are for large messages
}

// move sets the address of the node.
func (p *peer) move(address string) {
	p.mu.Lock()
	moved := p.address != address
	p.address = address
	p.mu.Unlock()
	if moved {
		p.close()
	}
}

func (p *peer) close() {
	p.mu.Lock()
	open := slices.Collect(maps.Values(p.conns))
	p.mu.Unlock()
	for _, c := range open {
		c.end()
	}
}

// connection returns the current connection for large or other messages, or opens one.
func (p *peer) connection(large bool) *connection {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.conns[large]
	if c == nil {
		c = &connection{
			peer:   p,
			large:  large,
			out:    newQueue(),
			opened: make(chan struct{}),
			calls:  make(map[uint64]outside.Receiver),
		}
		p.conns[large] = c
		go c.run(p.address)
	}
	return c
}

// send sends a request. It is an outside.Carrier.
func (p *peer) send(from int, method string, args wire.Message, answer outside.Receiver) {
	request := frame{from: from, method: method, message: args}
	if !p.t.fits(method, args) || !p.connection(args.Size() > large).send(request, answer) {
		fail(answer)
	}
}

func fail(answer outside.Receiver) {
	time.AfterFunc(soonest, func() { answer(wire.Message{}, false) })
}

// A connection carries requests to a peer and their answers. Requests can be added before it is open.
type connection struct {
	peer   *peer
	large  bool // it carries one large message at a time
	out    *queue
	opened chan struct{} // closed when the connection is open or has failed
	err    error         // why it has failed; set before opened is closed

	mu    sync.Mutex // protects the fields below
	conn  net.Conn   // nil until it is open
	ended bool
	last  uint64                      // the number of the last request
	calls map[uint64]outside.Receiver // requests without an answer
	heard time.Time                   // when there was an answer, or no open request
}

// send returns false if the request is lost.
func (c *connection) send(f frame, answer outside.Receiver) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := time.Now(); len(c.calls) == 0 {
		c.heard = now
	} else if now.Sub(c.heard) > silence {
		go c.end()
		return false
	}
	if c.ended || c.large && len(c.calls) > 0 {
		return false
	}
	f.number = c.last + 1
	if !c.out.put(f, maxQueue) {
		return false
	}
	c.last++
	c.calls[c.last] = answer
	return true
}

// run opens the connection and receives the answers until it breaks.
func (c *connection) run(address string) {
	conn, r, err := c.open(address)
	c.err = err
	close(c.opened)
	if err != nil {
		c.end()
		return
	}
	go func() {
		c.out.writeTo(conn)
		c.end()
	}()
	in := reader{r: r, methods: make(map[string]string)}
	for {
		f, err := in.read()
		if err != nil {
			c.end()
			return
		}
		c.mu.Lock()
		answer := c.calls[f.number]
		delete(c.calls, f.number)
		c.heard = time.Now()
		c.mu.Unlock()
		if answer != nil {
			answer(f.message, !f.lost)
		}
	}
}

// open connects and checks that the address belongs to this cluster.
func (c *connection) open(address string) (net.Conn, *bufio.Reader, error) {
	conn, err := net.DialTimeout("tcp", address, patience)
	if err != nil {
		return nil, nil, err
	}
	c.mu.Lock()
	c.conn = conn
	ended := c.ended
	c.mu.Unlock()
	if ended {
		conn.Close()
		return nil, nil, net.ErrClosed
	}
	conn.SetDeadline(time.Now().Add(patience))
	r := bufio.NewReaderSize(conn, 64<<10)
	if _, err := io.WriteString(conn, c.peer.t.hello+"\n"); err != nil {
		return nil, nil, err
	}
	reply, err := r.ReadString('\n')
	if err != nil {
		return nil, nil, fmt.Errorf("cannot connect to %s: %w", address, err)
	}
	if reply = strings.TrimSuffix(reply, "\n"); reply != welcome {
		return nil, nil, fmt.Errorf("cannot connect to %s: %s", address, reply)
	}
	conn.SetDeadline(time.Time{})
	return conn, r, nil
}

// end closes the connection. All open calls return false.
func (c *connection) end() {
	c.peer.mu.Lock()
	if c.peer.conns[c.large] == c {
		delete(c.peer.conns, c.large)
	}
	c.peer.mu.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended {
		return
	}
	c.ended = true
	c.out.close()
	if c.conn != nil {
		c.conn.Close()
	}
	for _, answer := range c.calls {
		fail(answer)
	}
	clear(c.calls)
}
