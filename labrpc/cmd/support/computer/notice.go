package computer

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// noticeDelay is how long a compilation may take without a notice.
const noticeDelay = 5 * time.Second

// Compiling explains a long compilation, during which the go command prints nothing. Unless done is called within a few
// seconds, it prints to the standard error output that Go is compiling what, as in "the tests". A process prints each
// notice only once.
func Compiling(what string) (done func()) { return stderr.compiling(what) }

var stderr = &notices{out: os.Stderr, erase: eraseLine(os.Stderr)}

// notices prints the notices of [Compiling].
type notices struct {
	out     io.Writer
	erase   string   // removes a progress bar from the last line
	printed sync.Map // the subjects whose notice has been printed
}

func (n *notices) compiling(what string) (done func()) {
	timer := time.AfterFunc(noticeDelay, func() {
		if _, again := n.printed.LoadOrStore(what, true); !again {
			fmt.Fprintf(n.out, "%sGo is compiling %s. The first time, this can take some minutes.\n", n.erase, what)
		}
	})
	return func() { timer.Stop() }
}

// eraseLine returns the characters that erase the last line of a terminal, and "" for other files.
func eraseLine(f *os.File) string {
	if info, err := f.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		return fmt.Sprintf("\r%79s\r", "")
	}
	return ""
}
