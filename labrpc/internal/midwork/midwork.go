// Package midwork holds what labrpc, explore and simtest share about the crash points that schedules set. Such a point
// crashes a node in the middle of its work.
package midwork

// The names of the actions that set a crash point. Their argument is the number of the save or message, counted from 1
// since the action. Saved schedules contain these names.
const (
	AfterSave     = "crash after save"
	BeforeRequest = "crash before request"
	AfterRequest  = "crash after request"
	AfterReply    = "crash after reply"
)

// A Point is a crash point that has been set. Only the dispatcher may call its methods.
type Point interface {
	// Remaining returns the number that the point would have if it were set now. The result is below 1 if it
	// would be too late.
	Remaining() int
	// Cancel removes this point and no other.
	Cancel()
}
