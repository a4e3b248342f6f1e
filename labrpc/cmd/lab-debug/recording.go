package main

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A replay repeats a test's messages without the test's code, so it may end differently. The command then opens the
// recording of the test's own run instead, so that a failure's sentence is never shown beside another run.

// A recording is the diagram of the test's own run.
type recording struct {
	page     []byte
	headline string // of its failure; "" if the run has passed
	remark   string // why no schedule can repeat the run; "" if one may
}

// recordingPath is the path of the recording's page. The replay is at the root.
const recordingPath = "recording"

// mostSteps is the length of the longest replay that opens first. Each change of a run takes all its steps again.
const mostSteps = 5000

// maxShortening is the real time after which the search for a short run ends.
const maxShortening = 20 * time.Second

// open serves a recording, and loads the replay or a short run if there is one. It tells the student what it has chosen,
// and returns the path of the page to open.
func (s *server) open(r recording, out io.Writer) (path string) {
	fmt.Fprintln(out, cmp.Or(r.headline, "The test passes."))
	preface := trace.Preface{Text: r.remark}
	isLong := trace.WindowOf(r.page).Before > 0
	switch {
	case r.remark != "":
	case !isLong && s.replays(r.headline):
		preface.Text = "This is the recording of the test's run."
		preface.Link = "Open the replay, which you can change and save."
		s.serveRecording(r.page, preface)
		if len(s.first.Steps) <= mostSteps {
			return ""
		}
		return recordingPath
	default:
		preface.Text = "This is the recording of the test's run. You can step through it, but you can't change it."
		if r.headline != "" {
			preface.Link = s.loadShortRun(r.headline, out)
		}
	}
	fmt.Fprintln(out, preface.Text)
	if preface.Link != "" {
		fmt.Fprintln(out, "The page links to a short run, which you can change and save.")
	}
	s.serveRecording(r.page, preface)
	return recordingPath
}

// replays loads the replay of the test's script, and reports whether it ends with the same headline.
func (s *server) replays(headline string) bool {
	if s.load() != nil || s.verdict.Panics || headlineOf(s.verdict.Failure) != headline {
		return false
	}
	return headline == "" || s.filmFirst() == headline
}

// filmFirst runs the first schedule as the page would, and keeps the result for it. It returns the failure's headline.
func (s *server) filmFirst() string {
	a, err := s.ask(order.Request{Seed: s.first.Seed, Steps: s.first.Steps, Film: true, Watch: true})
	if err != nil || a.Crash != "" {
		return ""
	}
	s.firstRun = &a
	return headlineOf(a.Failure)
}

// loadShortRun looks for the short run that lab test shows, and makes it the first schedule. It returns the text of a
// link to it, or "" if there is none.
func (s *server) loadShortRun(headline string, out io.Writer) (link string) {
	s.compiled = s.readCode()
	if _, err := s.program.Ask(order.Request{Steps: []explore.Step{{Kind: explore.Wait}}}); err != nil {
		return "" // the test's nodes can't follow schedules
	}
	fmt.Fprintln(out, "Looking for a short run …")
	a, err := s.program.Ask(order.Request{
		Seed:   s.program.Seed,
		Script: true,
		Pauses: s.pauses,
		Shrink: order.ShortBudget,
		Limit:  maxShortening,
		Watch:  true,
	})
	if err != nil || !a.IsShort() || a.Failed < a.Repeated {
		return ""
	}
	s.first = simtest.Schedule{Test: s.program.Test, Seed: a.Seed, Steps: a.Steps}
	s.first.About = "This is a short run with the test's nodes. The test's own run failed with: " + headline
	s.verdict = verdict{Failure: a.Failure}
	s.differs = false
	if s.filmFirst() == "" {
		return ""
	}
	return fmt.Sprintf("Open a short run that violates %s, which you can change and save.", s.firstRun.Failure.Rule)
}

func headlineOf(f *result.Failure) string {
	if f == nil {
		return ""
	}
	return f.Headline()
}

// serveRecording adds the page of the recording. The preface's link leads to the first schedule.
func (s *server) serveRecording(page []byte, preface trace.Preface) {
	s.hasRecording = true
	s.Handle("GET /"+recordingPath, func(w http.ResponseWriter, r *http.Request) error {
		linked := preface
		linked.Address = "./?key=" + url.QueryEscape(r.URL.Query().Get("key"))
		return writeDiagram(w, trace.WithPreface(page, linked))
	})
}
