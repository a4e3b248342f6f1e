package labcheck

import (
	"encoding/json"
	"flag"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace/tracetest"
)

// A valuePattern says what a picture must show if a failure's sentence contains certain words. In the other fields, $1
// stands for the first group of words.
type valuePattern struct {
	words string // a regular expression, in which NODE stands for a group with a node's name
	node  string
	key   string // of a state; "entry 3" is the term of a log entry
	value string // a regular expression that must match the state
}

const (
	quoted   = `("(?:[^"\\]|\\.)*")`
	offset   = `(\S+ (?:ahead of|behind) the true time)`
	anyValue = `.`
)

var valuePatterns = []valuePattern{
	{`NODE's clock (?:is|was|was still) ` + offset, "$1", "clock", `^$2$`},
	{`NODE's clock went back by \S+ from \S+ to (\S+)$`, "$1", "last reading", `^$2 `},
	{`NODE's clock went back by \S+ from (\S+) to`, "$1", "the one before", `^$2 `},
	{`and then NODE [\w ]+ at Lamport time (\d+);`, "$1", "timestamp", `^$2 `},
	{`, and NODE [\w ]+ with the timestamp (\([\d,]+\));`, "$1", "timestamp", `^$2$`},

	{`NODE got the lock while`, "$1", "lock", `^held$`},
	{`got the lock while NODE held it`, "$1", "lock", `^held$`},
	{`NODE has no coordinator`, "$1", "coordinator", `^none$`},
	{`NODE thinks the coordinator is (process \d+)`, "$1", "coordinator", `^$2$`},

	{`NODE's neighbours are \[([\d ]+)\]`, "$1", "neighbours", `^$2$`},
	{`NODE still lists servent \d+ among its neighbours \[([\d ]+)\]`, "$1", "neighbours", `^$2$`},
	{`NODE's Supernode method returned false`, "$1", "supernode", `^none$`},
	{`NODE's search for ` + quoted + ` found nothing`, "$1", "found", `^nothing$`},
	{`NODE's search for ` + quoted + ` found ` + quoted + ` at node (\d+),`, "$1", "found", `$3 at $4\b`},
	{`NODE is missing (\d+) of \d+ chunks`, "$1", "Missing", `^$2$`},
	{`^NODE unchoked .* these peers are unchoked: \[([\d ]+)\]`, "$1", "unchoked", `^$2$`},
	{`NODE's successors are ([\d, ]+|none);`, "$1", "successors", `^$2$`},
	{`NODE's predecessor is (node \d+|unknown)`, "$1", "predecessor", `^$2$`},
	{` (\d+)→(\d+)`, "node $1", "successors", `\b$2\b`},
	{`of NODE's finger table contains node (\d+)`, "$1", "fingers", `\b$2\b`},
	{`^Announce on NODE returned (?:the peers |\d+ peers \()(\[[\d ]*\])`, "$1", "last Announce", `^$2 for `},
	{`NODE replied to FindValue for ` + quoted + ` with ` + quoted, "$1", "stores", `$2`},

	{`NODE is in term (\d+)`, "$1", "term", `^$2$`},
	{`^NODE, the leader of term (\d+),`, "$1", "term", `^$2$`},
	{`NODE, whose last saved entry has index ([1-9]\d*) and term (\d+)`, "$1", "entry $2", `^$3$`},
	{`NODE, whose RequestVote reported index ([1-9]\d*) and term (\d+)`, "$1", "entry $2", `^$3$`},
	{`^NODE, the leader of term \d+, (?:applied|appended .*? at) index (\d+)`, "$1", "entry $2", anyValue},
	{`^NODE told .* the entry at index (\d+) on its disk is still from term (\d+)`, "$1", "entry $2", `^$3$`},
	{`^at index (\d+), NODE applied`, "$2", "entry $1", anyValue},
	{`^NODE replied .* the last accepted proposal on its disk is (none)`, "$1", "accepted", `^$2$`},
	{`Propose on NODE returned ` + quoted, "$1", "result", `^$2$`},
	{`^NODE (?:used|sent Accept with) number (\d+)`, "$1", "number", `^$2$`},

	{`^on NODE, key (\w+) is ".*?" \(version (\d+)\);`, "$1", "keys", `(^|, )$2 = ".*?" \(version $3\)`},
	{`^on NODE, key (\w+) is ("\w*" \(version \d+\));`, "$1", "keys", `(^|, )$2 = $3`},
	{`but key (\w+) is (".{0,24}" \(version \d+\)) on NODE and`, "$3", "keys", `(^|, )$1 = $2`},
}

// A statedValue is a value that a sentence states.
type statedValue struct {
	node, key string
	value     *regexp.Regexp
}

// valuesStatedIn returns the values that a sentence states, as far as [valuePatterns] recognise them.
func valuesStatedIn(sentence string) (values []statedValue) {
	group := regexp.MustCompile(`\$\d`)
	for _, p := range valuePatterns {
		words := regexp.MustCompile(strings.ReplaceAll(p.words, "NODE", "("+nodeName+")"))
		for _, match := range words.FindAllStringSubmatch(sentence, -1) {
			fill := func(template string, escape func(string) string) string {
				return group.ReplaceAllStringFunc(template, func(n string) string { return escape(match[n[1]-'0']) })
			}
			values = append(values, statedValue{
				node:  fill(p.node, strings.Clone),
				key:   fill(p.key, strings.Clone),
				value: regexp.MustCompile(fill(p.value, regexp.QuoteMeta)),
			})
		}
	}
	return values
}

// disagreements returns a line for each value of a sentence that nodes don't have. A node that is down isn't read.
func disagreements(sentence string, nodes []tracetest.Node) (lines []string) {
	for _, v := range valuesStatedIn(sentence) {
		n, _ := nodeCalled(v.node, nodes)
		if got := stateOf(n, v.key); !n.Down && !v.value.MatchString(got) {
			lines = append(lines, fmt.Sprintf("%s has %s %q; expected %s", v.node, v.key, got, v.value))
		}
	}
	return lines
}

var logText = regexp.MustCompile(`^(?:snapshot up to (\d+),? ?)?(?:entries up to (\d+), )?(?:terms? (?:… )?([\d ]+))?$`)

// stateOf returns one of a node's states, or "". For a key such as "entry 3", it returns the term in the node's log.
func stateOf(n tracetest.Node, key string) string {
	var index int
	log := logText.FindStringSubmatch(n.States["log"])
	if _, err := fmt.Sscanf(key, "entry %d", &index); err != nil || log == nil || n.States[key] != "" {
		return n.States[key]
	}
	base, _ := strconv.Atoi(log[1]) // 0 if the text has none
	last, _ := strconv.Atoi(log[2])
	terms := strings.Fields(log[3])
	position := index - max(base, last-len(terms)) - 1
	switch {
	case index <= base:
		return "in the snapshot"
	case position < 0 || position >= len(terms):
		return ""
	}
	return terms[position]
}

func TestDisagreementsOfASentenceAndItsPicture(t *testing.T) {
	nodes := []tracetest.Node{
		{Name: "server 0", States: map[string]string{"term": "4", "log": "snapshot up to 6, terms 2 3"}},
		{Name: "peer 1", States: map[string]string{"successors": "12, 14"}},
	}
	for sentence, want := range map[string]int{
		"server 0 is in term 4; it should be in term 0":                     0,
		"server 0 is in term 40; it should be in term 0":                    1,
		"server 0, whose last saved entry has index 8 and term 3, voted":    0,
		"server 0, whose last saved entry has index 7 and term 3, voted":    1,
		"server 0, whose last saved entry has index 9 and term 3, voted":    1,
		"node 1's successors are 12, 14; expected 4":                        0,
		"node 1's successors are 4; expected 12, 14":                        1,
		"their first live successors are 1→14 1→2 7→1":                      2,
		"server 0 sent more than the budget, which no picture can refute 3": 0,
	} {
		require.Len(t, disagreements(sentence, nodes), want, sentence)
	}
}

var usesBrowser = flag.Bool("pictures.browser", true, "also look at one picture of each kind of sentence in a browser")

// A viewer looks at pictures in one browser.
type viewer struct {
	browser *browsertest.Browser // nil without one
	seen    map[string]bool      // the forms of the sentences whose pictures it has seen
}

func newViewer(t *testing.T) *viewer {
	v := &viewer{seen: make(map[string]bool)}
	if *usesBrowser && browsertest.IsInstalled() {
		v.browser = browsertest.Open(t)
	}
	return v
}

// visibleNodes returns the nodes of the picture as JSON, with the states that are visible without scrolling.
const visibleNodes = `(() => {
	const all = (selector, e = document) => [...e.querySelectorAll(selector)];
	const own = (e) => e.firstChild?.textContent.trim() ?? "";
	const isInView = (e) => {
		const box = e.getBoundingClientRect(), top = document.elementFromPoint(box.right - 2, box.bottom - 2);
		return box.width > 0 && !!top && (e.contains(top) || top.contains(e)) && box.bottom <= innerHeight;
	};
	const nodes = runOf(read(document.getElementById("data").textContent)).run.names.map((Name) => ({Name, States: {}}));
	for (const place of all(".stage .place")) {
		const title = place.querySelector("title").textContent;
		const node = nodes.find((n) => (title + ",").startsWith(n.Name + ","));
		node.Down = place.matches(".down");
		node.States.term = title.match(/, term (\d+)/)?.[1] ?? "0";
		if (place.matches(".away")) node.States.successors = "none";
	}
	for (const table of all(".stage table")) {
		const [head, ...rows] = all("tr", table), keys = [...head.children].map(own);
		for (const row of rows) {
			const states = nodes.find((n) => n.Name === own(row.firstChild))?.States ?? {};
			[...row.children].forEach((cell, i) => {
				if (i === 0 || !isInView(cell)) return;
				if (table.matches(".logs")) states["entry " + parseInt(keys[i])] = own(cell.querySelector(".entry") ?? cell);
				else states[keys[i]] = cell.textContent.trim();
			});
		}
	}
	return JSON.stringify(nodes);
})()`

// check checks that a browser shows the values of a failure's sentence, unless it has seen such a sentence before.
func (v *viewer) check(t *testing.T, p picture) {
	if v.browser == nil || v.seen[p.failure.Form] || valuesStatedIn(p.failure.Text) == nil {
		return
	}
	v.seen[p.failure.Form] = true
	page := v.browser.Open(t, browsertest.FileURL(p.file, ""), 1280, 800)
	page.Click("#moment")
	page.Until(`!!document.querySelector(".stage .place")`)
	var nodes []tracetest.Node
	require.NoError(t, json.Unmarshal([]byte(page.Eval(visibleNodes).(string)), &nodes))
	if !assert.Empty(t, disagreements(p.failure.Text, nodes), "in the browser") {
		page.Keep("picture.png")
	}
}
