package commits

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A story describes a repository. Times are hours since the deadline. The two late days end at 24 and 48, when
// submissions close, and the clone is read at 100. Every history starts with commit s, which adds the stubs at -90.
type story struct {
	rule string

	// commits lists "ID DATE", separated by semicolons. Each commit is based on the previous one and has new files, unless
	// on=PARENTS or files=ID says otherwise. The other settings are written=DATE, branch=NAME and cut=yes. HEAD is the last
	// commit that doesn't name a branch.
	commits string

	// fetches and gradings list "ID FIRST LAST", where _ is an empty repository. The settings are url, branch and files.
	fetches, gradings string

	with []setting
	want string // see summary
}

type setting func(*Facts)

var deadline = time.Date(2020, 11, 10, 17, 0, 0, 0, time.UTC)

func hour(n float64) time.Time { return deadline.Add(time.Duration(n * float64(time.Hour))) }

// An entry holds the words of one commit or observation.
type entry []string

func entries(list string) (all []entry) {
	for text := range strings.SplitSeq(list, ";") {
		if words := strings.Fields(text); len(words) > 0 {
			all = append(all, words)
		}
	}
	return all
}

func (e entry) get(key, otherwise string) string {
	for _, word := range e {
		if value, ok := strings.CutPrefix(word, key+"="); ok {
			return value
		}
	}
	return otherwise
}

func parseHour(text string) time.Time {
	n, err := strconv.ParseFloat(text, 64)
	if err != nil {
		panic(err)
	}
	return hour(n)
}

func (s story) facts() Facts {
	f := Facts{Rule: Best}
	f.Periods = []Period{{End: hour(0)}, {Day: 1, End: hour(24)}, {Day: 2, End: hour(48)}, {Day: 3, End: Never, IsClosed: true}}
	f.ReadAt = hour(100)
	previous := ""
	for _, e := range entries("s -90 files=none;" + s.commits) {
		n := e.node(previous)
		parent := f.Graph.Find(n.FirstParent())
		n.HasWork = n.Version != NoWork && (parent == nil || parent.Version != n.Version)
		if n.Branches == nil {
			f.Head = n.ID
		}
		f.Graph = slices.Insert(f.Graph, 0, n)
		previous = n.ID
	}
	f.Fetches = spans(s.fetches)
	f.Gradings = spans(s.gradings)
	grade(&f, f.Head)
	for _, set := range s.with {
		set(&f)
	}
	f.Branches = f.Graph.BranchesOutside(f.Head)
	return f
}

func (e entry) node(previous string) Node {
	n := Node{
		Ref:        Ref{ID: e[0], At: parseHour(e[1])},
		AuthoredAt: parseHour(e.get("written", e[1])),
		Version:    e.get("files", e[0]),
		IsCut:      e.get("cut", "") != "",
	}
	n.WrittenAt = earlier(n.At, n.AuthoredAt)
	if parents := e.get("on", previous); parents != "" {
		n.Parents = strings.Split(parents, ",")
	}
	if name := e.get("branch", ""); name != "" {
		n.Branches = []Branch{{Name: name, Commit: n.ID, IsDefault: name == "main"}}
	}
	main, helper, hasHelper := strings.Cut(n.Version, "+") // as in files=a+b
	n.Work = map[string]string{"raft.go": main}
	if main == NoWork {
		n.Stubs = []string{"raft.go"}
		clear(n.Work)
	}
	if hasHelper {
		n.Work["helper.go"] = helper
	}
	return n
}

func spans(list string) (all []Span) {
	for _, e := range entries(list) {
		all = append(all, Span{
			Commit:  strings.Trim(e[0], "_"),
			First:   parseHour(e[1]),
			Last:    parseHour(e[2]),
			URL:     e.get("url", ""),
			Branch:  e.get("branch", "main"),
			Version: e.get("files", ""),
		})
	}
	return all
}

// grade sets f.Graded as package intake does.
func grade(f *Facts, id string) {
	f.Graded = History{Commit: f.Graph.Find(id).Ref}
	OriginOf(f.Graph, id).AddTo(&f.Graded, newTimeline(*f).PeriodOf)
}

// summary lists the options as ID@TIME, and then each doubt with the options that would count instead. A time such as 24+
// is one second after a cutoff.
func summary(d Decision) string {
	at := func(id string, t time.Time) string {
		return fmt.Sprint(id, "@", t.Truncate(time.Minute).Sub(deadline).Hours(), strings.Repeat("+", t.Second()))
	}
	list := func(options []Option) (words []string) {
		for _, o := range options {
			words = append(words, at(o.Commit.ID, o.At))
		}
		return words
	}
	parts := []string{strings.Join(list(d.Options), " ")}
	for _, doubt := range d.Doubts {
		text := fmt.Sprint(doubt.Kind, " ", cmp.Or(doubt.Commit.ID, doubt.Detail, at("", doubt.Date)))
		if doubt.Instead != nil {
			text += ": " + strings.Join(list(doubt.Instead), " ")
		}
		parts = append(parts, text)
	}
	if d.Ignored.ID != "" {
		parts = append(parts, "ignores "+at(d.Ignored.ID, d.Ignored.At))
	}
	for _, b := range d.Unmerged {
		parts = append(parts, "branch "+b.Name)
	}
	return strings.Join(parts, "; ")
}

func newest(f *Facts) { f.Rule = Newest }

func unreadable(f *Facts) { f.Unreadable, f.Graph = "damaged", nil }

func empty(f *Facts) { f.Head, f.Graph, f.Graded = "", nil, History{} }

func neverCloses(f *Facts) { f.Periods[3].IsClosed = false }

func unsearched(f *Facts) {
	f.Graded.Unsearched = "damaged"
	Origin{Since: f.Graph.Find(f.Head)}.AddTo(&f.Graded, newTimeline(*f).PeriodOf)
	unreadable(f)
}

func notMerged(f *Facts) {
	f.Unmerged = "origin/main"
	f.Graded.Doubts = append(f.Graded.Doubts, Doubt{Kind: Unmerged})
}

func readAt(n float64) setting { return func(f *Facts) { f.ReadAt = hour(n) } }

func pulledAt(n float64) setting { return func(f *Facts) { f.PulledAt = hour(n) } }

func classFetchedAt(n float64) setting { return func(f *Facts) { f.ClassFetchedAt = hour(n) } }

func handedIn(n float64) setting { return func(f *Facts) { f.HandedIn = hour(n) } }

func head(id string) setting {
	return func(f *Facts) {
		f.Head = id
		grade(f, id)
	}
}

// revision names a commit for the whole class.
func revision(id string) setting {
	return func(f *Facts) {
		f.Rule = Forced
		grade(f, id)
	}
}

// forced names a commit for one student.
func forced(id string) setting {
	return func(f *Facts) {
		revision(id)(f)
		f.IsPersonal = true
	}
}

func accepted(id string, at float64) setting {
	return func(f *Facts) { f.OnTime = &Accepted{Commit: id, Version: id, At: hour(at)} }
}

func stored(kind Kind, id string) setting {
	return func(f *Facts) { f.Earlier = append(f.Earlier, Doubt{Kind: kind, Commit: Ref{ID: id}}) }
}
