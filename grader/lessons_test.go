package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/testsupport/browsertest"
)

// A release has the lessons of its parts, and its first page lists them.
func TestAReleaseHasTheLessonsOfItsParts(t *testing.T) {
	runnertest.Slow(t)
	dir := siteOf(t, "labs: {lab4-raft: {parts: {4A: {}, 4B: {}, 4P: {}}}}")
	want := []string{"lab4-missing-entry.html", "lab4-figure-8.html", "lab4-second-proposer.html"}

	var released, listed []string
	for _, page := range lessonsIn(t, dir) {
		released = append(released, filepath.Base(page))
	}
	require.ElementsMatch(t, want, released)
	link := regexp.MustCompile(`"lesson"><a href="handouts/lessons/([^"]+)"`)
	for _, m := range link.FindAllStringSubmatch(runnertest.ReadText(t, filepath.Join(dir, "index.html")), -1) {
		listed = append(listed, m[1])
	}
	require.Equal(t, want, listed)
}

func lessonsIn(t *testing.T, site string) []string {
	pages, err := filepath.Glob(filepath.Join(site, "handouts", "lessons", "*.html"))
	require.NoError(t, err)
	require.NotEmpty(t, pages)
	return pages
}

// flawsOfAStop returns a line for each thing that makes the current stop of a lesson hard to read.
const flawsOfAStop = `(() => {
	const flaws = [], svg = document.querySelector(".stage svg"), frame = svg.getBoundingClientRect();
	const all = (selector) => [...document.querySelectorAll(selector)], box = (e) => e.getBoundingClientRect();
	if (document.documentElement.scrollWidth > innerWidth) flaws.push("the page is too wide");
	if (innerWidth > 1000 && box(document.querySelector(".stage")).bottom > innerHeight) flaws.push("it is too high");
	const buttons = box(document.querySelector("main > nav")), bottom = box(document.querySelector(".stage")).bottom;
	if (innerWidth < 600 && bottom > buttons.top) flaws.push("the buttons cover " + (bottom - buttons.top) + "px");
	const caption = parseFloat(getComputedStyle(document.querySelector(".caption")).fontSize);
	if (caption < innerWidth / 90) flaws.push("the caption is too small for the screen");
	for (const e of all(".stage .message")) {
		const width = (selector) => e.querySelector(selector).getBBox().width;
		if (width("text") >= width("rect")) flaws.push("wider than its box: " + e.textContent);
	}
	if (document.querySelector(".rest").textContent) flaws.push("a message has no room");
	if (!svg.getAttribute("aria-label").includes(". ")) flaws.push("the drawing has no description");
	for (const e of all(".rows, .entry small")) {
		if (e.scrollWidth > e.clientWidth) flaws.push("cut off: " + e.textContent);
	}
	for (const e of all(".stage svg text")) {
		if (parseFloat(getComputedStyle(e).fontSize) * svg.getScreenCTM().a < 12) flaws.push("small: " + e.textContent);
		if (box(e).left < frame.left || box(e).right > frame.right) flaws.push("outside: " + e.textContent);
	}
	const labels = all(".stage .note, .stage .message"), slack = 3;
	const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack &&
		Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;
	labels.forEach((a, i) => {
		for (const b of labels.slice(0, i)) {
			if (overlap(box(a), box(b))) flaws.push(a.textContent + " covers " + b.textContent);
		}
	});
	return flaws.join("\n");
})()`

// Each lesson plays from a file to its end: with the keyboard on a laptop, with a remote on a projector, and with the
// button on two phones in dark mode. The flag -update draws the picture of the README again.
func TestCostlyLessonsInABrowser(t *testing.T) {
	if !*update {
		runnertest.Costly(t)
	}
	b := browsertest.Open(t)
	dir := siteOf(t, allLabs)
	waitFor := func(p *browsertest.Tab, stop int) {
		p.Until(fmt.Sprintf(`document.querySelector("main").dataset.stop === "%d"`, stop))
	}
	for _, page := range lessonsIn(t, dir) {
		name := strings.TrimSuffix(filepath.Base(page), ".html")
		var pictures struct{ Stops []json.RawMessage }
		text := runnertest.ReadText(t, filepath.Join("..", "handouts", "lessons", name+".pictures.json"))
		require.NoError(t, json.Unmarshal([]byte(text), &pictures))
		stops := len(pictures.Stops) + 2 // the question and the command

		play := func(t *testing.T, p *browsertest.Tab, theme string, forwards func()) {
			p.Do("Emulation.setEmulatedMedia", map[string]any{"features": []map[string]string{
				{"name": "prefers-color-scheme", "value": theme},
				{"name": "prefers-reduced-motion", "value": "reduce"},
			}})
			damaged := 0
			for stop := 1; stop <= stops; stop++ {
				waitFor(p, stop)
				require.Contains(t, p.Text("[role=status]"), fmt.Sprintf("%d of %d", stop, stops))
				require.Empty(t, p.Eval(flawsOfAStop), "stop %d", stop)
				if p.Count(".stage svg .damaged") > 0 {
					damaged++
				}
				forwards()
			}
			require.Equal(t, 1, damaged, "stops that show the damage")
			require.Contains(t, p.Text("[role=status]"), "lab debug")
			require.Empty(t, p.Complaints())
		}
		t.Run(name+" on a laptop", func(t *testing.T) {
			p := b.Open(t, browsertest.FileURL(page, ""), 1366, 768)
			play(t, p, "light", func() { p.Key("ArrowRight") })
		})
		t.Run(name+" on a projector", func(t *testing.T) {
			p := b.Open(t, browsertest.FileURL(page, ""), 1920, 1080)
			play(t, p, "light", func() { p.Key("PageDown") })
			p.Key("PageUp")
			waitFor(p, stops-1)
			p.Key(" ")
			waitFor(p, stops)
		})
		t.Run(name+" on a short phone", func(t *testing.T) {
			p := b.Open(t, browsertest.FileURL(page, ""), 390, 664)
			play(t, p, "dark", func() { p.Click("button.next") })
		})
		t.Run(name+" on a narrow phone", func(t *testing.T) {
			p := b.Open(t, browsertest.FileURL(page, ""), 360, 740)
			play(t, p, "dark", func() { p.Click("button.next") })
		})
	}

	const damage = 10 // a stop of this lesson
	figure8 := filepath.Join(dir, "handouts", "lessons", "lab4-figure-8.html")
	t.Run("messages that move", func(t *testing.T) {
		p := b.Open(t, browsertest.FileURL(figure8, fmt.Sprint("#", damage-1)), 1366, 768)
		waitFor(p, damage-1)
		p.Key("ArrowRight")
		waitFor(p, damage)
		require.Empty(t, p.Eval(flawsOfAStop))
		require.Empty(t, p.Complaints())
	})
	t.Run("a screen reader", func(t *testing.T) {
		p := b.Open(t, browsertest.FileURL(figure8, fmt.Sprint("#", damage)), 1120, 720)
		waitFor(p, damage)
		if *update {
			require.NoError(t, os.WriteFile("docs/lesson.png", []byte(p.Keep("lesson.png")), 0o644))
		}
		description := p.Eval(`document.querySelector(".stage [role=img]").getAttribute("aria-label")`)
		require.Contains(t, description, "Server 2, term 4, leader")
		auditor := browsertest.NewAuditor(t)
		for _, theme := range []string{"light", "dark"} {
			p.Theme(theme)
			require.Empty(t, auditor.Serious(p), theme)
		}
	})
	t.Run("without scripts", func(t *testing.T) {
		p := b.Open(t, browsertest.FileURL(figure8, ""), 360, 740)
		p.Do("Emulation.setScriptExecutionDisabled", map[string]any{"value": true})
		p.Reload()
		require.Zero(t, p.Count(".stage"))
		require.Contains(t, p.Text("main"), "A committed command is lost.")
	})
}
