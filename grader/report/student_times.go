package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// A stored time has lost the name of its zone, and the staff may be anywhere. So every page converts its times to the
// course's zone.

func (r *Report) zone() *time.Location { return cmp.Or(r.Zone, time.Local) }

// Time formats a time in the course's zone.
func (r *Report) Time(at time.Time) string { return format.Time(at.In(r.zone())) }

// Signature returns a phrase such as "by ada on 2026-11-30 22:10 UTC". It leaves out what isn't known.
func (r *Report) Signature(by string, when time.Time) string {
	text := ""
	if by != "" {
		text = "by " + by
	}
	if !when.IsZero() {
		text += " on " + r.Time(when)
	}
	return strings.TrimSpace(text)
}

// inZone returns a result whose commits and documents have their times in the course's zone. It doesn't change g.
func (r *Report) inZone(g *marks.Grade) *marks.Grade {
	if r.Zone == nil {
		return g
	}
	g = g.Clone()
	var times []*time.Time
	if c := g.Choice; c != nil {
		c.Doubts = slices.Clone(c.Doubts)
		times = append(times, &c.ClosesAt, &c.Newer.At)
		for i := range c.Candidates {
			times = append(times, &c.Candidates[i].Commit.At, &c.Candidates[i].SeenAt)
		}
		for i := range c.Doubts {
			times = append(times, &c.Doubts[i].Date, &c.Doubts[i].OthersAt)
		}
	}
	g.Marks = slices.Clone(g.Marks)
	for i, m := range g.Marks {
		if m.Document != nil {
			d := new(*m.Document)
			g.Marks[i].Document, d.Later = d, slices.Clone(d.Later)
			times = append(times, &d.At, &d.Commit.At)
			for j := range d.Later {
				times = append(times, &d.Later[j].At)
			}
		}
	}
	for _, at := range times {
		if !at.IsZero() {
			*at = at.In(r.Zone)
		}
	}
	return g
}
