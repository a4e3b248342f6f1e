package fields

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRecordsAreOneValueEach(t *testing.T) {
	type ticket struct {
		ID     struct{ Client, Serial int }
		Keys   []string
		IsDone bool
	}
	type shard struct {
		Values map[string]string
		Queue  []ticket
	}
	type state struct{ Shards map[int]*shard }
	first := ticket{Keys: []string{"a", "b", "c", "d", "e", "f"}}
	first.ID.Serial = 3
	server := &struct{ state *state }{&state{map[int]*shard{1: {map[string]string{"a": "x"}, []ticket{first}}}}}

	s := read(server, &Options{Lab: "fields", Records: true}, nil, 0)
	require.Equal(t, `"x"`, s.values[`state.Shards[1].Values["a"]`].text)
	want := value{text: `{ID:{0 3} Keys:["a" "b" "c" "d" … 2 more]}`, inSlice: true}
	require.Equal(t, want, s.values["state.Shards[1].Queue[0]"])
}
