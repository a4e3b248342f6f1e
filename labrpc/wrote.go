package labrpc

import "distlabs/labrpc/internal/fields"

// Wrote records an assignment to a field in the code under test, so that a failure can show the line that changed a
// variable. The rewriting adds the calls (see source.WithPauses):
//
//	rf.next[peer] = 1; Wrote(rf, "next[]", true)
//
// root is nil unless the left side begins with a pointer. isReceiver is true if root is the receiver of the method.
func Wrote(root any, path string, isReceiver bool) {
	if !RaceEnabled && fields.Active() {
		fields.Wrote(root, path, isReceiver, 1, 0)
	}
}

// WroteAbove is [Wrote] for an assignment that begins a number of lines above the call.
func WroteAbove(lines int, root any, path string, isReceiver bool) {
	if !RaceEnabled && fields.Active() {
		fields.Wrote(root, path, isReceiver, 1, lines)
	}
}
