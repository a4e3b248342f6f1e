package labgob

import "sync/atomic"

// Only failing calls may read errorListener. Anything that successful calls shared could order the students'
// goroutines, and so hide their data races.
var errorListener atomic.Pointer[func(error)]

// ListenForErrors lets a test explain a failure that follows an ignored error. Until stop is called, it passes f two
// kinds of error: a value can't be encoded, or Decode's argument doesn't point to a variable. Other errors, such as
// io.EOF, depend on the data and occur in correct programs too.
//
// f runs in the goroutine that gets the error, possibly in several at once. It replaces the previous listener, which
// stop restores.
func ListenForErrors(f func(error)) (stop func()) {
	previous := errorListener.Swap(&f)
	return func() { errorListener.Store(previous) }
}

// report passes an error to the listener, if there is one, and returns the error.
func report(err error) error {
	if f := errorListener.Load(); f != nil {
		(*f)(err)
	}
	return err
}
