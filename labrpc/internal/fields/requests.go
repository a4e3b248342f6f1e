package fields

import (
	"slices"

	"distlabs/labrpc/stack"
)

// A Request describes a Call of the student's code.
type Request struct {
	Moment
	From, To int
	Method   string

	// Places holds the line of the Call, its callers, and the go statement of the goroutine, as far as these are in the
	// lab under test. It is not empty.
	Places []stack.Frame
}

const (
	mostRequests = 4096    // that are kept, because a loop may never end
	stackSize    = 8 << 10 // enough for the innermost frames, in bytes
)

// Sent notes that the calling goroutine sends a request, if a run is being watched.
func Sent(from, to int, method string) {
	w := active.Load()
	if w == nil {
		return
	}
	r := Request{Moment: w.Now(), From: from, To: to, Method: method}
	for _, g := range stack.Goroutines(stack.Text(stackSize)) { // only the text has the go statement
		r.Places = slices.DeleteFunc(g.Stack(), func(f stack.Frame) bool { return !w.isTested(f.Func) })
	}
	if len(r.Places) == 0 {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.requests) == mostRequests {
		w.requests = lastOfEachNode(w.requests, mostRequests/2)
	}
	w.requests = append(w.requests, r)
}

// lastOfEachNode removes the first n requests, except the last one of each node. A node that has fallen silent is the
// most interesting one.
func lastOfEachNode(all []Request, n int) (kept []Request) {
	seen := make(map[int]bool)
	for _, r := range slices.Backward(all[:n]) {
		if !seen[r.From] && len(kept) < n/2 {
			seen[r.From] = true
			kept = append(kept, r)
		}
	}
	slices.Reverse(kept)
	return append(kept, all[n:]...)
}

// Requests returns the last requests, the oldest first.
func (w *Watcher) Requests() []Request {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.requests)
}
