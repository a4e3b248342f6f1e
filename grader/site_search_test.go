package main

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/testsupport/browsertest"
)

func TestTheSearchIndexHasOnlyReleasedLabs(t *testing.T) {
	ci.Editorial(t)
	runnertest.Slow(t)
	index := runnertest.ReadText(t, siteOf(t, "labs: {lab1-clocks: {}}"), "search-index.js")
	require.Contains(t, index, "LamportRules")
	laterLab := regexp.MustCompile(`lab[2-5]-|Test\w+[2-5][A-Z]\b|\b[2-5][A-Z]: |AtMostOneHolder|OneVotePerTerm`)
	require.Empty(t, laterLab.FindAllString(index, -1))
}

// search types a query and returns the addresses of the results, relative to the site's folder.
func search(p *browsertest.Tab, query string) []string {
	const script = `{
		const input = document.querySelector(".search input");
		input.value = %q;
		input.dispatchEvent(new Event("input"));
		[...document.querySelectorAll(".search li a")].map(a => a.href.split("/site/").pop()).join(" ");
	}`
	return strings.Fields(p.Eval(fmt.Sprintf(script, query)).(string))
}

// namesInHandouts returns the site's pages that define each rule, and those that name each test. It reads the Markdown
// itself, so that it doesn't share a mistake with the index.
func namesInHandouts(t *testing.T) (rules, tests map[string][]string) {
	ruleTable := regexp.MustCompile(`(?m)^\| (?:rule|Failure) \|.*\n(?:\|.*\n)+`)
	ruleName := regexp.MustCompile("`(\\w+)`")
	testName := regexp.MustCompile(`\bTest\w+\d[A-Z]\b`)
	rules, tests = make(map[string][]string), make(map[string][]string)
	for file, text := range ourCourse(t).Tree {
		if path.Dir(file) != "handouts" || path.Ext(file) != ".md" {
			continue
		}
		page := strings.TrimSuffix(file, ".md") + ".html"
		for row := range strings.Lines(strings.Join(ruleTable.FindAllString(string(text), -1), "")) {
			for _, m := range ruleName.FindAllStringSubmatch(strings.Split(row, "|")[1], -1) {
				rules[m[1]] = append(rules[m[1]], page)
			}
		}
		for _, test := range testName.FindAllString(string(text), -1) {
			tests[test] = append(tests[test], page)
		}
	}
	return rules, tests
}

// releasedTests returns the names of the tests in the labs' folders.
func releasedTests(t *testing.T) (names []string) {
	testFile := regexp.MustCompile(`^lab\d[^/]*/\w+_test\.go$`)
	declaration := regexp.MustCompile(`(?m)^func (Test\w+)\(t `)
	for file, text := range ourCourse(t).Tree {
		if testFile.MatchString(file) {
			for _, m := range declaration.FindAllSubmatch(text, -1) {
				names = append(names, string(m[1]))
			}
		}
	}
	return names
}

// firstPages returns the pages of the first n addresses.
func firstPages(addresses []string, n int) (pages []string) {
	for _, address := range addresses[:min(n, len(addresses))] {
		page, _, _ := strings.Cut(address, "#")
		pages = append(pages, page)
	}
	return pages
}

func TestCostlyFindingThingsOnTheSite(t *testing.T) {
	runnertest.Costly(t)
	b := browsertest.Open(t)
	dir := siteOf(t, allLabs)
	open := func(t *testing.T, page string, width int) *browsertest.Tab {
		return b.Open(t, browsertest.FileURL(filepath.Join(dir, page), ""), width, 768)
	}
	openSearch := func(t *testing.T, width int) *browsertest.Tab {
		p := open(t, "index.html", width)
		p.Click(".search input")
		p.Until("window.searchIndex")
		return p
	}

	t.Run("every rule and test", func(t *testing.T) {
		p := openSearch(t, 1366)
		rules, tests := namesInHandouts(t)
		require.NotEmpty(t, rules)
		require.NotEmpty(t, tests)
		for rule, pages := range rules {
			found := search(p, rule)
			require.ElementsMatch(t, pages, firstPages(found, len(pages)), rule)
			for _, address := range found[:len(pages)] {
				page, id, _ := strings.Cut(address, "#")
				require.Contains(t, runnertest.ReadText(t, dir, page), fmt.Sprintf("<tr id=%q", id), rule)
			}
		}
		for test, pages := range tests {
			found := firstPages(search(p, test), 1)
			require.NotEmpty(t, found, test)
			require.Subset(t, pages, found, test)
		}
		t.Logf("found %d rules and %d tests", len(rules), len(tests))
		require.Equal(t, "handouts/lab5-kvraft.html#linearizability", search(p, "Linearizable")[0], "it has no row")
		search(p, "everyeventcounts")
		require.Contains(t, p.Text(".search li:nth-child(1) small"), "1C")
		require.Contains(t, p.Text(".search li:nth-child(2) small"), "1D")
	})
	t.Run("terms", func(t *testing.T) {
		p := openSearch(t, 1366)
		for term, place := range map[string]string{
			"commit index":   "lab4-log.html#4b-log-replication",
			"commitIndex":    "lab4-log.html#4b-log-replication",
			"fencing tokens": "models.html#why-a-lock-needs-a-fencing-token",
			"finger table":   "lab3-ring.html#the-finger-table",
			"TestSixJoins3C": "lab3-ring.html#joining",
			"Figure 8":       "lessons/lab4-figure-8.html",
			"PackageState":   "testing.html#fold-what-is-allowed-and-what-is-not",
			"MissingUnlock":  "testing.html#fold-what-is-allowed-and-what-is-not",
		} {
			require.Contains(t, []int{0, 1, 2}, slices.Index(search(p, term), "handouts/"+place), term)
		}
		for _, odd := range []string{"", "(*[\\", "<img src=xyzzy>"} {
			require.Empty(t, search(p, odd), odd)
		}
		require.Empty(t, p.Complaints())
	})
	t.Run("every released test leads to its part", func(t *testing.T) {
		p := openSearch(t, 1366)
		_, named := namesInHandouts(t)
		tests := releasedTests(t)
		require.NotEmpty(t, tests)
		for _, test := range tests {
			if named[test] == nil {
				require.NotEmpty(t, search(p, "--- FAIL: "+test+" (0.01s)"), test)
				require.Regexp(t, "^"+test[len(test)-2:]+": ", p.Text(".search li b"), test)
			}
		}
	})
	t.Run("what students type", func(t *testing.T) {
		p := openSearch(t, 1366)
		const twoHolders = "AtMostOneHolder violated at 0.000s: process 2 got the lock while process 1 held it"
		for _, c := range []struct{ query, first string }{
			{twoHolders, "lab2-lock.html#rule-AtMostOneHolder"},
			{"── TestHolderDies2D ── " + twoHolders, "lab2-member.html#rule-AtMostOneHolder"},
			{"2D Agreement violated at 12.5s", "lab2-member.html#rule-Agreement"},
			{"WARNING: DATA RACE", "testing.html#rule-DataRace"},
			{"WARNING: DATA RACE Write at 0x00c0001 by goroutine 9: raft.(*Raft).Start()", "testing.html#rule-DataRace"},
			{"panic: nil map " + strings.Repeat("raft.go:12 +0x1d ", 2000), "testing.html#rule-HandlerPanic"},
			{"FAIL  TestSixJoins3C/seed=4", "lab3-ring.html#joining"},
			{"How do I submit?", "testing.html#submitting"},
			{"what's a fencing token", "models.html#why-a-lock-needs-a-fencing-token"},
			{"xyzzy backtracking", "lab4-log.html#the-leader"},
		} {
			found := search(p, c.query)
			require.NotEmpty(t, found, c.first)
			require.Equal(t, "handouts/"+c.first, found[0], "%.80s", c.query)
		}
		for query, place := range map[string]string{
			"test hangs":                   "rule-StoppedClock",
			"infinite loop":                "rule-BusyLoop",
			"concurrent map writes":        "rule-DataRace",
			"nil pointer dereference":      "rule-HandlerPanic",
			"flaky test":                   "when-a-seed-repeats-a-run",
			"fails only on the autograder": "what-lab-test-tries",
			"how to hand in":               "submitting",
		} {
			require.Contains(t, []int{0, 1, 2}, slices.Index(search(p, query), "handouts/testing.html#"+place), query)
		}
		for american, british := range map[string]string{
			"stabilize":       "stabilise",
			"neighbors":       "neighbours",
			"synchronization": "synchronisation",
			"linearizability": "linearisability",
			"acknowledgment":  "acknowledgement",
		} {
			require.NotEmpty(t, search(p, american), american)
			require.Equal(t, search(p, british), search(p, american), american)
		}
		require.Empty(t, p.Complaints())
	})
	t.Run("a course with two labs and deadlines", func(t *testing.T) {
		p := b.Open(t, browsertest.FileURL(filepath.Join(siteOf(t, twoLabs), "index.html"), ""), 1366, 768)
		p.Click(".search input")
		p.Until("window.searchIndex")
		require.Equal(t, []string{"handouts/lab5-kvraft.html"}, firstPages(search(p, "when is lab 5 due?"), 1))
		require.Regexp(t, `Due .*16.*23:59`, p.Text(".search li span"))
		require.Empty(t, search(p, "TestSixJoins3C"))
	})
	t.Run("no results", func(t *testing.T) {
		p := openSearch(t, 1366)
		search(p, "leader")
		require.Zero(t, p.Count(".search [role=status] a"))
		require.Empty(t, search(p, "what is xyzzy"))
		p.Key("ArrowDown")
		p.Key("Enter")
		p.Until(`location.pathname.endsWith("/handouts/testing.html") && document.querySelector("#submitting")`)
	})
	t.Run("answers", func(t *testing.T) {
		p := openSearch(t, 1366)
		for _, answer := range []string{
			"almost every key has to move",
			"server 1 wrote its vote to disk",
			"a number that grows with each new coordinator",
		} {
			search(p, answer)
			require.NotContains(t, p.Text(".search ol"), answer)
		}
		for _, query := range []string{"what is consistent hashing?", "consistent hashing"} { // only an answer has it
			require.Regexp(t, `^handouts/lab3-ring.html#fold-answer`, search(p, query)[0])
		}
		p.Click(".search li a")
		p.Until(`document.querySelector("details[open] > :target")?.parentElement.textContent.includes("consistent hashing")`)
	})
	t.Run("keyboard", func(t *testing.T) {
		p := open(t, "handouts/quiz/lab1-clocks.html", 1366)
		require.Nil(t, p.Eval("window.searchIndex"), "the index should load on first use")
		p.Key("/")
		p.Do("Input.insertText", map[string]any{"text": "EveryEventCounts"})
		p.Until(`document.querySelector(".search a")`)
		p.Key("Escape")
		require.Equal(t, 1, p.Count(".results[hidden]"))
		for _, key := range []string{"ArrowDown", "ArrowDown", "Enter"} {
			p.Key(key)
		}
		p.Until(`location.pathname.endsWith("/lab1-vector.html") && document.querySelector("tr:target").checkVisibility()`)
		p.Eval("setTimeout(() => history.back())")
		p.Until(`location.pathname.includes("/quiz/") && document.querySelector(".search input").value === "EveryEventCounts"`)
		require.Empty(t, p.Complaints())
	})
	t.Run("a test's name can be selected, and leads to its source", func(t *testing.T) {
		p := open(t, "handouts/lab2-lock.html", 1366)
		const link = `a[href$="#TestSecondClientWaits2A"]`
		name := fmt.Sprintf("document.querySelector(%q).previousSibling", link)
		p.Eval(name + `.scrollIntoView({block: "center"})`)
		at := p.Eval(name + ".getBoundingClientRect().toJSON()").(map[string]any)
		for _, kind := range []string{"mousePressed", "mouseReleased"} {
			p.Do("Input.dispatchMouseEvent", map[string]any{
				"type": kind, "button": "left", "clickCount": 2, "x": at["x"].(float64) + 20, "y": at["y"].(float64) + 8,
			})
		}
		require.Equal(t, "TestSecondClientWaits2A", p.Eval("getSelection().toString()"))
		p.Keep("name.png")
		p.Click(link)
		p.Until(`document.querySelector("pre :target")?.id === "TestSecondClientWaits2A"`)
		p.Keep("source.png")
	})
	t.Run("phone", func(t *testing.T) {
		p := openSearch(t, 390)
		firstPage := len(search(p, "leader"))
		require.Equal(t, 390.0, p.Eval("document.documentElement.scrollWidth"))
		p.Eval(`document.querySelector(".search button").click()`)
		require.Greater(t, p.Count(".search a"), firstPage)
		search(p, "common mistakes 4B")
		p.Click(".search a")
		p.Until(`document.querySelector("details[open] > :target")`)
	})
	t.Run("accessibility", func(t *testing.T) {
		auditor := browsertest.NewAuditor(t)
		for theme, width := range map[string]int{"light": 1366, "dark": 390} {
			p := openSearch(t, width)
			p.Theme(theme)
			search(p, "commit index")
			p.Keep(theme + ".png")
			require.Empty(t, auditor.Serious(p), theme)
		}
	})
	t.Run("the contents start on a laptop's screen", func(t *testing.T) {
		for _, page := range []string{"lab3-ring", "lab4-log", "lab5-service"} {
			p := open(t, "handouts/"+page+".html", 1366)
			require.Less(t, p.Eval(`document.querySelector(".menu p").getBoundingClientRect().bottom`), 768.0, page)
		}
	})
	t.Run("a missing index", func(t *testing.T) {
		require.NoError(t, os.Remove(filepath.Join(dir, "search-index.js")))
		p := open(t, "index.html", 1366)
		search(p, "leader")
		p.Until(`document.querySelector(".search [role=status]").textContent.includes("search-index.js")`)
	})
}
