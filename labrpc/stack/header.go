package stack

import (
	"runtime"
	"strconv"
	"strings"
)

// The header is the first line of a goroutine's stack. Its labels have quotes only where they are necessary:
//
//	goroutine 7 [chan receive (durable), 2 minutes, synctest bubble 1] {node: 2}:
//
// The functions in this file run in students' goroutines. They do not use the packages regexp and fmt, whose shared
// buffers would order these goroutines for the race detector.

// ParseHeader returns the goroutine that the first line of a text describes, without its frames. It
// returns false if that line is not a header.
func ParseHeader(text string) (g Goroutine, ok bool) {
	line, _, _ := strings.Cut(text, "\n")
	line, hasPrefix := strings.CutPrefix(line, "goroutine ")
	line, hasSuffix := strings.CutSuffix(line, ":")
	id, _, _ := strings.Cut(line, " ")
	_, status, opens := strings.Cut(line, " [")
	if !hasPrefix || !hasSuffix || !opens {
		return Goroutine{}, false
	}
	var err error
	if g.ID, err = strconv.ParseInt(id, 10, 64); err != nil {
		return Goroutine{}, false
	}
	if inside, closes := strings.CutSuffix(status, "]"); closes {
		g.Status = inside
	} else if inside, labels, closes := strings.Cut(status, "] {"); closes {
		g.Status, g.labels = inside, strings.TrimSuffix(labels, "}")
	} else {
		return Goroutine{}, false
	}
	g.State, _, _ = strings.Cut(g.Status, ",")
	g.State = strings.Replace(g.State, " (scan)", "", 1) // the garbage collector is reading its stack
	return g, true
}

// Self returns the calling goroutine without its frames. It returns false if its header cannot be read.
func Self() (Goroutine, bool) { return ParseHeader(Text(1 << 8)) }

// Text returns the first size bytes of the calling goroutine's stack.
func Text(size int) string {
	buf := make([]byte, size)
	return string(buf[:runtime.Stack(buf, false)])
}

// Bubble returns the number of the goroutine's synctest bubble, or "" if it is in none.
func (g Goroutine) Bubble() string {
	_, rest, _ := strings.Cut(g.Status, "synctest bubble ")
	number, _, _ := strings.Cut(rest, ",")
	return number
}

// Label returns the value of a label that package pprof has set, or "". Neither key nor value may
// contain punctuation.
func (g Goroutine) Label(key string) string {
	for label := range strings.SplitSeq(g.labels, ", ") {
		name, value, _ := strings.Cut(label, ": ")
		if name == key {
			return strings.Trim(value, `"`)
		}
	}
	return ""
}

// Runs reports whether the goroutine could use a processor.
func (g Goroutine) Runs() bool {
	switch g.State {
	case "running", "runnable", "preempted", "copystack":
		return true
	}
	return false
}

// Addresses returns the arguments in the text of a stack that may be addresses of objects.
func Addresses(text string) (all []uintptr) {
	for _, arg := range strings.Split(text, "0x")[1:] {
		end := strings.IndexAny(arg, ",?})\n")
		if n, err := strconv.ParseUint(arg[:max(end, 0)], 16, 64); err == nil && n > 1<<32 {
			all = append(all, uintptr(n))
		}
	}
	return all
}

// Unreadable returns the message for a text that this package cannot parse. what names the text, and version is the
// version of Go that has printed it.
func Unreadable(what, version string) string {
	return "the course cannot read " + what + " in the format used by " + version
}
