package goroutines

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stack"
)

// The dump shows a node that holds its lock during a Call. The paths are of several systems.
func TestParse(t *testing.T) {
	text, err := os.ReadFile("testdata/lock_over_call.txt")
	require.NoError(t, err)
	all := Parse(string(text))
	require.Len(t, all, 4)
	require.True(t, all[0].Runs())
	require.Equal(t, "", all[0].BubbleID)

	waiter := all[1]
	require.Equal(t, "sync.Mutex.Lock", waiter.State)
	require.Equal(t, "7", waiter.BubbleID)
	require.Equal(t, 2, waiter.Node)
	require.False(t, waiter.Durable())
	require.Equal(t, "append.go:88, in (*Raft).AppendEntries", waiter.Place())
	require.Equal(t, "0xc000116000", waiter.StudentFrame().Arg)
	require.Equal(t, "", waiter.Frames[0].Arg, "the value may be stale")
	require.Equal(t, "distlabs/labrpc.(*Network).startHandler", waiter.Creator.Func)

	require.True(t, all[2].Durable())
	require.Equal(t, "a Call", all[2].WaitsIn())
	require.True(t, all[3].OfHarness(), "a package below that of the lab belongs to the course")
	require.Equal(t, "rafttest/cluster.go:12", all[3].Place())
}

// A function of the standard library that was inlined into a student's function still
// belongs to the standard library.
func TestInlinedLibraryIsNotTheStudents(t *testing.T) {
	all := Parse(`goroutine 7 [running, synctest bubble 7]:
distlabs/lab4-raft.quorums.servers.Values[...].func1(...)
	/usr/local/go/src/slices/iter.go:38
distlabs/lab4-raft.quorums.servers({0xc000, 0x1})
	/course/lab4-raft/members.go:144 +0x1
`)
	require.Equal(t, "members.go:144, in quorums.servers", all[0].Place())
}

// A program in a new folder belongs to the student. The folders of the course do not.
func TestWhoseCodeItIs(t *testing.T) {
	for _, c := range []struct {
		function, file string
		students       bool
	}{
		{"distlabs/lab4-raft.(*Raft).Start", "/course/lab4-raft/raft.go", true},
		{"distlabs/mine.(*Raft).Start", "/course/mine/raft.go", true},
		{"distlabs/mine/raft.(*Raft).Start", "/course/mine/raft/raft.go", true},
		{"distlabs/mine.servers.Values[...].func1", "/usr/local/go/src/slices/iter.go", false},
		{"distlabs/mine_test.TestStart", "/course/mine/raft_test.go", false},
		{"distlabs/lab4-raft/rafttest.Run", "/course/lab4-raft/rafttest/run.go", false},
		{"distlabs/labrpc.(*ClientEnd).Call", "/course/labrpc/call.go", false},
		{"distlabs/labgob.Register", "/course/labgob/gob.go", false},
		{"time.Sleep", "/usr/local/go/src/runtime/time.go", false},
	} {
		require.Equal(t, c.students, OfLab(&stack.Frame{Func: c.function, File: c.file}), c.function)
	}
}

// A Call of a killed node sleeps.
func TestASleepInACallIsACall(t *testing.T) {
	sleep := "goroutine 7 [sleep (durable), synctest bubble 7]:\n" +
		"time.Sleep(0x1)\n\t/usr/local/go/src/runtime/time.go:300 +0x1\n"
	tick := "distlabs/lab2-election.(*Member).tick(0xc000116000)\n\t/course/lab2-election/member.go:139 +0x1\n"
	call := "distlabs/labrpc.(*ClientEnd).Call(0xc000, {0x1, 0x2})\n\t/course/labrpc/call.go:12 +0x1\n"
	require.Equal(t, "a Call", Parse(sleep + call + tick)[0].WaitsIn())
	require.Equal(t, "a sleep", Parse(sleep + tick + call)[0].WaitsIn())
}

// A handler that waits in a function of the course is no leak: the student's code cannot end this wait.
func TestWaitInTheCourseIsNoLeak(t *testing.T) {
	all := Parse(`goroutine 7 [sleep (durable), synctest bubble 7]:
time.Sleep(0x1)
	/go/time.go:1
distlabs/labrpc.(*Clock).Sleep(0x1)
	/course/labrpc/clock.go:20
distlabs/lab3-chord/chordapi.(*Uplink).Carry(0x1)
	/course/lab3-chord/chordapi/uplink.go:31
distlabs/lab3-chord.(*Torrent).Chunk(0x1)
	/course/lab3-chord/torrent.go:90

goroutine 8 [sleep (durable), synctest bubble 7]:
time.Sleep(0x1)
	/go/time.go:1
distlabs/lab3-chord.(*Torrent).run(0x1)
	/course/lab3-chord/torrent.go:100`)
	require.True(t, all[0].WaitsInCourse())
	require.False(t, all[1].WaitsInCourse())
}

func BenchmarkOwnStack(b *testing.B) {
	for b.Loop() {
		OwnBubble()
	}
}
