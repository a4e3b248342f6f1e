package simtest_test

import (
	"os"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

// diagram returns the diagram of a failed process, and the nodes in its last picture.
func (p process) diagram(t *testing.T) ([]byte, []tracetest.Node) {
	t.Helper()
	page, err := os.ReadFile(p.file(t, result.HTMLFile))
	require.NoError(t, err, p.out+p.errs)
	nodes, err := tracetest.LastPicture(page)
	require.NoError(t, err)
	return page, nodes
}

// repeatReading runs a test that fails, and then repeats it as lab test does.
func repeatReading(t *testing.T, test string) (first, again process) {
	t.Helper()
	if labrpc.RaceEnabled {
		t.Skip("nodes are not read under the race detector")
	}
	first = start(t, test)
	page, _ := first.diagram(t)
	require.True(t, trace.IsUnread(page))
	again = start(t, test, order.Order{Show: true, Stretch: &order.Stretch{Window: trace.WindowOf(page)}}.Args()...)
	require.True(t, first.result(t).Failure.IsSame(again.result(t).Failure))
	return first, again
}

func TestEachStateIsReadOrLabelled(t *testing.T) {
	first, again := repeatReading(t, "^TestPicture$")
	_, nodes := first.diagram(t)
	require.NotEmpty(t, nodes[0].NotRead)
	require.Equal(t, explore.Inferred, nodes[0].Sources["value"])

	page, nodes := again.diagram(t)
	require.False(t, trace.IsUnread(page))
	require.Equal(t, tracetest.Node{
		Name:    "node 0",
		States:  map[string]string{"value": "whole", "lines": "0"},
		Sources: map[string]string{"lines": explore.Inferred},
	}, nodes[0])
	require.True(t, nodes[1].Down)
	require.Equal(t, explore.Inferred, nodes[1].Sources["value"], "a crash has discarded what was read")
	require.True(t, nodes[2].Played)
	require.Equal(t, explore.Claimed, nodes[2].Sources["value"])
	require.Contains(t, nodes[3].NotRead, "panicked")
	require.Contains(t, nodes[4].NotRead, "hasn't returned")
}

func TestOnlyTheDiagramsStretchIsRead(t *testing.T) {
	if testing.Short() {
		t.Skip("the run is long")
	}
	first, again := repeatReading(t, "^TestLongPicture$")
	require.Contains(t, first.out, "\n0 reads", "the run that decides the verdict")
	reads, err := strconv.Atoi(regexp.MustCompile(`(\d+) reads`).FindStringSubmatch(again.out)[1])
	require.NoError(t, err)
	require.Less(t, reads, 1000, "the whole run has 2,100 steps")
	_, nodes := again.diagram(t)
	require.Equal(t, map[string]string{"value": "read", "lines": "210000"}, nodes[0].States)
}

func TestAViolationInTheMiddleOfARunHasTheStatesOfItsTime(t *testing.T) {
	_, again := repeatReading(t, "^TestPictureOfALateCheck$")
	_, nodes := again.diagram(t)
	require.Equal(t, "2 true", nodes[0].States["value"])
}

func TestAViolationThatIsNoticedLaterHasItsMomentAndItsMarks(t *testing.T) {
	_, again := repeatReading(t, "^TestPictureOfALateFailure$")
	page, nodes := again.diagram(t)
	require.Equal(t, "2 true", nodes[0].States["value"])
	marks, err := tracetest.Marks(page)
	require.NoError(t, err)
	require.Equal(t, []about.Mark{{Node: 0, State: "count", Value: "2"}, {Node: 1}}, marks)
}
