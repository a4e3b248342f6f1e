package trace_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/about"
	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace"
)

// groupedRun returns a stored run with two groups of two servers. Server 0 is deposed, and the client keeps asking it.
func groupedRun(t *testing.T) trace.Trace {
	f, err := os.Open("testdata/groups.jsonl")
	require.NoError(t, err)
	defer f.Close()
	tr, err := trace.Read(f)
	require.NoError(t, err)
	return tr
}

func TestTextFoldsTheProtocolOfGroups(t *testing.T) {
	text := func(opt trace.TextOptions) string {
		var out strings.Builder
		require.NoError(t, trace.WriteText(&out, groupedRun(t), opt))
		return out.String()
	}
	require.Equal(t, 4, strings.Count(text(trace.TextOptions{}), "Raft.AppendEntries"))

	folded := text(trace.TextOptions{Fold: true, Around: 14, Window: 6})
	require.NotRegexp(t, "Raft|save", folded)
	require.Contains(t, folded, "server 0 of group 0")
	require.Equal(t, 5, strings.Count(folded, "Store.Get"), "folded events must not use up the window")
}

// groupedStates returns the states of [groupedRun]. Server 1 is elected, and shard a begins to move to group 1.
func groupedStates() (states []trace.Event) {
	set := func(after int64, key, value, data string, nodes ...int) {
		for _, node := range nodes {
			e := trace.Event{Kind: trace.State, Cause: after, Node: node, Key: key, Value: value}
			if data != "" {
				e.Payload = trace.Rendered(`{"items":[` + data + `]}`)
			}
			states = append(states, e)
		}
	}
	set(0, "leads", "true", "", 0, 2)
	set(0, "term", "1", "", 0, 1, 2, 3)
	set(0, trace.ShardsKey, "a", `{"name":"a"}`, 0, 1)
	set(0, trace.ShardsKey, "none", "", 2, 3)
	set(3, trace.NetworkKey, trace.Deposed, "", 0)
	set(5, trace.OpenCallKey, "M1", "", 4)
	set(5, trace.NeedsKey, "group 0, group 1", `{"name":"group 0"},{"name":"group 1"}`, 4)
	set(5, trace.ShardsKey, "a (leaving)", `{"name":"a","remark":"leaving"}`, 0, 1)
	set(5, trace.MovesKey, "group 1 (a)", `{"name":"group 1","remark":"a"}`, 0, 1)
	set(5, trace.ShardsKey, "a (arriving)", `{"name":"a","remark":"arriving"}`, 2, 3)
	set(10, "leads", "true", "", 1)
	set(10, "term", "2", "", 1)
	return states
}

func drawsGroupsAsBoxes(t *testing.T, b *browsertest.Browser) {
	file, _ := savePage(t, groupedRun(t), trace.HTMLOptions{
		States: groupedStates(),
		Nodes:  []int{0, 1},
		Marks:  []about.Mark{{Node: 3, State: "bytes", Value: "900"}},
	})
	p := b.Open(t, browsertest.FileURL(file, ""), 1280, 1000)
	texts := func(selector string) any {
		return p.Eval(`[...document.querySelectorAll("` + selector + `")].map(e => e.textContent).join("|")`)
	}
	require.Equal(t, "group 0: deposed 0|group 1: leader 2", texts("#heads .box > :first-child"))
	require.Equal(t, "server 0 is deposed", texts(".ev.partition text"))
	require.Equal(t, "shards: a (leaving)|shards: a (arriving)", texts("#plot .shards text"))
	require.Equal(t, 1, p.Count("#plot .reign.deposed"))
	require.Equal(t, 3, p.Count(".ev.send"))

	p.Click("#moment")
	p.Until(`!!document.querySelector(".stage .box")`)
	require.Equal(t, "1|2", texts(".stage .member.leads .short"))
	require.Equal(t, "0 is deposed", texts(".stage .box .note"))
	require.Equal(t, "group 0", texts(".stage .box.cited.whole .name"))
	require.Equal(t, "3", texts(".stage .box:not(.whole) .member.cited .short"))
	require.Equal(t, "900", texts(".stage mark"))
	require.Equal(t, "a|a", texts(".stage .box .unsure"))
	require.Equal(t, "a", texts(".stage .move text"))
	require.Equal(t, 2, p.Count(".stage .link"), "the groups that the call needs")
	require.Equal(t, "client 4 → server 0 of group 0: Get {Key:a1}", texts(".stage .evidence li"))
	p.Key("ArrowLeft")
	p.Key("ArrowLeft")
	require.Contains(t, p.Text(".said"), "Server 1 now leads group 0.")

	p.Click("#bar [aria-pressed]")
	p.Until(`!document.querySelector(".stage .box")`)
	require.Equal(t, 5, p.Count(".stage .place"))
	require.Equal(t, 5, p.Count(".ev.send"), "the diagram shows Raft too")
	require.Zero(t, p.Count("#heads .box"))
	require.Empty(t, p.Complaints())
}
