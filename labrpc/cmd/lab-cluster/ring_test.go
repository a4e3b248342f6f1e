package main

import (
	"fmt"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cluster/control"
)

// kv executes a command of "lab kv" and returns what it prints. Without arguments, it executes the lines of a script.
func (r *running) kv(script string, args ...string) string {
	r.t.Helper()
	s, err := r.Status()
	require.NoError(r.t, err)
	cmd := exec.Command(s.Program, append([]string{"kv", r.dir}, args...)...)
	cmd.Stdin = strings.NewReader(script)
	out, err := cmd.CombinedOutput()
	require.NoError(r.t, err, string(out))
	return string(out)
}

// successors returns those of a node of a ring, the nearest first.
func successors(t *testing.T, n control.Node) (nodes []int) {
	for word := range strings.FieldsSeq(text(n.Columns, "successors")) {
		number, err := strconv.Atoi(word)
		require.NoError(t, err)
		nodes = append(nodes, number)
	}
	return nodes
}

// ring waits until the nodes that are up form one ring, and returns how many these are.
func (r *running) ring() (size int) {
	r.t.Helper()
	require.Eventually(r.t, func() bool {
		s, err := r.Status()
		require.NoError(r.t, err)
		size = 0
		first, next := -1, make(map[int]int)
		for i, n := range s.Nodes {
			if !n.Up {
				continue
			}
			size++
			if !n.Ready {
				return false
			}
			first, next[i] = i, successors(r.t, n)[0]
		}
		at, steps := next[first], 1
		for ; at != first && steps <= size; steps++ {
			at = next[at]
		}
		return steps == size
	}, time.Minute, 50*time.Millisecond)
	return size
}

// holders waits until each file is at one node, and returns the nodes by file.
func (r *running) holders(files int) (found map[string]int) {
	r.t.Helper()
	require.Eventually(r.t, func() bool {
		s, err := r.Status()
		require.NoError(r.t, err)
		found = make(map[string]int)
		sum := 0
		for i, n := range s.Nodes {
			for _, key := range n.Files {
				found[key] = i
				sum++
			}
		}
		return sum == files && len(found) == files
	}, time.Minute, 50*time.Millisecond)
	return found
}

// full waits until all nodes have enough successors, so that four may crash at the same time.
func (r *running) full() {
	r.t.Helper()
	require.Eventually(r.t, func() bool {
		s, err := r.Status()
		require.NoError(r.t, err)
		return !slices.ContainsFunc(s.Nodes, func(n control.Node) bool { return n.Up && len(successors(r.t, n)) < 5 })
	}, time.Minute, 50*time.Millisecond)
}

// Sixteen nodes store files. Those of a node that leaves remain, and those of four nodes that are killed are lost.
func TestRing(t *testing.T) {
	skipInMakeTest(t)
	t.Parallel()
	r := startLab(t, "lab3-chord", t.TempDir(), "-nodes", "16")
	require.Equal(t, 16, r.ring())
	t.Run("page", func(t *testing.T) { testPageOfRing(t, r.in(t)) })
	size := r.ring()
	const files = 40
	var script strings.Builder
	for i := range files {
		fmt.Fprintf(&script, "put file%d contents %d\n", i, i)
	}
	r.kv(script.String())
	before := r.holders(files)
	node, err := r.Add()
	require.NoError(t, err)
	require.Equal(t, size, node)
	require.NoError(t, r.Leave(before["file0"]))
	require.Equal(t, size, r.ring())
	require.NoError(t, r.Restart(node))

	r.full()
	holders := r.holders(files)
	killed := make(map[int]bool)
	for i := range size + 1 {
		if i != before["file0"] && len(killed) < 4 {
			require.NoError(t, r.Kill(i))
			killed[i] = true
		}
	}
	require.Equal(t, size-4, r.ring())
	script.Reset()
	remaining := 0
	for name, node := range holders {
		if !killed[node] {
			fmt.Fprintln(&script, "get", name)
			remaining++
		}
	}
	require.Equal(t, remaining, strings.Count(r.kv(script.String()), "contents"))
	require.NoError(t, r.Start(0))
	require.Equal(t, size-3, r.ring())
}

func TestFixedNumberOfNodes(t *testing.T) {
	s := &starter{lab: "lab5-kvraft", about: aboutOf(t, "lab5-kvraft"), nodes: []*node{{here: true}}}
	_, err := s.Add()
	require.ErrorContains(t, err, "fixed number")
	require.ErrorContains(t, s.Leave(0), "cannot leave")
	require.ErrorContains(t, s.Leave(1), "there is no node 1")
}
