package simtest

import (
	"io"
	"log"
	"os"

	"distlabs/labrpc"
	_ "distlabs/labrpc/fmt" // compiled into the student's files, so a release needs it
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/stack"
)

// What the code under test prints during a run appears in the trace. Package log has a
// writer that can be replaced. Package fmt writes to files, so the student's files are
// compiled with another package fmt.

// print handles text that the calling goroutine prints.
func (r *run) print(w *os.File, text string) {
	self, _ := stack.Self()
	net := r.net.Load()
	if net == nil || !r.bubble.holds(self) {
		io.WriteString(w, text) // before or after the run, or from an earlier one
		return
	}
	node := labrpc.NodeID(goroutines.NodeOf(self))
	if node < 0 { // the test has called a method of the student
		node = net.Owner(stack.Addresses(stack.Text(1 << 14)))
	}
	net.Print(w, node, self.ID, text)
}

// printLog is the writer of package log. Its lines are in order with the output of package fmt.
type printLog struct{ *run }

func (p printLog) Write(text []byte) (int, error) {
	p.print(os.Stdout, string(text))
	return len(text), nil
}

// capture sends what the code under test prints to the run, until release is called. A
// program that has chosen another writer for package log keeps it.
func (r *run) capture() (release func()) {
	labrpc.SetPrinter(r.print)
	writer, flags := log.Writer(), log.Flags()
	if writer == os.Stderr {
		log.SetOutput(printLog{r})
		log.SetFlags(flags &^ (log.Ldate | log.Ltime | log.Lmicroseconds | log.LUTC)) // the trace shows the time
	}
	return func() {
		labrpc.SetPrinter(nil)
		log.SetOutput(writer)
		log.SetFlags(flags)
	}
}
