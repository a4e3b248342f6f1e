package explore_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// Steps that were written by hand wait until they are possible. A later run of the steps that were
// taken does the same.
func TestStepsByHand(t *testing.T) {
	const add = `{"kind": "act", "method": "add", "to": 1}, `
	for name, tc := range map[string]struct {
		steps  string
		misfit string
		calls  int
	}{
		"one message": {add + `{"kind": "deliver", "method": "Counter.Add", "from": 1, "to": 0}`, "", 1},
		"twice": {
			steps: add + `{"kind": "duplicate", "method": "Counter.Add", "from": 1, "to": 0}, ` +
				`{"kind": "deliver", "method": "Counter.Add", "from": 1, "to": 0}`,
			misfit: "",
			calls:  2,
		},
		"until a state": {
			steps:  add + `{"kind": "wait", "until": {"0": "calls 1"}, "senders": [1], "receivers": [0]}`,
			misfit: "",
			calls:  1,
		},
		"for some time": {add + `{"kind": "wait", "for_ms": 40000, "senders": [1], "receivers": [0]}`, "", 1},
		"never sent": {
			steps:  add + `{"kind": "deliver", "method": "Counter.Take", "from": 1, "to": 0}`,
			misfit: "Step 2 .* Counter.Take .* possible steps were: .*Counter.Add.* tests first",
			calls:  0,
		},
		"differs after a message": {
			steps: add + `{"kind": "deliver", "method": "Counter.Add", "from": 1, "to": 0}, ` +
				`{"kind": "wait", "until": {"0": "calls 2"}}`,
			misfit: `Step 3 .* node 0 has calls 1\.$`,
			calls:  1,
		},
		"not reached": {
			steps:  add + `{"kind": "wait", "until": {"0": "calls 1"}}`,
			misfit: "Step 2 .* calls 1.* node 0 has calls 0",
			calls:  0,
		},
		"unknown action": {`{"kind": "act", "method": "subtract", "to": 1}`, "Step 1 .* subtract .* add node 1", 0},
		"unknown node":   {`{"kind": "wait", "until": {"7": "calls 1"}}`, "Step 1 .* tests first", 0},
	} {
		t.Run(name, func(t *testing.T) {
			var steps []explore.Step
			require.NoError(t, json.Unmarshal([]byte("["+tc.steps+"]"), &steps))
			script, calls, taken := follow(t, steps)
			require.Equal(t, tc.calls, calls)
			if tc.misfit != "" {
				require.Regexp(t, tc.misfit, script.Misfit)
				return
			}
			require.Empty(t, script.Misfit)
			_, again, same := follow(t, taken)
			require.Equal(t, calls, again)
			require.Equal(t, taken, same)
		})
	}
}

// follow runs two nodes, of which node 1 can add something to the counter of node 0.
func follow(t *testing.T, steps []explore.Step) (script *explore.Script, calls int, taken []explore.Step) {
	synctest.Test(t, func(t *testing.T) {
		script = &explore.Script{Steps: steps}
		s := explore.New(script, 1)
		net := labrpc.New(labrpc.Config{Nodes: []string{"a", "b"}, Scheduler: s, Settle: synctest.Wait})
		defer net.Cleanup()
		counter := new(Counter)
		net.Start(0, func(env *labrpc.Env) { env.Serve(counter) })
		net.Start(1, func(env *labrpc.Env) {})
		s.States = func() [][]explore.State {
			return [][]explore.State{{{Key: "calls", Value: fmt.Sprint(counter.calls)}}}
		}
		add := func(string) { go net.Ends(1)[0].Call("Counter.Add", new(Nothing), new(Nothing)) }
		s.Offer(explore.Option{Name: "add", Node: 1, Do: add})
		s.Play(net)
		calls, taken = counter.calls, s.Steps()
	})
	return script, calls, taken
}

func TestWrongSteps(t *testing.T) {
	var s explore.Step
	require.ErrorContains(t, json.Unmarshal([]byte(`{"kind": "delivr"}`), &s), "delivr")
	require.ErrorContains(t, json.Unmarshal([]byte(`{"kind": "wait", "untill": {}}`), &s), "untill")
}
