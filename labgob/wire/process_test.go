package wire_test

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labgob"
	"distlabs/labgob/wire"
)

// An order has at least one field of each kind.
type order struct {
	ID      int64
	Paid    bool
	Price   float32
	Weights [2]uint8
	Notes   map[string][]byte
	Next    *order
	Placed  time.Time
	Extra   any
	Lines   []line
}

type line struct {
	Goods  string
	Amount int
}

func init() {
	labgob.Register(line{})
	labgob.Register(&order{})
}

func sampleOrder() order {
	return order{
		ID:      -7,
		Paid:    true,
		Price:   2.5,
		Weights: [2]uint8{1, 2},
		Notes:   map[string][]byte{"a": {1}, "b": nil},
		Next:    &order{ID: 8, Extra: line{"tea", 3}},
		Placed:  time.Unix(1000, 5).UTC(),
		Extra:   &order{Extra: []string{"x"}},
		Lines:   []line{{"milk", 1}, {}},
	}
}

// pass sends messages through one connection, and changes their bytes on the way.
func pass(t *testing.T, change func([]byte) []byte, values ...any) (messages []wire.Message) {
	t.Helper()
	var w wire.Writer
	var r wire.Reader
	for _, v := range values {
		sent, err := wire.Marshal(v)
		require.NoError(t, err)
		m, err := r.Read(change(w.Append(nil, sent)))
		require.NoError(t, err)
		require.Equal(t, sent.Size(), m.Size())
		messages = append(messages, m)
	}
	return messages
}

func same(b []byte) []byte { return b }

func TestMessagesOfAnotherProcess(t *testing.T) {
	for _, m := range pass(t, same, sampleOrder(), sampleOrder()) {
		var got order
		require.NoError(t, m.Unmarshal(&got))
		require.Equal(t, sampleOrder(), got)
		require.Contains(t, m.Text(1000), `Extra:line{Goods:"tea" Amount:3}`)
	}
	var n int
	require.NoError(t, pass(t, same, 5)[0].Unmarshal(&n))
	require.Equal(t, 5, n)
}

// A process that was compiled from an older version has fields that the receiver lacks, and the
// other way round. This holds for values in interfaces, too.
func TestFieldsOfAnotherVersion(t *testing.T) {
	older := func(b []byte) []byte { return bytes.ReplaceAll(b, []byte(`"Amount"`), []byte(`"Number"`)) }
	var got order
	require.NoError(t, pass(t, older, sampleOrder())[0].Unmarshal(&got))
	require.Equal(t, "milk", got.Lines[0].Goods)
	require.Zero(t, got.Lines[0].Amount)
	require.Equal(t, line{Goods: "tea"}, got.Next.Extra)

	var wrong struct{ ID string }
	received := pass(t, same, sampleOrder())[0]
	require.ErrorContains(t, received.Unmarshal(&wrong), "field ID of wire_test.order was sent as a int64")
}

// Types are described once, and registered types again when there are more.
func TestTypesAreDescribedOnce(t *testing.T) {
	m, err := wire.Marshal(line{"tea", 3})
	require.NoError(t, err)
	var w wire.Writer
	var r wire.Reader
	first, second := w.Append(nil, m), w.Append(nil, m)
	require.Less(t, len(second), len(first)/50)
	type another struct{ X int }
	labgob.Register(another{})
	third := w.Append(nil, m)
	require.Greater(t, len(third), len(first))
	for _, b := range [][]byte{first, second, third} {
		m, err := r.Read(b)
		require.NoError(t, err)
		var got line
		require.NoError(t, m.Unmarshal(&got))
		require.Equal(t, line{"tea", 3}, got)
	}
}

func TestEmptyMessageOfAnotherProcess(t *testing.T) {
	var w wire.Writer
	m, err := new(wire.Reader).Read(w.Append(nil, wire.Message{}))
	require.NoError(t, err)
	require.Equal(t, wire.Message{}, m)
}

// Damaged bytes give an error or a wrong value, but neither a panic nor an endless loop.
func TestDamagedMessageOfAnotherProcess(t *testing.T) {
	m, err := wire.Marshal(sampleOrder())
	require.NoError(t, err)
	whole := new(wire.Writer).Append(nil, m)
	random := rand.New(rand.NewPCG(1, 2))
	for i := range 600 {
		b := bytes.Clone(whole)
		switch i % 3 {
		case 0:
			b = b[:random.IntN(len(b))]
		case 1: // the value is at the end
			b[len(b)-1-random.IntN(150)] = byte(random.Uint32())
		default:
			b[random.IntN(len(b))] = byte(random.Uint32())
		}
		if m, err := new(wire.Reader).Read(b); err == nil {
			var got order
			_ = m.Unmarshal(&got)
		}
	}
}
