package labrpc

import (
	"os"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"distlabs/labrpc/trace"
)

// printer receives the output of package distlabs/labrpc/fmt during a run.
var printer atomic.Pointer[func(w *os.File, text string)]

// SetPrinter sets the function that receives what the code under test prints.
// SetPrinter(nil) removes it. Only simtest calls SetPrinter.
func SetPrinter(print func(w *os.File, text string)) {
	if print == nil {
		printer.Store(nil)
		return
	}
	printer.Store(&print)
}

// Printf is fmt.Fprintf for the code under test. w is os.Stdout or os.Stderr.
func Printf(w *os.File, format string, args ...any) (n int, err error) {
	text := sprintf(format, args)
	if print := printer.Load(); print != nil {
		(*print)(w, text)
		return len(text), nil
	}
	return w.WriteString(text)
}

// maxPrinted is the maximum number of printed lines in a trace. Further lines are only
// written to the terminal: a busy loop that prints must not fill the memory.
const maxPrinted = 50_000

// printed holds the incomplete lines that goroutines have printed. The lock is hidden from
// the race detector.
type printed struct {
	mu     sync.Mutex // protects the fields below
	pieces []piece
	lines  int
	owned  []owned
}

// A piece is the beginning of a line.
type piece struct {
	goroutine int64 // 0 for a free place
	text      string
}

// An owned is the address of an object that a node has passed to Env.Serve.
type owned struct {
	object uintptr
	node   NodeID
	name   string // of its type
}

//go:norace
func (p *printed) own(rcvr any, id NodeID) {
	v := reflect.ValueOf(rcvr)
	if v.Kind() != reflect.Pointer {
		return
	}
	hide()
	p.mu.Lock()
	p.owned = append(p.owned, owned{object: v.Pointer(), node: id, name: v.Type().Elem().Name()})
	p.mu.Unlock()
	unhide()
}

// Owner finds the first of the objects that a node has passed to [Env.Serve], and returns that node, or [trace.Nobody]
// if there is none. Package simtest uses it to attribute the output of a method that the test has called to the right
// node.
//
//go:norace
func (n *Network) Owner(objects []uintptr) NodeID {
	hide()
	defer unhide()
	n.printed.mu.Lock()
	defer n.printed.mu.Unlock()
	for _, object := range objects {
		for i := range n.printed.owned {
			if n.printed.owned[i].object == object {
				return n.printed.owned[i].node
			}
		}
	}
	return trace.Nobody
}

// Serves reports whether a node has passed any object to [Env.Serve], or any node an object whose type has this name.
// Package simtest uses it to tell a server from a client, which has no Kill.
//
//go:norace
func (n *Network) Serves(node NodeID, name string) bool {
	hide()
	defer unhide()
	n.printed.mu.Lock()
	defer n.printed.mu.Unlock()
	for i := range n.printed.owned {
		if n.printed.owned[i].node == node || n.printed.owned[i].name == name {
			return true
		}
	}
	return false
}

// Print writes the output of a node's goroutine to w, and records it in the trace like [Env.Logf]. Each line begins
// with the virtual time and the name of the node. An incomplete line appears when the goroutine prints its end.
func (n *Network) Print(w *os.File, node NodeID, goroutine int64, text string) {
	if isUnobserved.Load() {
		return
	}
	lines, recorded := n.printed.complete(goroutine, text)
	if lines == "" {
		return
	}
	head := strconv.FormatFloat(n.Now().Seconds(), 'f', 3, 64) + "s "
	e := trace.Event{Kind: trace.Note, Node: trace.Nobody}
	if node >= 0 {
		e = trace.Event{Kind: trace.LogLine, Node: int(node)}
		if int(node) < len(n.cfg.Nodes) {
			head += n.cfg.Nodes[node] + ": "
		}
	}
	var out strings.Builder
	for line := range strings.Lines(lines) {
		out.WriteString(head + line)
		if e.Text = strings.TrimSuffix(line, "\n"); recorded {
			n.mail.put(op{kind: opEvent, event: keepEvent(e)})
		}
	}
	hide() // a file orders its writers
	w.WriteString(out.String())
	unhide()
}

// complete adds text to what a goroutine has printed and returns the complete lines.
// recorded is false if there have been too many.
//
//go:norace
func (p *printed) complete(goroutine int64, text string) (lines string, recorded bool) {
	hide()
	p.mu.Lock()
	place := -1
	for i := range p.pieces {
		if p.pieces[i].goroutine == goroutine {
			text = p.pieces[i].text + text
			p.pieces[i] = piece{}
		}
		if p.pieces[i].goroutine == 0 {
			place = i
		}
	}
	end := strings.LastIndexByte(text, '\n') + 1
	if rest := (piece{goroutine, text[end:]}); rest.text != "" && place >= 0 {
		p.pieces[place] = rest
	} else if rest.text != "" {
		p.pieces = append(p.pieces, rest)
	}
	if end > 0 {
		p.lines++
	}
	recorded = p.lines <= maxPrinted
	p.mu.Unlock()
	unhide()
	return text[:end], recorded
}
