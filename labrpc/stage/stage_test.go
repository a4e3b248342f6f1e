package stage_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stage"
	"distlabs/labrpc/testsupport/browsertest"
)

// remarkOn defines a function that returns the remark on three servers. The first two have an entry of term 1, and the
// first one leads term 3.
const remarkOn = `window.remarkOn = (thirdTerm) => {
	const server = (role, term) => ({
		states: { role, term: "3", log: "…", applied: "0" },
		data: { log: JSON.stringify({ base: 0, from: 0, terms: [term] }) },
	});
	const nodes = [server("leader", 1), server("follower", 1), server("follower", thirdTerm)];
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
	require.Regexp(t, "2 of 3 servers.*another leader overwrites", p.Eval(`remarkOn(2)`))
	require.Regexp(t, "3 of 3 servers, so no leader can overwrite it", p.Eval(`remarkOn(1)`))
}

// A project may report states that have the same names as Raft's. The picture lists them instead of drawing a log.
func TestStatesOfAProject(t *testing.T) {
	const factsOf = `window.factsOf = (states, data) => Object.keys(
		sceneOf({ names: ["node 0"], moments: [{ nodes: [{ states, data }] }], messages: [] }, 0).nodes[0].facts).join();`
	b := browsertest.Open(t)
	page := filepath.Join(t.TempDir(), "page.html")
	html := fmt.Sprintf(`<!doctype html><meta charset="utf-8"><script>%s</script>`, stage.With(factsOf))
	require.NoError(t, os.WriteFile(page, []byte(html), 0o644))
	p := b.Open(t, browsertest.FileURL(page, ""), 800, 600)
	require.Equal(t, "log,commands,vote", p.Eval(`factsOf({ log: "a b", commands: "put x", vote: "yes" })`))
	require.Equal(t, "", p.Eval(`factsOf({ log: "term 1", vote: "none" }, { log: '{"base":0,"from":0,"terms":[1]}' })`))
}

// A screen reader can't see colours and borders, so each entry of a log has words for them.
func TestSpokenLogs(t *testing.T) {
	const draw = `const stage = newStage(document.querySelector("main"));
		window.draw = (commit) => stage.show({ nodes: [{ name: "server 0", log: {
			base: 1, from: 1, terms: [1, 1, 2], commands: [["x"], ["x"]], ids: ["id 7", "id 7"], skipped: 3, commit,
		} }] });`
	page := filepath.Join(t.TempDir(), "page.html")
	html := fmt.Sprintf(`<!doctype html><meta charset="utf-8"><style>%s</style><main></main><script>%s</script>`,
		stage.Style(), stage.With(draw))
	require.NoError(t, os.WriteFile(page, []byte(html), 0o644))
	p := browsertest.Open(t).Open(t, browsertest.FileURL(page, ""), 1200, 700)
	p.Eval("draw(3)")
	for i, want := range []string{
		"in the snapshot",
		"term 1, command x, id 7, committed",
		"term 1, command x, id 7, committed, skipped",
		"term 2, not committed",
	} {
		require.Equal(t, want, p.Accessible(fmt.Sprintf(".logs td:nth-of-type(%d)", i+1)).Text)
	}

	// The reader's place in the table survives a change.
	p.Eval(`window.cell = document.querySelector(".logs td:last-child"); draw(4)`)
	require.Equal(t, true, p.Eval(`cell.isConnected && !!cell.querySelector(".done")`))
	require.Equal(t, "term 2, committed", p.Accessible(".logs td:last-child").Text)
}

// raftStage draws a leader, a crashed server and a vote request. All three are buttons, as in lab debug.
const raftStage = `
const server = (role, down, act) => ({
	down, acts: [act], states: { role, term: "2", log: "terms 1 2", applied: "1" },
	data: { log: '{"base":0,"from":0,"terms":[1,2]}' },
});
const stage = newStage(document.querySelector("main"), { toggle() {}, deliver() {} });
const scene = sceneOf({
	names: ["server 0", "server 1"],
	moments: [{ nodes: [server("leader", false, "crash"), server("follower", true, "restart")] }],
	messages: [{ from: 0, to: 1, summary: "request vote (term 2)", first: 0, last: 0 }],
}, 0);

// keyframes lets the message leave its sender and then arrive. It returns the keyframes of both animations.
window.keyframes = async () => {
	const animate = Element.prototype.animate, all = [];
	Element.prototype.animate = function (frames, options) {
		all.push(...frames);
		return animate.call(this, frames, options);
	};
	await stage.show(scene, 1);
	await stage.show({ ...scene, step: scene.messages[0] }, 1);
	return all;
};
`

func TestPictureOfRaft(t *testing.T) {
	b := browsertest.Open(t)
	colours, err := os.ReadFile("../tool/localpage/page/style.css")
	require.NoError(t, err)
	page := filepath.Join(t.TempDir(), "page.html")
	html := fmt.Sprintf(`<!doctype html><html lang="en"><meta charset="utf-8"><title>Raft</title>
		<style>%s%s</style><main></main><script>%s</script>`, colours, stage.Style(), stage.With(raftStage))
	require.NoError(t, os.WriteFile(page, []byte(html), 0o644))
	p := b.Open(t, browsertest.FileURL(page, ""), 1200, 700)

	require.Equal(t, 4.0, p.Eval(`keyframes().then(all => all.filter(frame => frame.transform).length)`),
		"WebKit puts a keyframe without a position in the middle of the picture")
	require.Equal(t, "server 0, term 2, leader: click to crash", p.Eval(`document.querySelector(".place").ariaLabel`))
	require.Equal(t, "server 1 down", p.Text(".logs tr.down th"))
	auditor := browsertest.NewAuditor(t)
	for _, theme := range []string{"light", "dark"} {
		p.Theme(theme)
		require.Empty(t, auditor.Serious(p), theme)
	}
}
