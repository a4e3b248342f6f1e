package main

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/cmd/support/testcache"
)

const root = "../../.." // of the course

// shared is a folder that all tests use. It has the programs that were built.
var (
	shared  string
	copying sync.Mutex // held while such a program is copied

	declareSources sync.Once // of these programs, for the test cache
)

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "lab-cluster")
	if err == nil {
		shared = dir
		err = writeOverlay(overlay())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	status := m.Run()
	os.RemoveAll(dir)
	os.Exit(status)
}

// overlay is the file with which the reference solutions replace the stubs.
func overlay() string { return filepath.Join(shared, "overlay.json") }

func writeOverlay(path string) error {
	files, err := filepath.Glob(root + "/solutions/lab*/*.go")
	if err != nil {
		return err
	}
	replace := make(map[string]string)
	for _, file := range files {
		if file, err = filepath.Abs(file); err != nil {
			return err
		}
		lab := filepath.Dir(file)
		replace[filepath.Join(filepath.Dir(filepath.Dir(lab)), filepath.Base(lab), filepath.Base(file))] = file
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	return os.WriteFile(path, text, 0o600)
}

// aboutOf returns the description of a lab.
func aboutOf(t *testing.T, lab string) about {
	labs, err := readLabs(root)
	require.NoError(t, err)
	require.Contains(t, labs, lab)
	return labs[lab]
}

// A running is a cluster that runs in this process.
type running struct {
	*control.Client
	t   *testing.T
	dir string // of its data
	out *output
	end func() // like the end of the program that has started lab-cluster
}

// in returns the cluster for a subtest.
func (r *running) in(t *testing.T) *running {
	inner := *r
	inner.t = t
	return &inner
}

// startCluster runs lab 5 until the test ends.
func startCluster(t *testing.T, out string, flags ...string) *running {
	t.Helper()
	return startLab(t, "lab5-kvraft", out, flags...)
}

// startLab runs a lab until the test ends.
func startLab(t *testing.T, lab, out string, flags ...string) *running {
	t.Helper()
	needsGo(t)
	declareSources.Do(func() {
		testcache.Packages(t, "distlabs/.../live")
		testcache.Folders(t, root+"/solutions")
	})
	dir, built := filepath.Join(out, lab), filepath.Join(shared, lab)
	require.NoError(t, os.MkdirAll(dir, 0o777))
	require.NoError(t, os.MkdirAll(built, 0o777))
	copying.Lock()
	err := copyLast(built, filepath.Join(dir, programPrefix)) // so that each program is linked only once
	copying.Unlock()
	require.NoError(t, err)
	in, closed := io.Pipe()
	var printed output
	ended := make(chan error, 1)
	go func() {
		args := append([]string{"-root", root, "-out", out, "-overlay", overlay()}, flags...)
		ended <- run(t.Context(), append(args, lab), in, &printed)
	}()
	r := &running{t: t, dir: dir, out: &printed}
	r.end = sync.OnceFunc(func() {
		closed.Close()
		require.NoError(t, <-ended)
		require.Contains(t, printed.String(), "All nodes have stopped.")
	})
	for {
		c, err := control.Open(r.dir)
		if err == nil {
			r.Client = c
			t.Cleanup(r.end)
			copying.Lock()
			defer copying.Unlock()
			require.NoError(t, copyLast(dir, filepath.Join(built, programPrefix)))
			return r
		}
		select {
		case err := <-ended:
			t.Fatalf("%v\n%s", err, printed.String())
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// needsGo skips a test that compiles programs if there is no go command, as in Wine.
func needsGo(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}
}

// An output collects what is printed.
type output struct {
	mu   sync.Mutex   // protects text
	text bytes.Buffer // not embedded: io.Copy would use its ReadFrom, without the lock
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(b)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.String()
}

// leader waits until there is a leader, and returns it.
func (r *running) leader() (leader int) {
	require.Eventually(r.t, func() bool {
		s, err := r.Status()
		require.NoError(r.t, err)
		leader = s.Leader()
		return leader >= 0
	}, time.Minute, 10*time.Millisecond)
	return leader
}

// These messages have the fields of those in lab 5 that a client needs. Fields are matched by name.
type (
	command struct {
		Client, Serial int64
		Op, Key, Value string
	}
	doArgs struct{ Command command }
	result struct {
		Value   string
		Version int64
	}
	doReply struct {
		Status string
		Result result
	}
)

// do executes a command of a new client.
func (r *running) do(op, key, value string) result {
	r.t.Helper()
	c, err := cluster.Join(r.dir)
	require.NoError(r.t, err)
	args := &doArgs{command{Client: c.Env.Rand().Int64(), Serial: 1, Op: op, Key: key, Value: value}}
	for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(10 * time.Millisecond) {
		for _, server := range c.Servers {
			reply := new(doReply)
			if c.Env.Peer(server).Call("KV.Do", args, reply) && reply.Status == "done" {
				return reply.Result
			}
		}
	}
	r.t.Fatal("no server executes the command")
	return result{}
}

// The value remains when the leader is killed, when all nodes are, and when the cluster ends and starts again.
// Then -fresh deletes it. Meanwhile the tests of faults and of the page use the same cluster.
func TestService(t *testing.T) {
	skipInMakeTest(t)
	t.Parallel()
	out := t.TempDir()
	r := startCluster(t, out)
	require.Equal(t, result{Version: 1}, r.do("Put", "x", "a"))
	leader := r.leader()
	require.NoError(t, r.Kill(leader))
	require.Equal(t, result{"a", 1}, r.do("Get", "x", ""))
	require.NoError(t, r.Start(leader))
	for i := range 3 {
		require.NoError(t, r.Kill(i))
	}
	for i := range 3 {
		require.NoError(t, r.Start(i))
	}
	require.Equal(t, result{Version: 2}, r.do("Append", "x", "b"))
	s, err := r.Status()
	require.NoError(t, err)
	require.Equal(t, 3, s.Nodes[leader].Life)

	t.Run("faults", func(t *testing.T) { testFaults(t, r.in(t)) })
	t.Run("page", func(t *testing.T) { testPage(t, r.in(t)) })
	r.end()

	r = startCluster(t, out)
	require.Equal(t, result{"ab", 2}, r.do("Get", "x", ""))
	r.end()
	r = startCluster(t, out, "-fresh", "-nodes", "1")
	require.Equal(t, result{}, r.do("Get", "x", ""))
}

// A cluster starts from the disks that version 0.3 wrote, which hold a snapshot and later entries.
// grader/testdata/frozen/README.md lists all frozen samples.
func TestFrozenDisks(t *testing.T) {
	skipInMakeTest(t)
	t.Parallel()
	sample, err := zip.OpenReader("testdata/frozen.zip")
	require.NoError(t, err)
	defer sample.Close()
	out := t.TempDir()
	require.NoError(t, os.CopyFS(out, sample))
	r := startCluster(t, out)
	require.Equal(t, result{"ab", 2}, r.do("Get", "x", ""))
	require.Equal(t, result{strings.Repeat("0", 30_000), 3}, r.do("Get", "big", ""))
}

// A node that is paused or separated from the others cannot be the leader for long, and runs on afterwards.
func testFaults(t *testing.T, r *running) {
	next := func(old int) {
		t.Helper()
		require.Eventually(t, func() bool { return r.leader() != old }, time.Minute, 10*time.Millisecond)
		r.do("Append", "y", "a")
	}
	old := r.leader()
	require.NoError(t, r.Partition([]int{old})) // the others are one more group
	next(old)
	require.NoError(t, r.Partition())
	if canPause {
		old = r.leader()
		require.NoError(t, r.Pause(old))
		next(old)
		require.NoError(t, r.Resume(old))
	}
	require.ErrorContains(t, r.Kill(3), "there is no node 3")
	require.ErrorContains(t, r.Start(0), "already running")
}

// A lab without data on the disk can run with another number of nodes the next time.
func TestOtherNumberOfNodes(t *testing.T) {
	s := &starter{source: source{lab: "lab3-chord", about: aboutOf(t, "lab3-chord")}, dir: t.TempDir()}
	require.NoError(t, saved{Nodes: 5}.write(s.dir))
	require.NoError(t, s.place(settings{nodes: 16}))
	require.Len(t, s.nodes, 16)
}

func TestPlaces(t *testing.T) {
	dir := t.TempDir()
	list := filepath.Join(dir, "addresses")
	const addresses = "# three computers\n192.0.2.1:4000\n\n192.0.2.2:4000 # the second\n127.0.0.1:4000\n"
	require.NoError(t, os.WriteFile(list, []byte(addresses), 0o600))
	require.NoError(t, saved{Nodes: 5}.write(dir))
	for _, c := range []struct {
		flags settings
		saved bool // there are data of a cluster with 5 nodes
		nodes int
		here  []int
		err   string
	}{
		{nodes: 3, here: []int{0, 1, 2}},
		{saved: true, nodes: 5, here: []int{0, 1, 2, 3, 4}},
		{flags: settings{nodes: 2}, nodes: 2, here: []int{0, 1}},
		{flags: settings{addresses: list, here: "0,2"}, nodes: 3, here: []int{0, 2}},
		{flags: settings{nodes: 3}, saved: true, err: "the data in .* is from a cluster with -nodes 5"},
		{flags: settings{nodes: -1}, err: "-nodes must be between 1"},
		{flags: settings{here: "0"}, err: "-here requires -addresses"},
		{flags: settings{addresses: list, here: "3"}, err: "-here requires -addresses"},
		{flags: settings{addresses: list, here: "x"}, err: `"x" is not a node number`},
		{flags: settings{addresses: list, nodes: 2}, err: "-nodes is 2, but .* has 3 addresses"},
		{flags: settings{addresses: filepath.Join(dir, savedName)}, err: "is not a valid address"},
	} {
		var printed string
		s := &starter{
			source: source{lab: "lab4-raft", about: aboutOf(t, "lab4-raft")},
			dir:    t.TempDir(),
			say:    func(format string, args ...any) { printed += fmt.Sprintf(format, args...) },
		}
		if c.saved {
			s.dir = dir
		}
		err := s.place(c.flags)
		if c.err != "" {
			require.Error(t, err)
			require.Regexp(t, c.err, err.Error())
			continue
		}
		require.NoError(t, err)
		var here []int
		for i, n := range s.nodes {
			if n.here {
				here = append(here, i)
			}
		}
		require.Len(t, s.nodes, c.nodes)
		require.Equal(t, c.here, here)
		require.Equal(t, c.flags.addresses != "", strings.Contains(printed, "There is no authentication"))
	}
}

// skipInMakeTest skips a test that takes seconds. It still runs with the short tests under the race detector.
func skipInMakeTest(t *testing.T) {
	t.Helper()
	if testing.Short() && !labrpc.RaceEnabled {
		t.Skip("takes seconds; make test-all runs it")
	}
}
