//go:build race

package labrpc

import (
	"runtime"
	"time"
	"unsafe"
)

// RaceEnabled reports whether the race detector is on.
const RaceEnabled = true

// Package time initialises itself when the first timer is created. If that happened
// after hide, the race detector would report the next timer as a data race.
func init() { time.NewTimer(time.Hour).Stop() }

// hide hides the synchronisation of the calling goroutine from the race detector
// until unhide.
func hide() { runtime.RaceDisable() }

func unhide() { runtime.RaceEnable() }

// publish and receive synchronise two goroutines for the race detector: what the
// first did before publish comes before what the second does after receive with the
// same address.
func publish(p unsafe.Pointer) { runtime.RaceReleaseMerge(p) }

func receive(p unsafe.Pointer) { runtime.RaceAcquire(p) }

// reads reports to the race detector that the calling goroutine reads b.
func reads(b []byte) {
	if len(b) > 0 {
		runtime.RaceReadRange(unsafe.Pointer(&b[0]), len(b))
	}
}

// copyHidden, clone and cloneString copy without reporting it to the race detector. They copy
// in loops, because copy and append report whole slices even in a norace function.
//
//go:norace
func copyHidden(dst, src []byte) {
	//lint:ignore S1001 see above
	for i := range src {
		dst[i] = src[i]
	}
}

//go:norace
func clone(b []byte) []byte {
	if b == nil {
		return nil
	}
	out := make([]byte, len(b))
	copyHidden(out, b)
	return out
}

//go:norace
func cloneString(s string) string {
	if s == "" {
		return ""
	}
	out := make([]byte, len(s))
	for i := range out {
		out[i] = s[i]
	}
	return unsafe.String(&out[0], len(out))
}
