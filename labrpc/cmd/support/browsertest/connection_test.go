package browsertest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// A slowBrowser imitates a browser that takes long to answer the first command.
type slowBrowser struct {
	needs           time.Duration // for that command
	secondsPerProbe float64       // the growth of its page's processor time between two requests for it
	mute            bool          // it ignores these requests
}

func (b slowBrowser) serve(conn net.Conn) {
	// The extra second keeps the reply apart from a request for the processor time.
	reply := time.AfterFunc(b.needs+time.Second, func() { fmt.Fprint(conn, `{"id": 1, "result": "done"}`+"\x00") })
	defer reply.Stop()
	const info = `{"id": %d, "result": {"processInfo": [{"type": "browser", "cpuTime": %[1]d},
		{"type": "renderer", "cpuTime": %g}]}}` + "\x00"
	used := 1.0
	for commands := bufio.NewReader(conn); ; used += b.secondsPerProbe {
		text, err := commands.ReadBytes(0)
		var command message
		if err != nil || json.Unmarshal(text[:len(text)-1], &command) != nil {
			return
		}
		if command.ID > 1 && !b.mute {
			fmt.Fprintf(conn, info, command.ID, used)
		}
	}
}

func TestCallWaitsForProgress(t *testing.T) {
	const limit = 2 * time.Hour
	for name, c := range map[string]struct {
		browser slowBrowser
		err     error
		took    time.Duration
	}{
		"a slow page":       {browser: slowBrowser{needs: time.Hour, secondsPerProbe: 0.1}, took: time.Hour},
		"a starved browser": {browser: slowBrowser{needs: time.Hour, mute: true}, took: time.Hour},
		"an idle page":      {browser: slowBrowser{needs: time.Hour}, err: errIdle, took: 2 * patience},
		"an endless loop":   {browser: slowBrowser{needs: 2 * limit, secondsPerProbe: 60}, err: errBroken, took: limit},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ours, theirs := net.Pipe()
				defer ours.Close()
				go c.browser.serve(theirs)
				began := time.Now()
				_, err := newConnection(ours, ours, began.Add(limit), nil).call("", "Runtime.evaluate", nil)
				require.ErrorIs(t, err, c.err)
				require.Equal(t, c.took, time.Since(began).Truncate(time.Minute))
			})
		})
	}
}

func TestTimeoutInTheMiddleOfAMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ours, theirs := net.Pipe()
		go func() {
			fmt.Fprint(theirs, `{"id": 1, "res`)
			time.Sleep(patience * 3 / 2)
			fmt.Fprint(theirs, `ult": "done"}`+"\x00")
		}()
		result, err := newConnection(io.Discard, ours, time.Time{}, nil).call("", "Runtime.evaluate", nil)
		require.NoError(t, err)
		require.JSONEq(t, `"done"`, string(result))
	})
}

func TestBrowserReportsProcessorTime(t *testing.T) {
	b := Open(t)
	b.Open(t, "about:blank", 300, 300)
	result, err := b.conn.call("", "SystemInfo.getProcessInfo", nil)
	require.NoError(t, err)
	_, known := processorSeconds(message{Result: result})
	require.True(t, known, "%s", result)
}
