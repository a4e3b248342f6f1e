package browsertest

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"time"
)

// patience is how long the pages of a browser may be idle while a test waits for them. It does not limit a page that
// is working, however slowly.
const patience = time.Minute

// idleSeconds is the processor time that idle pages may use during the time of patience. Their timers need a little.
const idleSeconds = 0.05

var (
	errIdle   = errors.New("the browser's pages have stopped working")
	errBroken = errors.New("the browser is not responding")
)

// A connection exchanges messages of the DevTools protocol with a browser: JSON objects that end with a zero byte.
type connection struct {
	commands io.Writer
	replies  deadlineReader // also delivers events
	deadline time.Time      // ends all waiting; zero if there is none
	onEvent  func(message)

	buffered *bufio.Reader // reads from replies
	partial  []byte        // the beginning of a message, if a timeout has interrupted it
	lastID   int           // the ID of the last command
}

// A deadlineReader is a reader with timeouts, such as a pipe.
type deadlineReader interface {
	io.Reader
	SetReadDeadline(time.Time) error
}

// A message is the reply to a command, or an event.
type message struct {
	ID     int             `json:"id"` // 0 for an event
	Result json.RawMessage `json:"result"`
	Error  *struct {
		Message string `json:"message"`
	} `json:"error"`
	Session string          `json:"sessionId"`
	Method  string          `json:"method"`
	Params  json.RawMessage `json:"params"`
}

func newConnection(commands io.Writer, replies deadlineReader, deadline time.Time, onEvent func(message)) *connection {
	return &connection{
		commands: commands,
		replies:  replies,
		deadline: deadline,
		onEvent:  onEvent,
		buffered: bufio.NewReaderSize(replies, 1<<20),
	}
}

// call sends a command and returns its result.
func (c *connection) call(session, method string, params any) (json.RawMessage, error) {
	id, err := c.send(session, method, params)
	var reply message
	if err == nil {
		reply, err = c.await(func(m message) bool { return m.ID == id })
	}
	if err == nil && reply.Error != nil {
		err = errors.New(reply.Error.Message)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", method, err)
	}
	return reply.Result, nil
}

// send sends a command and returns its ID.
func (c *connection) send(session, method string, params any) (id int, err error) {
	c.lastID++
	command := map[string]any{"id": c.lastID, "method": method}
	if params != nil {
		command["params"] = params
	}
	if session != "" {
		command["sessionId"] = session
	}
	data, err := json.Marshal(command)
	if err != nil {
		return 0, err
	}
	if _, err := c.commands.Write(append(data, 0)); err != nil {
		return 0, fmt.Errorf("%w: %w", errBroken, err)
	}
	return c.lastID, nil
}

// await returns the first message for which done returns true.
//
// A busy computer can delay this message for any time, so await measures progress: after each period of patience, it
// requests the processor time of the pages. It returns errIdle if that time has stopped growing, and errBroken if the
// browser has ended or the deadline has passed.
func (c *connection) await(done func(message) bool) (message, error) {
	probeID := 0        // the ID of the unanswered request for the processor time, or 0
	used := math.Inf(1) // the last answer; the first one differs from this value
	probeAt := time.Now().Add(patience)
	for {
		m, err := c.receive(probeAt)
		switch {
		case errors.Is(err, os.ErrDeadlineExceeded) && !c.expired():
			probeAt = time.Now().Add(patience)
			if probeID == 0 {
				if probeID, err = c.send("", "SystemInfo.getProcessInfo", nil); err != nil {
					return m, err
				}
			}
		case err != nil:
			return m, fmt.Errorf("%w: %w", errBroken, err)
		case done(m):
			return m, nil
		case probeID != 0 && m.ID == probeID:
			before := used
			var known bool
			if used, known = processorSeconds(m); known && math.Abs(used-before) < idleSeconds {
				return m, errIdle
			}
			probeID = 0
			probeAt = time.Now().Add(patience)
		}
	}
}

// expired reports whether the deadline has passed.
func (c *connection) expired() bool { return !c.deadline.IsZero() && !time.Now().Before(c.deadline) }

// receive returns the next message. It waits until timeout or the deadline, whichever is earlier.
func (c *connection) receive(timeout time.Time) (m message, err error) {
	if !c.deadline.IsZero() && c.deadline.Before(timeout) {
		timeout = c.deadline
	}
	if err := c.replies.SetReadDeadline(timeout); err != nil {
		return m, err
	}
	text, err := c.buffered.ReadBytes(0)
	c.partial = append(c.partial, text...)
	if err != nil {
		return m, err
	}
	err = json.Unmarshal(c.partial[:len(c.partial)-1], &m)
	c.partial = nil
	if err == nil && m.ID == 0 {
		c.onEvent(m)
	}
	return m, err
}

// processorSeconds adds up the processor times in a reply to SystemInfo.getProcessInfo. It omits the browser's main
// process, which works to answer this very request.
func processorSeconds(reply message) (seconds float64, known bool) {
	var result struct {
		ProcessInfo []struct {
			Type    string
			CPUTime float64
		}
	}
	err := json.Unmarshal(reply.Result, &result)
	for _, process := range result.ProcessInfo {
		if process.Type != "browser" {
			seconds += process.CPUTime
		}
	}
	return seconds, err == nil && seconds > 0
}
