package clockstest

import (
	"slices"

	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A checker reads the events of processes from the log lines of a trace, and checks
// each event against the history so far.
type checker[S any] struct {
	history History[S]
	stamp   func(numbers []uint64) S
	check   func(h *History[S], n int) *trace.RuleError // checks event n
}

// Observe checks the event that a log line describes. It ignores other lines. The
// note "begin" starts a new history.
func (c *checker[S]) Observe(e *trace.Event) error {
	if e.Key != byTheTest {
		return nil
	}
	if e.Text == begin {
		c.history = History[S]{}
		return nil
	}
	clock := e.Clock()
	if clock == nil {
		return nil
	}
	n, err := c.history.Add(Event[S]{
		Process: e.Node,
		Deed:    Deed(clock.Deed),
		Message: clock.Message,
		Stamp:   c.stamp(clock.Numbers),
		Trace:   e.ID,
	})
	if err != nil {
		return err
	}
	if b := c.check(&c.history, n); b != nil {
		return b
	}
	return nil
}

// NewLamportChecker returns a checker of [ProcessOrder] and [MessageOrder].
func NewLamportChecker() trace.Checker {
	return &checker[clocksapi.Stamp]{stamp: stampOf, check: checkLamport}
}

// checkLamport checks the clock condition: event n must have a larger time than every event that happened
// before it.
func checkLamport(h *History[clocksapi.Stamp], n int) *trace.RuleError {
	b := h.Events[n]
	// Backward, so that a is the event just before b, or the sending of its message.
	for _, i := range slices.Backward(h.Past(n)) {
		if a := h.Events[i]; a.Stamp.Time >= b.Stamp.Time {
			return notLater(a, b)
		}
	}
	return nil
}

// NewVectorChecker returns a checker of [HappensBefore].
func NewVectorChecker() trace.Checker {
	return &checker[clocksapi.Vector]{stamp: vectorOf, check: checkVector}
}

// checkVector checks [HappensBefore] for event n. The vector of an earlier event must be smaller than that of n if the
// event happened before n. Otherwise the two vectors must be concurrent.
func checkVector(h *History[clocksapi.Vector], n int) *trace.RuleError {
	b := h.Events[n]
	for i, a := range slices.Backward(h.Events[:n]) { // the nearest event first
		want := clocksapi.Concurrent
		if h.HappensBefore(i, n) {
			want = clocksapi.Before
		}
		if got := order(a.Stamp, b.Stamp); got != want {
			return wrongRelation(a, b, got, want)
		}
	}
	return nil
}

// order compares two vectors. Vectors of different lengths count as concurrent.
func order(a, b clocksapi.Vector) clocksapi.Order {
	if len(a) != len(b) {
		return clocksapi.Concurrent
	}
	var smaller, larger int
	for p := range a {
		switch {
		case a[p] < b[p]:
			smaller++
		case a[p] > b[p]:
			larger++
		}
	}
	switch {
	case smaller == 0 && larger == 0:
		return clocksapi.Equal
	case larger == 0:
		return clocksapi.Before
	case smaller == 0:
		return clocksapi.After
	}
	return clocksapi.Concurrent
}

// CheckLess checks [TotalOrder]: less must order all events of a history by time and
// then by process, and this order must agree with what happened before what.
func CheckLess(h *History[clocksapi.Stamp], less func(a, b clocksapi.Stamp) bool) error {
	for i, a := range h.Events {
		for k, b := range h.Events {
			if i == k {
				if less(a.Stamp, a.Stamp) {
					return broken(TotalOrder,
						"Less returned true for two equal timestamps (%v), but an event can't come before itself",
						a.stating("compared", a.Stamp))
				}
				continue
			}
			want := a.Stamp.Time < b.Stamp.Time || a.Stamp.Time == b.Stamp.Time && a.Stamp.Process < b.Stamp.Process
			if got := less(a.Stamp, b.Stamp); got != want {
				return broken(TotalOrder,
					"Less returned %t for the timestamps %v and %v; comparing by time and then by process gives %t",
					got, a.stating("first timestamp", a.Stamp), b.stating("second timestamp", b.Stamp), want)
			}
			if h.HappensBefore(i, k) && !less(a.Stamp, b.Stamp) {
				return broken(TotalOrder, "%v, and then %v, but Less returns false for these two events", a, b).
					Mark(a.stating("first timestamp", a.Stamp), b.stating("second timestamp", b.Stamp))
			}
		}
	}
	return nil
}

// CheckCompare checks [CompareExactly]: compare must return the relation between any
// two events of a history.
func CheckCompare(h *History[clocksapi.Vector], compare func(a, b clocksapi.Vector) clocksapi.Order) error {
	var first, second clocksapi.Vector // copies that compare may modify
	for i, a := range h.Events {
		for k, b := range h.Events {
			want := clocksapi.Equal
			switch {
			case h.HappensBefore(i, k):
				want = clocksapi.Before
			case h.HappensBefore(k, i):
				want = clocksapi.After
			case i != k:
				want = clocksapi.Concurrent
			}
			first = append(first[:0], a.Stamp...)
			second = append(second[:0], b.Stamp...)
			if got := compare(first, second); got != want {
				return broken(CompareExactly, "Compare(%v, %v) is %v; it should be %v",
					a.stating("first vector", stampText(a.Stamp, b.Stamp)),
					b.stating("second vector", stampText(b.Stamp, a.Stamp)), got, want)
			}
		}
	}
	return nil
}

// checkCount checks [EveryEventCounts]: the events of one process must have the
// numbers 1, 2, 3 and so on, each of them once. numbers may be in any order.
func checkCount(numbers []uint64) error {
	slices.Sort(numbers)
	for i, got := range numbers {
		if want := uint64(i + 1); got != want {
			return Miscounted(len(numbers), want, got)
		}
	}
	return nil
}

// checkDistinct checks [EveryEventCounts] for a clock that doesn't count 1, 2, 3: no two events may share a number.
func checkDistinct(numbers []uint64) error {
	slices.Sort(numbers)
	for i := 1; i < len(numbers); i++ {
		if numbers[i] == numbers[i-1] {
			return broken(EveryEventCounts, "several goroutines in process 0 used the clock at the same time, and "+
				"two events got the number %d", about.Item(0, numbersState, numbers[i]))
		}
	}
	return nil
}
