package grading

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// This file draws a term, and works out its grades from the manual's rules. It uses none of the grader's code.

// A modelTerm holds a term's rules and everything that its students did.
type modelTerm struct {
	isGit     bool
	budget    int
	perDay    int // in percent; 0 for "all"
	until     int // in days; 0 for never
	students  []string
	deadlines []*modelDeadline
	exam      map[string]int // out of 80
}

// A modelDeadline is worth 100 points.
type modelDeadline struct {
	lab   string
	parts []string
	tests map[string]int // the points of each
	style int            // the points for marked work, or 0; without tests, it is a design
	limit int            // of free days
	at    time.Time
	teams []*modelTeam
}

// A modelTeam is a submission. A student who is in no team submits nothing.
type modelTeam struct {
	name      string
	members   []string
	versions  []modelVersion // the oldest first; an upload has only one
	extension int            // in days
	style     float64
	credited  map[string]bool // the tests for which the staff have given full points
	returned  map[string]int  // by part: the points that they have returned for data races
}

type modelVersion struct {
	at    time.Time
	fails []string

	races    bool // every test that passes finds a data race
	isBlank  bool // it has only the stubs
	wasFinal bool // a final grade was based on it
}

// A modelGrade is what a student gets at one deadline.
type modelGrade struct {
	points     float64
	used, left int
}

func drawTerm(random *rand.Rand, isGit bool) *modelTerm {
	pick := func(values ...int) int { return values[random.IntN(len(values))] }
	m := &modelTerm{
		isGit:    isGit,
		budget:   pick(1, 2, 3, 3, 5),
		perDay:   pick(0, 5, 10, 30, 60),
		until:    pick(0, 3, 4),
		students: []string{"ada", "ben", "cleo", "dan", "eva"},
		exam:     make(map[string]int),
	}
	limit := pick(1, 2, 2, 5)
	due := func(month time.Month, day int) time.Time { return time.Date(2025, month, day, 17, 0, 0, 0, time.UTC) }
	m.deadlines = []*modelDeadline{
		{lab: "lab0-toy", parts: []string{"0A"}, tests: map[string]int{"TestCountsUp0A": 50, "TestCountsForTwo0A": 50}, at: due(10, 1), limit: limit},
		{lab: "lab1-till", parts: []string{"1A", "1B", "style"}, tests: map[string]int{"TestSells1A": 70, "TestSign1B": 20}, style: 10, at: due(10, 20), limit: pick(limit, limit, 0, 3)},
		{lab: "lab0-toy", parts: []string{"0B"}, tests: map[string]int{"TestGreets0B": 100}, at: due(11, 10), limit: limit},
		{lab: "lab0-toy", parts: []string{"design"}, style: 100, at: due(9, 10), limit: limit},
	}
	for i, d := range m.deadlines {
		waiting := slices.Clone(m.students)
		random.Shuffle(len(waiting), func(a, b int) { waiting[a], waiting[b] = waiting[b], waiting[a] })
		for len(waiting) > 0 {
			size := min(pick(1, 1, 2), len(waiting))
			team := &modelTeam{name: fmt.Sprintf("team%d-%d", i, len(d.teams)), members: waiting[:size], style: d.drawMark(random)}
			team.credited, team.returned = make(map[string]bool), make(map[string]int)
			team.extension = pick(0, 0, 0, 0, 1, 2)
			team.versions = d.drawVersions(random, isGit)
			if waiting = waiting[size:]; len(d.teams) < 2 || random.IntN(6) > 0 {
				d.teams = append(d.teams, team)
			}
		}
	}
	for _, s := range m.students {
		m.exam[s] = random.IntN(81)
	}
	return m
}

func (d *modelDeadline) drawMark(random *rand.Rand) float64 {
	return float64(random.IntN(2*d.style+1)) / 2
}

// drawVersions returns an upload, or some commits of which the first is days early unless it is blank.
func (d *modelDeadline) drawVersions(random *rand.Rand, isGit bool) (all []modelVersion) {
	version := func(day int, failing float64) modelVersion {
		v := modelVersion{at: d.at.AddDate(0, 0, day).Add(-5 * time.Hour), races: random.IntN(3) == 0}
		for _, test := range slices.Sorted(maps.Keys(d.tests)) {
			if random.Float64() < failing {
				v.fails = append(v.fails, test)
			}
		}
		return v
	}
	first := -4
	switch {
	case random.IntN(5) == 0:
		first = 1 + random.IntN(2)
		all = append(all, version(first, 1))
		all[0].isBlank = true
	case isGit:
		all = append(all, version(first, 0.5))
	default:
		all = append(all, version([]int{0, 0, 1, 1, 2, 2, 3, 5}[random.IntN(8)], 0.2))
	}
	for day := max(0, first+1); isGit && day < 6; day++ {
		if random.IntN(5) < 2 {
			all = append(all, version(day, []float64{0.2, 0.3, 1}[random.IntN(3)])) // work on the next part may break everything
		}
	}
	return all
}

// lateDays returns the days that have begun since a team's deadline.
func (d *modelDeadline) lateDays(team *modelTeam, v modelVersion) (days int) {
	for v.at.After(d.at.AddDate(0, 0, team.extension+days)) {
		days++
	}
	return days
}

// isOnTime reports whether all of a student's work came before the deadline.
func (d *modelDeadline) isOnTime(student string) bool {
	return !slices.ContainsFunc(d.teams, func(team *modelTeam) bool {
		return slices.Contains(team.members, student) && d.lateDays(team, team.versions[len(team.versions)-1]) > 0
	})
}

// grades returns the grades at each deadline, by student.
func (m *modelTerm) grades() (all []map[string]modelGrade) {
	left := make(map[string]int)
	for _, s := range m.students {
		left[s] = m.budget
	}
	all = make([]map[string]modelGrade, len(m.deadlines))
	for _, d := range slices.SortedFunc(slices.Values(m.deadlines), func(a, b *modelDeadline) int { return a.at.Compare(b.at) }) {
		grades := make(map[string]modelGrade)
		for _, s := range m.students {
			grades[s] = modelGrade{left: left[s]}
		}
		for _, team := range d.teams {
			allowed := d.limit
			for _, s := range team.members {
				allowed = min(allowed, left[s])
			}
			points, used := m.best(d, team, allowed)
			for _, s := range team.members {
				left[s] -= used
				grades[s] = modelGrade{points, used, left[s]}
			}
		}
		all[slices.Index(m.deadlines, d)] = grades
	}
	return all
}

// partOf returns the part that a test belongs to.
func partOf(test string) string { return test[len(test)-2:] }

// racePenalty returns the most that data races can cost in a part, which is a fifth of its points.
func (d *modelDeadline) racePenalty(part string) (points int) {
	for test, worth := range d.tests {
		if partOf(test) == part {
			points += worth
		}
	}
	return points / 5
}

// tested returns a version's points for the tested parts.
func (d *modelDeadline) tested(team *modelTeam, v modelVersion) (points int) {
	raced := make(map[string]int) // by part
	for test, worth := range d.tests {
		if team.credited[test] || !slices.Contains(v.fails, test) {
			points += worth
		}
		if v.races && !team.credited[test] && !slices.Contains(v.fails, test) {
			raced[partOf(test)] += worth
		}
	}
	for part, worth := range raced {
		points -= max(0, min(worth, d.racePenalty(part))-team.returned[part])
	}
	return points
}

// period returns the same number for the late days that can't differ in their penalty.
func (m *modelTerm) period(d *modelDeadline, days int) int {
	if m.until > 0 && days > m.until || m.perDay == 0 {
		return days
	}
	return min(days, d.limit+(100+m.perDay-1)/m.perDay+1)
}

// best returns the result of the version that counts. That is the best among the last ones of each period and those that
// were final, or the earliest in a tie.
func (m *modelTerm) best(d *modelDeadline, team *modelTeam, allowed int) (best float64, used int) {
	best = -1
	for i, v := range team.versions {
		if d.tests == nil && i != m.design(d, team) {
			continue
		}
		days := d.lateDays(team, v)
		if i+1 < len(team.versions) && m.period(d, d.lateDays(team, team.versions[i+1])) == m.period(d, days) && !v.wasFinal {
			continue
		}
		points := team.style + float64(d.tested(team, v))
		free := min(days, allowed)
		switch {
		case m.until > 0 && days > m.until, m.perDay == 0 && days > free:
			points, free = 0, 0
		case v.isBlank && d.limit > 0:
			free = 0
		default:
			points = max(0, points-float64(m.perDay*(days-free)))
		}
		if points > best {
			best, used = points, free
		}
	}
	return max(0, best), used
}

// design returns the index of the version of a design that counts, or -1. It is the last one in the first period that has
// any, unless a repository got it after the closing time.
func (m *modelTerm) design(d *modelDeadline, team *modelTeam) int {
	i := slices.IndexFunc(team.versions, func(v modelVersion) bool { return !v.isBlank })
	if i < 0 {
		return -1
	}
	days := d.lateDays(team, team.versions[i])
	if m.isGit && (m.until > 0 && days > m.until || m.perDay == 0 && days > min(d.limit, m.budget)) {
		return -1
	}
	for i+1 < len(team.versions) && m.period(d, d.lateDays(team, team.versions[i+1])) == m.period(d, days) {
		i++
	}
	return i
}

// percent returns a student's course grade.
func (m *modelTerm) percent(student string) float64 {
	g := m.grades()
	toy, till := (g[0][student].points+g[2][student].points+g[3][student].points)/3, g[1][student].points
	return 0.5*toy + 0.3*till + 0.2*float64(m.exam[student])/80*100
}

// yaml returns the term's course.yaml.
func (m *modelTerm) yaml() string {
	rule := "per_day: all"
	if m.perDay > 0 {
		rule = fmt.Sprintf("per_day: %d%%", m.perDay)
	}
	if m.until > 0 {
		rule += fmt.Sprintf(", until: %d days", m.until)
	}
	due := func(i int) string { return m.deadlines[i].at.Format("2006-01-02 15:04") }
	return strings.Join([]string{
		"zone: UTC",
		"race_cost: 20%",
		"late: {" + rule + "}",
		fmt.Sprint("free_days: ", m.budget),
		fmt.Sprint("free_days_per_deadline: ", m.deadlines[0].limit),
		"marked: {exam: {points: 80, weight: 20}}",
		"labs:",
		fmt.Sprintf("  lab0-toy: {weight: 50, parts: {0A: {points: 100, deadline: %s}, 0B: {points: 100, deadline: %s}},", due(0), due(2)),
		fmt.Sprintf("    marked: {design: {points: 100, file: DESIGN.md, deadline: %s}}}", due(3)),
		fmt.Sprintf("  lab1-till: {weight: 30, deadline: %s, free_days_per_deadline: %d, parts: {1A: 70, 1B: 20}, marked: {style: 10}}",
			due(1), m.deadlines[1].limit),
	}, "\n")
}
