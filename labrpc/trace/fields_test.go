package trace_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace"
)

func showsVariables(t *testing.T, b *browsertest.Browser) {
	tr := lamport()
	e := tr.Events[5]
	variables := &trace.Fields{Changes: []trace.FieldChange{
		{Node: e.Node, Field: "name", Value: `"</script>"`},
		{Node: e.Node, Field: "clock", Value: "0"},
		{Node: e.Node, Field: "moved", Value: "1"},
		{Node: e.Node, After: e.ID - 1, At: e.At, Field: "clock", Value: "2", Place: "clock.go:2"},
		{Node: e.Node, After: e.ID - 1, At: e.At, Field: "name", Value: `"</script>"`, Place: "clock.go:1"},
		{Node: e.Node, After: e.ID - 1, At: e.At, Field: "moved", Value: "(not shown)"},
		{Node: e.Node, After: e.ID + 40, At: tr.Events[45].At, Field: "clock", Value: "9", Place: "clock.go:2"},
	}}
	file, _ := savePage(t, tr, trace.HTMLOptions{Fields: variables})
	page, err := os.ReadFile(file)
	require.NoError(t, err)
	page = trace.WithCode(page, map[string][]byte{"clock.go": []byte("// </script>\nc.clock++ //" + strings.Repeat(" long", 30) + "\n"), "other.go": []byte("not needed")})
	require.NotContains(t, string(page), "not needed")
	require.NoError(t, os.WriteFile(file, page, 0o666))

	p := b.Open(t, browsertest.FileURL(file, "#event=6"), 1366, 768)
	require.Equal(t, 2, p.Count("#detail .fields > li"))
	require.Equal(t, 1, p.Count("#detail .fields > .changed"), "the name has been set to the same value")
	require.Equal(t, "0 → 2", p.Text("#detail .fields .changed span"))
	p.Click("#detail .fields .changed .place")
	require.Contains(t, p.Text("#detail .fields mark"), "c.clock++")
	const mark = `document.querySelector("#detail .fields mark")`
	require.Equal(t, true, p.Eval(mark+".getBoundingClientRect().bottom <= innerHeight"), "the line is visible")
	require.Equal(t, true, p.Eval(mark+".scrollWidth <= "+mark+".parentNode.clientWidth"), "the line is whole")
	p.Click("#detail .fields .changed button")
	require.Equal(t, 3, p.Count("#detail .fields ol li"), "the history")
	require.Empty(t, p.Complaints())
}
