package stage_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/support/browsertest"
	"distlabs/labrpc/stage"
)

// remarkOn defines a function that returns the remark on three servers. The first two have an entry of term 1, and the
// first one leads term 3.
const remarkOn = `window.remarkOn = (thirdLog) => {
	const server = (role, log) => ({ states: { role, term: "3", log, applied: "0" } });
	const nodes = [server("leader", "term 1"), server("follower", "term 1"), server("follower", thirdLog)];
	return sceneOf({ names: ["server 0", "server 1", "server 2"], moments: [{ nodes }], messages: [] }, 0).remark;
};
`

// An entry of an earlier term can be overwritten if a majority has it, but not if all servers do (Raft, §5.4.2).
func TestRemarkOnAnEntryOfAnEarlierTerm(t *testing.T) {
	b := browsertest.Open(t)
	page := filepath.Join(t.TempDir(), "page.html")
	html := fmt.Sprintf(`<!doctype html><meta charset="utf-8"><script>%s</script>`, stage.With(remarkOn))
	require.NoError(t, os.WriteFile(page, []byte(html), 0o644))
	p := b.Open(t, browsertest.FileURL(page, ""), 800, 600)
	require.Regexp(t, "2 of 3 servers.*another leader overwrites", p.Eval(`remarkOn("term 2")`))
	require.Regexp(t, "3 of 3 servers, so no leader can overwrite it", p.Eval(`remarkOn("term 1")`))
}

// A project may report states that have the same names as Raft's. The picture lists them instead of drawing a log.
func TestStatesOfAProject(t *testing.T) {
	const factsOf = `window.factsOf = (states) =>
		Object.keys(sceneOf({ names: ["node 0"], moments: [{ nodes: [{ states }] }], messages: [] }, 0).nodes[0].facts).join();`
	b := browsertest.Open(t)
	page := filepath.Join(t.TempDir(), "page.html")
	html := fmt.Sprintf(`<!doctype html><meta charset="utf-8"><script>%s</script>`, stage.With(factsOf))
	require.NoError(t, os.WriteFile(page, []byte(html), 0o644))
	p := b.Open(t, browsertest.FileURL(page, ""), 800, 600)
	require.Equal(t, "log,commands,vote", p.Eval(`factsOf({ log: "a b", commands: "put x", vote: "yes" })`))
	require.Equal(t, "", p.Eval(`factsOf({ log: "snapshot up to 2, terms 1 2", commands: '["x"]', vote: "none" })`))
}
