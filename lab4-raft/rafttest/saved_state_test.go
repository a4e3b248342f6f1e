package rafttest

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
)

func TestStateInAnotherEncodingIsToldToUseLabgob(t *testing.T) {
	asJSON, err := json.Marshal(raftapi.Saved{Log: Log(1, 1, 2)})
	require.NoError(t, err)
	for _, state := range []string{string(asJSON), `{"CurrentTerm":1}`, "1\n2\n[]\n", "term=1"} {
		_, err := new(stateDecoder).decode([]byte(state))
		require.ErrorContains(t, err, "labgob", state)
	}
}
