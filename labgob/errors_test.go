package labgob_test

import (
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labgob"
)

func TestOnlyErrorsInTheCodeAreReported(t *testing.T) {
	complaints := listen(t)
	var heard []error
	stop := labgob.ListenForErrors(func(err error) { heard = append(heard, err) })
	dec := labgob.NewDecoder(encode(t, 1, 2))
	mistakes := []error{
		dec.Decode(0),
		dec.Decode((*int)(nil)),
		labgob.NewEncoder(io.Discard).Encode(&struct{ sync.Mutex }{}),
		labgob.NewEncoder(io.Discard).Encode([]*int{nil}),
	}
	require.NoError(t, dec.Decode(new(int)))
	require.Error(t, dec.Decode(new(string)))
	require.Equal(t, io.EOF, dec.Decode(new(int)))
	_, closed := io.Pipe()
	closed.Close()
	require.ErrorIs(t, labgob.NewEncoder(closed).Encode(1), io.ErrClosedPipe)
	stop()
	require.Error(t, dec.Decode(0))
	require.Equal(t, mistakes, heard)
	require.Empty(t, complaints())
}

func TestNoAdviceToCapitaliseAMutex(t *testing.T) {
	for _, value := range []any{
		&struct{ sync.Mutex }{},
		&struct{ Mu *sync.RWMutex }{},
		&struct{ N atomic.Int64 }{},
		&struct{ mu *sync.Mutex }{mu: new(sync.Mutex)},
	} {
		err := labgob.NewEncoder(io.Discard).Encode(value)
		require.Error(t, err)
		require.NotContains(t, err.Error(), "capitalise")
	}
	complaints := listen(t)
	encode(t, struct {
		Term int
		vote int
		mu   *sync.Mutex
	}{Term: 1, vote: 2, mu: new(sync.Mutex)})
	require.Len(t, complaints(), 2)
	for _, c := range complaints() {
		require.Equal(t, c.Field == "vote", strings.Contains(c.Text, "Capitalise"), c.Text)
	}
}
