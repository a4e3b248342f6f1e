package linear

// A Model describes the behaviour of one object, such as a key of a store, when
// its calls happen one after the other. S is the state of the object, I the input
// of a call and O its output.
//
// Step must be a pure function and must accept every input in every state.
//
// A history is checked fastest if the outputs reveal the order of the calls, for
// example if each change returns the new version of the object. If changes return
// nothing, all orders of concurrent calls have to be tried.
type Model[S comparable, I any, O comparable] struct {
	Init S                          // the state before the first call
	Step func(S, I) (next S, out O) // returns the state after a call and its output

	// ReadOnly reports whether a call with this input and output leaves the state
	// unchanged, whatever the state is. Examples are a read and a failed
	// compare-and-swap, but not a write, even if it stores the current value.
	//
	// ReadOnly may be nil. It only speeds up the check of an illegal history. If it is
	// true for a call that can change the state, a legal history may be rejected.
	ReadOnly func(I, O) bool

	// These functions format values for messages. The default is fmt.Sprint.
	Input  func(I) string    // such as `Append(x, b)`
	Output func(I, O) string // such as `"ab" (version 2)`
	State  func(S) string    // such as `"ab" (version 2)`
}

// isReadOnly reports whether the model promises that a call which has returned never changes the state.
func (m *Model[S, I, O]) isReadOnly(r *record[I, O]) bool {
	return m.ReadOnly != nil && m.ReadOnly(r.in, r.out)
}
