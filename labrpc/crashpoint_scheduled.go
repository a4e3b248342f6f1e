package labrpc

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/internal/midwork"
)

// ScheduleCrash is like [Network.CrashAt], but is only for a [Scheduler], which runs in the network's dispatcher and
// can't wait for it. The dispatcher calls reached after the crash.
func (n *Network) ScheduleCrash(id NodeID, point CrashPoint, reached func()) midwork.Point {
	nd := n.node(id)
	a := &pendingCrash{CrashPoint: point, reached: reached, isScheduled: true}
	nd.addCrashPoint(a)
	return scheduledPoint{nd, a}
}

// A scheduledPoint implements [midwork.Point].
type scheduledPoint struct {
	node  *node
	crash *pendingCrash
}

func (p scheduledPoint) Remaining() int {
	if p.crash.of == actionSave { // a new point wouldn't count the saves that a slow disk is still writing
		_, _, saves := p.node.disk.read()
		return p.crash.number - int(saves-p.crash.saves)
	}
	return p.crash.number - p.crash.seen
}

func (p scheduledPoint) Cancel() {
	p.node.crashPoints = slices.DeleteFunc(p.node.crashPoints, func(a *pendingCrash) bool { return a == p.crash })
}

// crashText says where a node has crashed. A test's own point is described as the test wrote it. The number of a
// schedule's point would mean nothing to the reader, so its text says what the crash prevented.
func (n *Network) crashText(nd *node, a *pendingCrash) string {
	if !a.isScheduled {
		return a.String()
	}
	if c := a.unsent; c != nil {
		method := c.method[strings.LastIndexByte(c.method, '.')+1:]
		return fmt.Sprintf("just before sending %s to %s", method, n.name(c.to))
	}
	switch a.of {
	case actionRequest:
		return "just after sending a request"
	case actionReply:
		return "just after sending a reply"
	}
	_, _, saves := nd.disk.read()
	switch lost := saves - a.saves - int64(a.number); lost {
	case 0:
		return "just after a save"
	case 1:
		return "between two saves (only the first reached the disk)"
	default:
		return fmt.Sprintf("between saves (the last %d didn't reach the disk)", lost)
	}
}
