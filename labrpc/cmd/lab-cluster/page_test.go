package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/testsupport/browsertest"
)

// page waits until the address of the page has been printed.
func (r *running) page() string {
	for ; ; time.Sleep(10 * time.Millisecond) {
		if address := regexp.MustCompile(`http://\S+`).FindString(r.out.String()); address != "" {
			return address
		}
	}
}

// The page shows what happens to the nodes, its buttons change them, and it shows when the cluster has ended.
func testPage(t *testing.T, r *running) {
	browser := browsertest.Open(t)
	leader := r.leader()
	page := browser.Open(t, r.page(), 1200, 700)
	node := func(n int) string { return fmt.Sprintf(`document.querySelector(".node:nth-child(%d)")`, n+1) }
	click := func(n int, label string) {
		t.Helper()
		button := fmt.Sprintf(`%s.querySelector('button[aria-label^="%s:"]')`, node(n), label)
		page.Until(button)
		page.Eval(button + ".click()")
	}
	page.Until(`document.querySelector(".node.leader")`)
	r.do("Put", "z", "a")
	page.Until(`document.querySelector(".node.leader dl").textContent.includes("entries")`)
	// Each node has learned that the entry is committed.
	page.Until(`document.querySelectorAll("#drawing .logs tr:has(.done)").length === 3`)
	require.Contains(t, page.Text("#requests"), " kv put x hello")
	page.Keep("light.png")

	// A screen reader can read the status again, and keeps its place while the page changes.
	status := page.Accessible("#status")
	require.Equal(t, "paragraph", status.Role, "Orca can't read a status bar again")
	require.Contains(t, status.Text, "leader")
	require.Regexp(t, `term \d+,.* committed`, page.Accessible("#drawing .logs").Text)
	page.Eval(`window.places = [...document.querySelectorAll("h1, h2, h3, .node dt:first-child, #drawing caption")]
		.map((e) => e.firstChild).filter(Boolean); window.logs = document.querySelector("#drawing .logs").textContent`)
	r.do("Put", "z", "a")
	page.Until(`document.querySelector("#drawing .logs").textContent !== logs`)
	require.Equal(t, true, page.Eval(`places.every((text) => text.isConnected)`))

	// A node that comes back may win the next election, and is then shown as the leader.
	isRunning := fmt.Sprintf(`%s.textContent.includes("up") || %[1]s.matches(".leader") && !%[1]s.textContent.includes("paused")`,
		node(leader))
	click(leader, "Kill")
	page.Until(node(leader) + `.matches(".down")`)
	page.Until(`document.querySelector(".node.leader")`)
	click(leader, "Start")
	page.Until(isRunning)
	click(leader, "Pause")
	page.Until(node(leader) + `.textContent.includes("paused")`)
	click(leader, "Resume")
	page.Until(isRunning)

	page.Eval(`document.querySelector("#group input").click()`)
	for _, part := range []string{"#drawing svg", "#partition"} { // the audience of a lecture sees both
		const visible = `(({ top, bottom }) => 0 <= top && bottom <= innerHeight)`
		script := fmt.Sprintf(`%s(document.querySelector(%q).getBoundingClientRect())`, visible, part)
		require.Equal(t, true, page.Eval(script), part)
	}
	page.Click("#separate")
	page.Until(`document.getElementById("status").textContent.includes("0 | 1, 2")`)
	page.Click("#heal")
	page.Until(`document.getElementById("heal").hidden`)

	click(leader, "Remove from the service")
	page.Until(node(leader) + `.textContent.includes("does not use this node")`)
	member := (leader + 1) % 3
	click(member, "Pause")
	page.Until(`document.getElementById("status").textContent.includes("no majority of the service's members")`)
	click(member, "Resume")
	click(leader, "Add to the service")
	page.Until(`!` + node(leader) + `.textContent.includes("does not use this node")`)
	require.Empty(t, page.Complaints())

	page.Focus("#group input")
	r.end()
	page.Until(`document.querySelector("main").inert`)
	require.True(t, page.Accessible("#status").Focused)
	require.Contains(t, page.Text("#status"), "has stopped")
}

// The page of a ring shows the nodes, the files and the latest lookups, on small screens, too. The ring has no files.
func testPageOfRing(t *testing.T, r *running) {
	browser := browsertest.Open(t)
	size := r.ring()
	r.kv("", "put", "song", "la")
	page := browser.Open(t, r.page(), 1200, 800)
	status := func(text string) {
		t.Helper()
		page.Until(fmt.Sprintf(`document.getElementById("status").textContent.includes(%q)`, text))
	}
	status(fmt.Sprintf("The ring has %d nodes and stores 1 file.", size))
	page.Until(fmt.Sprintf(`document.querySelectorAll("#drawing .link.next").length === %d`, size))
	page.Until(`document.getElementById("latest").textContent.includes("put song")`)
	holder := r.holders(1)["song"]
	selectNode(page, holder)
	page.Until(fmt.Sprintf(`document.querySelector("#nodes h3").textContent === "Node %d" &&
		document.querySelector("#nodes").textContent.includes("song")`, holder))
	page.Keep("light.png")
	page.Click("#add")
	status(fmt.Sprintf("The ring has %d nodes", size+1))
	holder = r.holders(1)["song"] // the new node may have it now
	selectNode(page, holder)
	page.Until(fmt.Sprintf(`document.querySelector("#nodes h3").textContent === "Node %d" &&
		document.querySelector("#nodes .actions").textContent.includes("Kill")`, holder))
	page.Click("#nodes .actions button")
	status("Lost with its node: song.")
	status(fmt.Sprintf("The ring has %d nodes", size))
	page.Do("Emulation.setEmulatedMedia", map[string]any{
		"features": []map[string]string{{"name": "prefers-color-scheme", "value": "dark"}},
	})
	page.Do("Emulation.setDeviceMetricsOverride", phone)
	page.Settle()
	require.Equal(t, false, page.Eval(`document.documentElement.scrollWidth > innerWidth`))
	page.Keep("dark.png")
	require.Empty(t, page.Complaints())
	require.NoError(t, r.Start(holder))
}

// The page shows which group has which shard, and a click moves a shard. The move waits for a group that is
// down. At the end, the groups have the same shards as before.
func testPageOfGroups(t *testing.T, r *running) {
	page := browsertest.Open(t).Open(t, r.page(), 1200, 800)
	click := func(label string) {
		t.Helper()
		button := fmt.Sprintf(`document.querySelector('button[aria-label="%s"]')`, label)
		page.Until(button)
		page.Eval(button + ".click()")
	}
	page.Until(`document.querySelectorAll("#table .here").length === 8`)
	page.Until(`document.querySelectorAll("#drawing .crown").length === 3`)
	require.Equal(t, "Leaders: placement, server 0; group 1, server 0; group 2, server 0.", page.Text("#status"))
	click("Move shard 6 to group 2")
	page.Until(`document.querySelector("#table tr:nth-child(3)").textContent.includes("6")`)
	click("Kill: Group 2, server 0")
	page.Until(`document.getElementById("status").textContent
		.includes("There is no leader in group 2: 0 of 1 servers are running.")`)
	click("Move shard 6 to group 1")
	page.Until(`document.querySelectorAll("#table .moves").length === 2`)
	page.Until(`document.querySelector("#drawing .message").textContent.includes("shard 6")`)
	page.Do("Emulation.setDeviceMetricsOverride", phone)
	page.Settle()
	require.Equal(t, false, page.Eval(`document.documentElement.scrollWidth > innerWidth`))
	page.Keep("moving.png")
	click("Start: Group 2, server 0")
	page.Until(`document.querySelector("#table tr:nth-child(2) .here:nth-last-child(2)")`)
	require.Empty(t, page.Complaints())
}

// Two clusters run at the same time, with two pages each. All pages of a cluster show what one of them has changed.
func TestSeveralPages(t *testing.T) {
	t.Parallel()
	browser := browsertest.Open(t)
	out := t.TempDir()
	raft := startLab(t, "lab4-raft", out)
	election := startLab(t, "lab2-election", out, "-nodes", "4", "-part", "2b")
	pages := func(r *running) (all [2]*browsertest.Tab) {
		for i := range all {
			all[i] = browser.Open(t, r.page(), 1200, 800)
		}
		return all
	}
	ours, others := pages(raft), pages(election)
	leader := raft.leader()
	button := fmt.Sprintf(`document.querySelector('button[aria-label="Kill: Node %d"]')`, leader)
	ours[0].Do("Page.bringToFront", nil)
	ours[0].Until(button)
	ours[0].Eval(button + ".click()")
	see := func(page *browsertest.Tab, condition string) {
		t.Helper()
		page.Do("Page.bringToFront", nil) // a page that is not visible sleeps
		page.Until(condition)
		require.Empty(t, page.Complaints())
	}
	for i := range ours {
		see(ours[i], `document.querySelectorAll(".node.down").length === 1 && document.querySelector(".node.leader")`)
		see(others[i], `document.getElementById("status").textContent === "The coordinator is node 3."`)
	}

	// Commands change the latest cluster, or that of the given lab.
	command := func(args ...string) string {
		var printed output
		require.NoError(t, run(t.Context(), append([]string{"-root", root, "-out", out}, args...), nil, &printed))
		return printed.String()
	}
	command("kill", "0")
	require.Contains(t, command("status"), "its coordinator")
	require.Contains(t, command("lab4-raft", "start", fmt.Sprint(leader)), "is running again")
	command("start", "0")
	testPageOfElections(t, election, others[0])
	election.end()
	require.Contains(t, command("status"), "term")
}

// The page of elections shows the coordinator of each process. There are four, which all run.
func testPageOfElections(t *testing.T, r *running, page *browsertest.Tab) {
	page.Do("Page.bringToFront", nil)
	page.Until(`document.getElementById("status").textContent.includes("The coordinator is node 3")`)
	page.Until(`document.getElementById("latest").textContent.includes("VICTORY")`)
	require.NoError(t, r.Kill(3))
	page.Until(`document.querySelector("#drawing .message")`)
	page.Keep("messages.png")
	page.Until(`document.getElementById("status").textContent.includes("The coordinator is node 2")`)
	require.NoError(t, r.Partition([]int{0, 1})) // the others are one more group
	page.Until(`document.getElementById("status").textContent
		.includes("disagree: for 0, 1 the coordinator is 1; for 2 the coordinator is 2")`)
	require.NotContains(t, page.Text("#status"), "No partition")
	page.Until(`document.querySelectorAll(".node.leader").length === 2`)
	page.Keep("two.png")
	// The nodes of this test notice each other too soon for the page, so it gets a healed view of its own.
	require.Contains(t, page.Eval(`Promise.all([import("./lab.js"), import("./shared/server.js")])
		.then(async ([lab, server]) => lab.summary({ ...await server.call("view"), Groups: [] }))`), "No partition")
	require.Empty(t, page.Complaints())
}

// Without the key, nobody can see or change the nodes.
func TestPageNeedsTheKey(t *testing.T) {
	s := &starter{lab: "lab5-kvraft", root: root, nodes: []*node{{here: true}}}
	server := httptest.NewServer(s.handler("key"))
	defer server.Close()
	for _, c := range []struct {
		method, path, host string
		status             int
	}{
		{"GET", "/", "", http.StatusOK},
		{"GET", "/shared/dom.js", "", http.StatusOK},
		{"GET", "/lab.js", "", http.StatusOK},
		{"GET", "/view", "", http.StatusForbidden},
		{"GET", "/view?key=x", "", http.StatusForbidden},
		{"GET", "/view?key=key", "", http.StatusOK},
		{"GET", "/view?key=key", "example.org:80", http.StatusForbidden},
		{"POST", "/kill", "", http.StatusForbidden},
		{"POST", "/kill?key=key", "", http.StatusInternalServerError}, // it is down already
		{"POST", "/servers?key=x", "", http.StatusForbidden},
	} {
		q, err := http.NewRequest(c.method, server.URL+c.path, strings.NewReader("{}"))
		require.NoError(t, err)
		q.Host = c.host
		reply, err := http.DefaultClient.Do(q)
		require.NoError(t, err)
		reply.Body.Close()
		require.Equal(t, c.status, reply.StatusCode, c)
	}
}

// A node that never serves requests can be killed.
func TestKillWhileStarting(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	program := filepath.Join(t.TempDir(), "hangs")
	require.NoError(t, os.WriteFile(program, []byte("#!/bin/sh\nexec sleep 600\n"), 0o700))
	s := &starter{program: program, dir: t.TempDir(), say: func(string, ...any) {}, nodes: []*node{{here: true}}}
	started := make(chan error, 1)
	go func() { started <- s.Start(0) }()
	require.Eventually(t, func() bool { return s.Status().Nodes[0].Process != 0 }, time.Minute, time.Millisecond)
	require.NoError(t, s.Kill(0))
	require.ErrorContains(t, <-started, "node 0 exited")
}

// With -delay, the page shows each message on its way, and elections still end, because the timeouts are longer, too.
func TestSlowMessages(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		lab, word string // of a message that is sent again and again, so that a slow page does not miss it
		flags     []string
	}{
		{"lab2-election", "Request", []string{"-part", "2D"}},
		{"lab4-raft", "yes", nil},
	} {
		t.Run(c.lab, func(t *testing.T) {
			t.Parallel()
			browser := browsertest.Open(t)
			r := startLab(t, c.lab, t.TempDir(), append(c.flags, "-delay", "1s")...)
			page := browser.Open(t, r.page(), 1200, 800)
			page.Until(fmt.Sprintf(`[...document.querySelectorAll("#drawing .message text")]
				.some((m) => m.textContent.startsWith(%q))`, c.word))
			page.Keep("slow.png")
			require.Equal(t, "Each message takes 1 s.", page.Text("#legend"))
			leader := r.leader()
			require.NoError(t, r.Kill(leader))
			require.NotEqual(t, leader, r.leader())
			require.Empty(t, page.Complaints())
		})
	}
}

func TestDelays(t *testing.T) {
	for _, c := range []struct {
		lab  string
		args []string
		err  string
	}{
		{"lab2-election", []string{"-delay", "200ms"}, "-delay must be between 1s and 10s"},
		{"lab2-election", []string{"-delay", "11s"}, "-delay must be between 1s and 10s"},
		{"lab3-chord", []string{"-delay", "1s"}, "-delay does not work with lab3-chord"},
		{"lab5-kvraft", []string{"-delay", "1s", "-chaos", "1s"}, "-delay and -chaos cannot be used together"},
	} {
		args := append(append([]string{"-root", root, "-out", t.TempDir()}, c.args...), c.lab)
		require.ErrorContains(t, run(t.Context(), args, strings.NewReader(""), new(output)), c.err)
	}
}

// phone describes the screen of a phone.
var phone = map[string]any{"width": 360, "height": 1400, "deviceScaleFactor": 1, "mobile": true}

// selectNode clicks on a node in the drawing.
func selectNode(page *browsertest.Tab, node int) {
	selector := fmt.Sprintf(`#drawing [aria-label*="Node %d:"]`, node)
	page.Eval(fmt.Sprintf(`document.querySelector(%q).dispatchEvent(new MouseEvent("click"))`, selector))
}
