package main

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
)

// agree waits until all nodes that are up and not paused have this coordinator, and the terminal has named it last.
func (r *running) agree(coordinator int) {
	r.t.Helper()
	require.Eventually(r.t, func() bool {
		s, err := r.Status()
		require.NoError(r.t, err)
		for _, n := range s.Nodes {
			if n.Up && !n.Paused && text(n.Columns, "its coordinator") != fmt.Sprint(coordinator) {
				return false
			}
		}
		lines := regexp.MustCompile(`Node \d is the coordinator\.`).FindAllString(r.out.String(), -1)
		return len(lines) > 0 && lines[len(lines)-1] == fmt.Sprintf("Node %d is the coordinator.", coordinator)
	}, time.Minute, 20*time.Millisecond)
}

// In each part, the nodes elect a new coordinator when it is killed or paused, and the old one when it is back.
func TestElections(t *testing.T) {
	skipInMakeTest(t)
	t.Parallel()
	for _, part := range []string{"2B", "2C", "2D"} {
		t.Run(part, func(t *testing.T) {
			t.Parallel()
			r := startLab(t, "lab2-election", t.TempDir(), "-part", part)
			r.agree(2)
			require.NoError(t, r.Kill(2))
			r.agree(1)
			require.NoError(t, r.Start(2))
			r.agree(2)
			if canPause {
				require.NoError(t, r.Pause(2))
				r.agree(1)
				require.NoError(t, r.Resume(2))
				r.agree(2)
			}
		})
	}
}

// The terminal names the coordinator that remains, also if its reports have not changed since another one was named.
func TestCoordinatorIsNamedAgain(t *testing.T) {
	var printed []string
	s := &starter{
		source: source{about: about{Goal: "coordinator"}},
		say:    func(format string, args ...any) { printed = append(printed, fmt.Sprintf(format, args...)) },
	}
	for i := range 3 {
		s.nodes = append(s.nodes, &node{number: i, serves: true, process: new(process)})
	}
	report := func(number, term int, leads bool) {
		n := s.nodes[number]
		s.reported(n, cluster.Output{State: control.State{Term: term, Leader: leads}}, nil)
	}
	says := func(lines ...string) {
		t.Helper()
		require.Equal(t, lines, printed)
		printed = nil
	}
	report(2, 0, true)
	says("Node 2 is the coordinator.")
	report(1, 0, true) // after a partition
	says("Node 1 is the coordinator.")
	report(2, 0, true)
	says()              // it has been the coordinator of its side all the time
	report(1, 0, false) // it is healed
	says("Node 2 is the coordinator.")
	report(1, 0, true)
	says("Node 1 is the coordinator.")
	s.down(s.nodes[1])
	says("Node 2 is the coordinator.")

	report(2, 1, true)
	report(0, 2, true)
	says("Node 2 is the coordinator of term 1.", "Node 0 is the coordinator of term 2.")
	report(0, 2, false)
	says() // node 2 is an old leader
}
