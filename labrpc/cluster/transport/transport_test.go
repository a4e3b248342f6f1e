package transport_test

import (
	"bytes"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster/transport"
)

type Text struct{ Text string }

// An Echo replies with the text of the request, once the gate is open.
type Echo struct {
	gate  chan struct{}
	calls atomic.Int32
}

func (e *Echo) Say(args *Text, reply *Text) {
	e.calls.Add(1)
	if args.Text != "hello" {
		<-e.gate
	}
	reply.Text = args.Text
}

func open() chan struct{} {
	c := make(chan struct{})
	close(c)
	return c
}

// serve runs node 1 with an Echo, as another process would.
func serve(t *testing.T, key, address string, e *Echo) (at string, stop func()) {
	return serveWith(t, key, address, e, func(*transport.Transport) {})
}

func serveWith(t *testing.T, key, address string, e *Echo, set func(*transport.Transport)) (at string, stop func()) {
	n := labrpc.New(labrpc.Config{Nodes: []string{"S0", "S1"}, CallTimeout: time.Minute})
	n.Start(1, func(env *labrpc.Env) { env.Serve(e) })
	l, err := net.Listen("tcp", address)
	require.NoError(t, err)
	tr := transport.New(n, key)
	set(tr)
	done := make(chan struct{})
	go func() {
		tr.Serve(1, l)
		close(done)
	}()
	stop = sync.OnceFunc(func() {
		l.Close()
		<-done
		tr.Close()
		n.Cleanup()
	})
	t.Cleanup(stop)
	return l.Addr().String(), stop
}

// client returns a function that calls the Echo of node 1, which has this address.
func client(t *testing.T, key, address string) (*transport.Transport, func(text string) bool) {
	n := labrpc.New(labrpc.Config{Nodes: []string{"S0", "S1"}, CallTimeout: time.Minute})
	tr := transport.New(n, key)
	t.Cleanup(func() {
		tr.Close()
		n.Cleanup()
	})
	tr.Connect(1, address)
	var env *labrpc.Env
	n.Start(0, func(e *labrpc.Env) { env = e })
	return tr, func(text string) bool {
		reply := new(Text)
		return env.Peer(1).Call("Echo.Say", &Text{text}, reply) && reply.Text == text
	}
}

func TestCallsPassBetweenProcesses(t *testing.T) {
	address, _ := serve(t, "key", "127.0.0.1:0", &Echo{gate: open()})
	_, call := client(t, "key", address)
	var wg sync.WaitGroup
	for range 50 {
		wg.Go(func() { require.True(t, call("hello")) })
	}
	wg.Wait()
	require.True(t, call(string(bytes.Repeat([]byte("x"), 1<<20))))
}

// A node that ends and starts again with another address can be reached again. Meanwhile, calls fail
// long before their timeout of a minute.
func TestNodeIsReplaced(t *testing.T) {
	first := &Echo{gate: make(chan struct{})}
	address, stop := serve(t, "key", "127.0.0.1:0", first)
	tr, call := client(t, "key", address)
	open := make(chan bool)
	go func() { open <- call("open") }()
	require.Eventually(t, func() bool { return first.calls.Load() == 1 }, time.Minute, time.Millisecond)
	stop()
	require.False(t, <-open)
	require.False(t, call("hello"))
	close(first.gate)

	address, _ = serve(t, "key", "127.0.0.1:0", &Echo{})
	tr.Connect(1, address)
	require.True(t, call("hello"))
	require.NoError(t, tr.Reach(1, time.Minute))
}

func TestAnotherCluster(t *testing.T) {
	address, _ := serve(t, "key", "127.0.0.1:0", &Echo{})
	tr, call := client(t, "another key", address)
	require.False(t, call("hello"))
	require.ErrorContains(t, tr.Reach(1, time.Minute), "belongs to another cluster")
}

// While a large message is in flight, another one to the same node is lost, but small ones arrive.
func TestOneLargeMessageAtATime(t *testing.T) {
	e := &Echo{gate: make(chan struct{})}
	address, _ := serve(t, "key", "127.0.0.1:0", e)
	_, call := client(t, "key", address)
	large := strings.Repeat("x", 1<<20)
	first := make(chan bool)
	go func() { first <- call(large) }()
	require.Eventually(t, func() bool { return e.calls.Load() == 1 }, time.Minute, time.Millisecond)
	require.False(t, call(large))
	require.True(t, call("hello"))
	close(e.gate)
	require.True(t, <-first)
	require.True(t, call(large))
}

// A node that cannot keep up receives no more requests, and the sender does not store them all.
func TestSlowReceiver(t *testing.T) {
	e := &Echo{gate: make(chan struct{})}
	address, _ := serve(t, "key", "127.0.0.1:0", e)
	_, call := client(t, "key", address)
	var answered sync.WaitGroup
	for range transport.MaxOpen {
		answered.Go(func() { require.True(t, call("x")) })
	}
	require.Eventually(t, func() bool { return e.calls.Load() == transport.MaxOpen }, time.Minute, time.Millisecond)
	const more = 300
	results := make(chan bool, more)
	for range more { // more than the queue and the buffers of the system can store
		go func() { results <- call(strings.Repeat("x", 200<<10)) }()
	}
	require.False(t, <-results)
	require.EqualValues(t, transport.MaxOpen, e.calls.Load())
	close(e.gate)
	answered.Wait()
}

// Strangers, such as a browser or a damaged connection, do not disturb a node.
func TestStrangers(t *testing.T) {
	address, _ := serve(t, "key", "127.0.0.1:0", &Echo{})
	for _, text := range []string{
		"GET / HTTP/1.1\r\n\r\n",
		"distlabs cluster 1 key\n\xff\xff\xff\xff",
		"distlabs cluster 1 key\n\x03\x00\x00\x00\xff\xff\xff",
	} {
		conn, err := net.Dial("tcp", address)
		require.NoError(t, err)
		_, err = conn.Write([]byte(text))
		require.NoError(t, err)
		var got bytes.Buffer
		got.ReadFrom(conn) // the node closes the connection
		conn.Close()
	}
	_, call := client(t, "key", address)
	require.True(t, call("hello"))
}

// A request or a reply that is too large is lost with a message, and the connection stays.
func TestTooLarge(t *testing.T) {
	refused := make(chan string, 10)
	limit := func(size int) func(*transport.Transport) {
		return func(tr *transport.Transport) {
			tr.SetMost(size)
			tr.TooLarge = func(method string, _ int) { refused <- method }
		}
	}
	e := &Echo{gate: make(chan struct{})}
	address, _ := serveWith(t, "key", "127.0.0.1:0", e, limit(5000))
	tr, call := client(t, "key", address)
	limit(10000)(tr)
	open := make(chan bool)
	go func() { open <- call("open") }()
	require.Eventually(t, func() bool { return e.calls.Load() == 1 }, time.Minute, time.Millisecond)

	require.False(t, call(strings.Repeat("x", 20000)))
	require.Equal(t, "Echo.Say", <-refused)
	require.EqualValues(t, 1, e.calls.Load())
	close(e.gate)
	require.True(t, <-open, "the other request is not lost")
	require.False(t, call(strings.Repeat("x", 7000)))
	require.Equal(t, "the reply to Echo.Say", <-refused)
	require.True(t, call("hello"))
}
