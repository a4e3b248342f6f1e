package trace

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

// A failing checker returns its error for each event, and counts them.
type failing struct {
	err  error
	seen int
}

func (f *failing) Observe(*Event) error {
	f.seen++
	return f.err
}

func TestUnchecked(t *testing.T) {
	rule, later := &failing{err: &RuleError{Rule: "OneVote"}}, new(failing)
	log := NewLog(Header{}, Options{Unchecked: true})
	log.Watch(rule, later)
	for range 2 {
		_, err := log.Add(Event{})
		require.NoError(t, err)
	}
	require.Equal(t, []int{2, 2}, []int{rule.seen, later.seen}, "all checkers observe all events")
	limit := &failing{err: errors.New("too many events")}
	log.Watch(limit)
	_, err := log.Add(Event{})
	require.ErrorIs(t, err, limit.err, "limits still apply")
}

// A violation that does not count neither ends the run nor stops the other checkers, one of which
// knows which nodes are up.
func TestExcused(t *testing.T) {
	rule, later := &failing{err: &RuleError{Rule: "InTime"}}, new(failing)
	log := NewLog(Header{}, Options{Excuse: func(b *RuleError) bool { return b.Rule == "InTime" }})
	log.Watch(rule, later)
	for range 2 {
		_, err := log.Add(Event{})
		require.NoError(t, err)
	}
	require.Equal(t, []int{2, 2}, []int{rule.seen, later.seen})
	other := &failing{err: &RuleError{Rule: "OneVote"}}
	log.Watch(other)
	_, err := log.Add(Event{})
	require.ErrorIs(t, err, other.err)
}
