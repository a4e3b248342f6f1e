package required

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labgob"
)

type (
	Entry struct{ Index, Term int }
	API   struct {
		Term    int
		Entries []Entry
		Later   *Entry
	}
	Header struct{ Term int }

	Extended struct {
		Hint    string
		Entries []struct{ Term int }
		Term    int
	}
	Embeds struct {
		Header
		Entries []Entry
	}
	Misspelt struct {
		Trem    int
		Entries []Entry
	}
	OwnEntry struct {
		Header
		Index int
	}
	EmbedsInEntries struct {
		Term    int
		Entries []OwnEntry
	}
)

func TestMissingFields(t *testing.T) {
	api := reflect.TypeFor[API]()
	for _, c := range []struct {
		value any
		want  []string
	}{
		{API{}, nil},
		{Extended{}, nil},
		{Embeds{}, []string{`"Embeds" lacks Term from required.API`, "such as Header", "itself: Term int"}},
		{Misspelt{}, []string{`"Misspelt" lacks Term from required.API, so the tests read zero instead. Write`}},
		{EmbedsInEntries{}, []string{`"OwnEntry" lacks Term from required.Entry`, "such as Header"}},
	} {
		var ours, standard bytes.Buffer
		require.NoError(t, labgob.NewEncoder(&ours).Encode(c.value))
		require.NoError(t, gob.NewEncoder(&standard).Encode(c.value))
		for _, advice := range []string{
			InMessage(reflect.TypeOf(c.value), api), InState(ours.Bytes(), api, nil), InState(standard.Bytes(), api, nil),
		} {
			require.Equal(t, c.want == nil, advice == "", "%T: %s", c.value, advice)
			for _, words := range c.want {
				require.Contains(t, advice, words)
			}
		}
		require.Empty(t, InState(ours.Bytes()[:ours.Len()/2], api, nil), "a state that is cut off")
	}
}

func TestOtherStatesGetNoAdvice(t *testing.T) {
	api := reflect.TypeFor[API]()
	for _, value := range []any{7, []Entry{{}}, Misspelt{}} {
		var state bytes.Buffer
		require.NoError(t, labgob.NewEncoder(&state).Encode(value))
		require.Empty(t, InState(state.Bytes(), api, []string{"Term"}), "%T", value)
	}
	require.Empty(t, InState([]byte(`{"Trem": 1}`), api, nil))
}
