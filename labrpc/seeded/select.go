package seeded

// A Case is a case of a select statement, with its evaluated operands.
type Case interface {
	// try communicates if this is possible without blocking. It then replaces the channel by one with which the select
	// statement has the same result immediately.
	try() bool
	// disable replaces the channel by nil.
	disable()
}

// Select must be called directly before a select statement that uses the fields of the cases:
//
//	reply, stop := seeded.From(replies), seeded.From(done)
//	seeded.Select(place, reply, stop)
//	select {
//	case r := <-reply.C:
//	case <-stop.C:
//	}
//
// If some cases are ready, Select executes one of them and returns true. The statement then takes this case. Otherwise
// the cases remain unchanged.
func Select(at Place, cases ...Case) bool {
	if current.Load() == nil {
		return false
	}
	random := at.Uint64()
	for i := range cases {
		random = mix(random, 0)
		j := i + int(random%uint64(len(cases)-i))
		cases[i], cases[j] = cases[j], cases[i]
		if !cases[i].try() {
			continue
		}
		for k, other := range cases {
			if k != i {
				other.disable()
			}
		}
		return true
	}
	return false
}

// A Receive is a case that receives from C.
type Receive[T any] struct{ C <-chan T }

// From returns a case that receives from c.
func From[T any](c <-chan T) *Receive[T] { return &Receive[T]{C: c} }

func (r *Receive[T]) try() bool {
	select {
	case v, open := <-r.C:
		if open { // a closed channel remains ready
			ready := make(chan T, 1)
			ready <- v
			r.C = ready
		}
		return true
	default:
		return false
	}
}

func (r *Receive[T]) disable() { r.C = nil }

// A Send is a case that sends V to C.
type Send[T any] struct {
	C chan<- T
	V T
}

// To returns a case that sends to c.
func To[T any](c chan<- T) *Send[T] { return &Send[T]{C: c} }

// Value sets V and returns s. As an argument of To, the value would take part in the inference of T.
func (s *Send[T]) Value(v T) *Send[T] {
	s.V = v
	return s
}

func (s *Send[T]) try() bool {
	select {
	case s.C <- s.V:
		s.C = make(chan T, 1)
		return true
	default:
		return false
	}
}

func (s *Send[T]) disable() { s.C = nil }
