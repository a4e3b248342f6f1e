package simtest_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// Programs of earlier releases name these fields in Go and in JSON.
func TestFieldsOfRequests(t *testing.T) {
	q := simtest.Request{
		Seed: 1, Runs: 2, Steps: []explore.Step{}, Script: true, Limit: 3, Processor: 4, UntilNew: true,
		Unchecked: true, Stacks: true, Shrink: 5, Journal: "j", Trials: "t", Diagram: "d",
	}
	text, err := json.Marshal(q)
	require.NoError(t, err)
	require.JSONEq(t, `{"seed": "1", "runs": 2, "script": true, "limit_ns": 3, "processor_ns": 4,
		"until_new": true, "unchecked": true, "stacks": true,
		"shrink": 5, "journal": "j", "trials": "t", "diagram": "d"}`, string(text))
}

func TestJobs(t *testing.T) {
	for want, all := range map[simtest.Job][]simtest.Request{
		simtest.Repeat:  {{}, {Script: true}, {Steps: make([]explore.Step, 3), UntilNew: true}},
		simtest.Random:  {{Runs: 1}, {Runs: 50, Shrink: 1000}},
		simtest.Shorten: {{Shrink: 1000}, {Script: true, Shrink: 1000}},
	} {
		for _, q := range all {
			require.Equal(t, want, q.Job())
		}
	}
}
