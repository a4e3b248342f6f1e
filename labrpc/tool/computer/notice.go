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

// noticeVariable is set in the environment once the notice has been printed, so that the programs which a command starts
// do not repeat it. The Makefile sets it too.
const noticeVariable = "DISTLABS_COMPILING"

// Compiling explains a long compilation, during which the go command prints nothing. Unless done is called within a few
// seconds, it calls [AnnounceCompiling].
func Compiling(what string) (done func()) { return stderr.compiling(what) }

// AnnounceCompiling prints to the standard error output that Go is compiling what, as in "the tests". A command prints
// only one such notice.
func AnnounceCompiling(what string) { stderr.announce(what) }

var stderr = &notices{out: os.Stderr, erase: eraseLine(os.Stderr)}

// notices prints the notice of [Compiling].
type notices struct {
	out   io.Writer
	erase string // removes a progress bar from the last line
	once  sync.Once
}

func (n *notices) compiling(what string) (done func()) {
	timer := time.AfterFunc(noticeDelay, func() { n.announce(what) })
	return func() { timer.Stop() }
}

func (n *notices) announce(what string) {
	n.once.Do(func() {
		if os.Getenv(noticeVariable) != "" {
			return
		}
		os.Setenv(noticeVariable, "1") // after an error, the notice may appear again
		fmt.Fprintf(n.out, "%sGo is compiling %s. This can take a few minutes the first time.\n", n.erase, what)
	})
}

// eraseLine returns the characters that erase the last line of a terminal, and "" for other files.
func eraseLine(f *os.File) string {
	if info, err := f.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		return fmt.Sprintf("\r%79s\r", "")
	}
	return ""
}
