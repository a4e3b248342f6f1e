package diagnose

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/say"
)

// Leak explains the student's goroutines that were left some time after the test ended. serves reports whether a node,
// or a type with this name, is a service.
func Leak(left []goroutines.Goroutine, after time.Duration, serves func(node int, typeName string) bool) Explanation {
	isClients := func(g goroutines.Goroutine) bool { return isOfClient(g, serves) }
	places := make(map[string]int)
	for _, g := range left {
		places[fmt.Sprintf("%s waits for %s at %s", subject(&g), g.WaitsIn(), g.StudentFrame())]++
	}
	text := fmt.Sprintf("%d goroutines were still waiting", len(left))
	if len(left) == 1 {
		text = "a goroutine was still waiting"
	}
	text += fmt.Sprintf(" %s after the test ended", say.Span(after))
	if !slices.ContainsFunc(left, isClients) {
		text += " and Kill was called on every node"
	}
	return Explanation{Text: text + ".", Nodes: nodesOf(left...), Detail: counted(places), Why: whyLeaked(left, isClients)}
}

// isOfClient reports whether a goroutine belongs to a client, such as a clerk. Only services are killed.
func isOfClient(g goroutines.Goroutine, serves func(node int, typeName string) bool) bool {
	owner := &g.Creator
	if !goroutines.OfLab(owner) {
		owner = g.StudentFrame()
	}
	name := strings.Trim(goroutines.Receiver(owner), "(*)")
	isKnown := g.Node >= 0 || name != ""
	return isKnown && !serves(g.Node, name)
}

// The ways to end a goroutine, for what it may wait for.
const (
	endSleep   = "In a loop, use env.Sleep, which returns false after Kill: for env.Sleep(interval) { … }"
	endLoop    = "A loop that makes calls must stop after Kill, for example when env.Sleep returns false."
	endReceive = "Close a channel in Kill, and wait on that channel in the same select."
	endSend    = "Close a channel in Kill, and put the send in a select that also waits on that channel. For a " +
		"single reply, a buffered channel is enough."
	endCond  = "Have Kill set a flag and call Broadcast, then check the flag in the loop around Wait."
	endGroup = "Every goroutine in a sync.WaitGroup must finish and call Done."
)

// The ways to end a client's goroutine.
const (
	endClientLoop    = "A loop must stop when env.Sleep returns false. To check this without waiting, call env.Sleep(0)."
	endClientReceive = "Don't wait on a channel once no other goroutine will send on it."
	endClientSend    = "Give the channel room for every reply, so that a send succeeds even if nobody is waiting for it."
	endClientCond    = "Call Broadcast when the operation ends, and check for that in the loop around Wait."
)

// endings holds the advice for each result of [goroutines.Goroutine.WaitsIn].
var endings = map[string]struct{ server, client string }{
	"a sleep":          {endSleep, endClientLoop},
	"a Call":           {endLoop, endClientLoop},
	"a channel":        {endReceive, endClientReceive},
	"a select":         {endReceive, endClientReceive},
	"a channel send":   {endSend, endClientSend},
	"a sync.Cond":      {endCond, endClientCond},
	"a sync.WaitGroup": {endGroup, endGroup},
}

// whyLeaked returns the advice that fits what the goroutines wait for.
func whyLeaked(left []goroutines.Goroutine, isOfClient func(goroutines.Goroutine) bool) string {
	var ofServers, ofClients []string
	for _, g := range left {
		if ending := endings[g.WaitsIn()]; isOfClient(g) {
			ofClients = append(ofClients, ending.client)
		} else {
			ofServers = append(ofServers, ending.server)
		}
	}
	return introduced("After Kill, all of the node's goroutines must return.", ofServers) +
		introduced("A client's goroutines must return by themselves.", ofClients) + `(handout "Virtual time")`
}

// introduced returns an introduction and each piece of advice once, with a space after each. Without advice, it is "".
func introduced(introduction string, advice []string) string {
	if advice == nil {
		return ""
	}
	slices.Sort(advice)
	return strings.Join(strings.Fields(introduction+" "+strings.Join(slices.Compact(advice), " ")), " ") + " "
}
