package labrpc

import (
	"fmt"
	"runtime/pprof"
	"slices"
	"unsafe"
)

// A CrashPoint is a point in the execution of a node at which the test crashes it. It
// can separate two actions that happen at the same virtual time, which
// [Network.Crash] cannot.
//
// Actions are counted from 1 since [Network.CrashAt]. A Save that was lost in a
// crash and a message that was never sent do not count.
type CrashPoint struct {
	of     action
	method string
	number int
	after  bool
}

// An action is something before or after which a node can crash.
type action uint8

const (
	actionSave action = iota
	actionRequest
	actionReply
)

// BeforeSave returns the point just before the k-th Save becomes durable. The Save is lost.
func BeforeSave(k int) CrashPoint { return CrashPoint{of: actionSave, number: k} }

// AfterSave returns the point just after the k-th Save has become durable. Everything that the node did after this Save
// is lost.
func AfterSave(k int) CrashPoint { return CrashPoint{of: actionSave, number: k, after: true} }

// BeforeRequest returns the point just before the node sends the k-th request to method. The request is never sent. If
// method is "", requests to all methods count.
func BeforeRequest(method string, k int) CrashPoint {
	return CrashPoint{of: actionRequest, method: method, number: k}
}

// AfterRequest returns the point just after the node has sent the k-th request to method. Everything that it did
// afterwards is lost.
func AfterRequest(method string, k int) CrashPoint {
	return CrashPoint{of: actionRequest, method: method, number: k, after: true}
}

// BeforeReply returns the point just before the node sends the k-th reply of method. The reply is never sent.
func BeforeReply(method string, k int) CrashPoint {
	return CrashPoint{of: actionReply, method: method, number: k}
}

// AfterReply returns the point just after the node has sent the k-th reply of method.
func AfterReply(method string, k int) CrashPoint {
	return CrashPoint{of: actionReply, method: method, number: k, after: true}
}

// OfAnyMethod returns the same point for the messages of all methods. It is for a
// program whose methods the test does not know.
func (p CrashPoint) OfAnyMethod() CrashPoint {
	p.method = ""
	return p
}

func (p CrashPoint) String() string {
	when := "before"
	if p.after {
		when = "after"
	}
	what := [...]string{actionSave: "save", actionRequest: "request", actionReply: "reply"}[p.of]
	if p.method != "" {
		what = p.method + " " + what
	}
	return fmt.Sprintf("%s %s %d", when, what, p.number)
}

// CrashAt crashes a node when it reaches p, in this incarnation or a later one, and
// then closes the channel. A node may have several crash points.
func (n *Network) CrashAt(id NodeID, p CrashPoint) (reached <-chan struct{}) {
	if p.number < 1 {
		panic(fmt.Sprintf("labrpc: CrashAt %v: numbering starts at 1", p))
	}
	done := make(chan struct{})
	announce := func() { n.release(func() { close(done) }) }
	n.Command(func() { n.node(id).addCrashPoint(&pendingCrash{CrashPoint: p, reached: announce}) })
	return done
}

// addCrashPoint starts counting the node's actions for a point. Only the dispatcher calls it.
func (nd *node) addCrashPoint(a *pendingCrash) {
	_, _, a.saves = nd.disk.read()
	nd.crashPoints = append(nd.crashPoints, a)
}

// CancelCrash removes the crash points that a node has not reached. Their channels
// stay open.
func (n *Network) CancelCrash(id NodeID) {
	n.Command(func() { n.node(id).crashPoints = nil })
}

// A pendingCrash is a crash point that has not been reached.
type pendingCrash struct {
	CrashPoint
	saves   int64  // the number of Saves before CrashAt
	seen    int    // the number of its actions since
	reached func() // called after the crash

	isScheduled bool  // a schedule has set the point, not the test
	unsent      *call // the request that the crash prevented, or nil
}

// before reports whether the action itself is lost.
//
//go:norace
func (a *pendingCrash) before() bool { return a != nil && !a.after }

// point counts an action of a node. It returns the crash point that the node has
// reached, or nil.
//
//go:norace
func (nd *node) point(of action, method string, save int64) *pendingCrash {
	for _, a := range nd.crashPoints {
		sameMethod := a.method == "" || a.method == method
		earlierSave := of == actionSave && save <= a.saves
		if a.of == of && sameMethod && !earlierSave {
			a.seen++
		}
	}
	i := slices.IndexFunc(nd.crashPoints, func(a *pendingCrash) bool { return a.of == of && a.seen >= a.number })
	if i < 0 {
		return nil
	}
	a := nd.crashPoints[i]
	nd.crashPoints = slices.Delete(nd.crashPoints, i, i+1)
	return a
}

// crashAt crashes a node at a crash point. Only the dispatcher calls it.
func (n *Network) crashAt(nd *node, a *pendingCrash) {
	inc, server := nd.inc, nd.server
	n.retire(nd, n.crashText(nd, a))
	inc.interrupted = a.isScheduled
	for _, k := range inc.takeKillables() {
		n.release(func() { inc.killHidden(k, server) })
	}
	a.reached()
}

// killHidden calls k.Kill in a new goroutine. For the race detector, the goroutine
// comes after the call of Serve, but not after anything else.
//
//go:norace
func (inc *incarnation) killHidden(k killable, server *Server) {
	hide()
	go inc.killAfterServe(k, server)
	unhide()
}

func (inc *incarnation) killAfterServe(k killable, server *Server) {
	receive(unsafe.Pointer(&server.sync))
	pprof.SetGoroutineLabels(inc.labels)
	k.Kill()
}

// leave sends a message of inc, unless the node crashes before. The message may
// have been held until now.
//
//go:norace
func (n *Network) leave(m held, inc *incarnation, reachable bool) {
	var at *pendingCrash
	if inc != nil && len(inc.node.crashPoints) > 0 {
		of := actionRequest
		if m.reply {
			of = actionReply
		}
		at = inc.node.point(of, m.call.method, 0)
	}
	if at.before() {
		if !m.reply {
			n.await(m.call)
			at.unsent = m.call
		}
		n.crashAt(inc.node, at)
		n.notSent(m, inc, "the node crashed before")
		return
	}
	if m.reply {
		n.sendReply(m.call, m.msg, inc)
	} else {
		n.sendRequest(m.call, reachable)
	}
	if at != nil {
		n.crashAt(inc.node, at)
	}
}
