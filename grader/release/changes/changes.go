// Package changes compares two commits of the course, and lists what may change a grade: tests and rules that were
// added, removed or changed, tests that became public, and points.
//
//	found, err := changes.Compare(changes.Commit{Files: released}, changes.Commit{Files: today}, nil)
//
// It reads the files and compiles nothing. Comments and formatting do not count. A test has changed if its
// function, a helper in the test files that it uses, or its entry in the table has changed. A rule has changed
// if its statement or a function that names it has changed. Other changes in the packages that the tests
// import, directly or not, are listed by declaration.
package changes

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
)

// A Commit is a version of the course.
type Commit struct {
	Files    map[string][]byte // the contents of its files, by path
	Settings *settings.Course  // used if Files contains no settings
	Ignore   bool              // ignore the settings in Files
}

// A Lab holds the differences in one lab.
type Lab struct {
	Dir     string
	Max     [2]int   // the lab's points before and now; 0 if the commit does not have the lab
	Summary []string // a few lines, however much has changed
	Lines   []string // one for each difference

	Published     []string // the hidden tests that have become public
	HasOtherTests bool     // a test, a rule or their shared code was added, removed or changed
}

// Found holds the differences between two commits.
type Found struct {
	Course    []string // a line for each difference in the settings that belong to no lab
	Labs      []Lab    // the labs in use, including labs without differences
	Framework []string // packages of the simulated network and of the scoring whose code differs
}

// Compare returns the differences in the labs and parts that are in use. If used is nil, all of them are in use.
func Compare(before, now Commit, used *settings.Course) (*Found, error) {
	var inUse []string // parts
	var sides [2]*side
	for i, commit := range []Commit{before, now} {
		t, err := readTable(commit.Files)
		if err != nil {
			return nil, err
		}
		sides[i] = &side{Commit: commit, table: t}
		for _, lab := range used.Graded(t.labs, nil) {
			for _, part := range lab.Parts {
				inUse = append(inUse, part.Name)
			}
		}
	}
	var dirs []string
	for _, s := range sides {
		if err := s.use(inUse); err != nil {
			return nil, err
		}
		dirs = append(dirs, slices.Collect(maps.Keys(s.labs))...)
	}
	slices.Sort(dirs)
	found := &Found{Course: compareCourses(sides[0].Settings, sides[1].Settings)}
	for _, dir := range slices.Compact(dirs) {
		lab, err := compareLab(dir, sides[0], sides[1])
		if err != nil {
			return nil, err
		}
		found.Labs = append(found.Labs, lab)
	}
	found.Framework = framework(before.Files, now.Files)
	return found, nil
}

// A side is one of the two commits.
type side struct {
	Commit
	table *table
	labs  map[string]*marks.Lab // with the settings, and only with the parts in use
}

// use applies the settings to the table.
func (s *side) use(parts []string) (err error) {
	if text, ok := s.Files[settings.File]; ok && !s.Ignore {
		if s.Settings, err = settings.Parse(text, s.table.labs, nil); err != nil {
			return err
		}
	}
	s.labs = make(map[string]*marks.Lab)
	for _, lab := range s.Settings.Apply(s.table.labs, parts) {
		lab.Parts = slices.DeleteFunc(slices.Clone(lab.Parts), func(p marks.Part) bool {
			return !slices.Contains(parts, p.Name)
		})
		if len(lab.Parts) > 0 {
			s.labs[lab.Dir] = &lab
		}
	}
	return nil
}

func compareLab(dir string, before, now *side) (Lab, error) {
	l := Lab{Dir: dir}
	old, lab := before.labs[dir], now.labs[dir]
	switch {
	case old == nil:
		l.Max[1] = lab.Points()
		l.add("the lab was added")
		return l, nil
	case lab == nil:
		l.Max[0] = old.Points()
		l.add("the lab was removed")
		return l, nil
	}
	l.Max = [2]int{old.Points(), lab.Points()}
	oldSuite, err := readSuite(before.Files, old)
	if err != nil {
		return l, err
	}
	suite, err := readSuite(now.Files, lab)
	if err != nil {
		return l, err
	}
	l.compareSettings(before.Settings.Lab(dir), now.Settings.Lab(dir), lab.AllParts())
	l.comparePolicies(before, now)
	l.compareParts(old, lab)
	l.comparePublic(publicIn(old, oldSuite), publicIn(lab, suite))
	others := len(l.Lines)
	tests := l.compareTests(before.tests(old, oldSuite), now.tests(lab, suite))
	rules := l.compareRules(oldSuite.rules, suite.rules)
	shared := differing(oldSuite.shared, suite.shared)
	for _, name := range shared {
		l.detail("shared test code has changed: %s", name)
	}
	l.count(tests, rules, len(shared))
	l.HasOtherTests = len(l.Lines) > others
	return l, nil
}

// add records a difference that the summary shows, too.
func (l *Lab) add(format string, args ...any) {
	l.detail(format, args...)
	l.Summary = append(l.Summary, fmt.Sprintf(format, args...))
}

// detail records a difference that the summary only names or counts.
func (l *Lab) detail(format string, args ...any) {
	l.Lines = append(l.Lines, fmt.Sprintf(format, args...))
}

// list adds a line with the first few names to the summary, if there are any.
func (l *Lab) list(what string, names []string) {
	const most = 5 // they fit into a line or two
	if len(names) > 0 {
		l.Summary = append(l.Summary, what+": "+format.List(names, most))
	}
}

func (l *Lab) compareSettings(before, now *settings.Lab, parts []marks.Part) {
	if before == nil || now == nil {
		return
	}
	if !before.Deadline.Equal(now.Deadline) {
		l.add("deadline: %s, before %s", cmp.Or(now.Due, "none"), cmp.Or(before.Due, "none"))
	}
	for _, part := range parts {
		was, wasDue := before.DeadlineOf(part.Name)
		is, isDue := now.DeadlineOf(part.Name)
		followsLab := was.Equal(before.Deadline) && is.Equal(now.Deadline)
		if !was.Equal(is) && !followsLab {
			l.add("deadline for %s: %s, before %s", part.Name, cmp.Or(isDue, "none"), cmp.Or(wasDue, "none"))
		}
	}
	if *cmp.Or(before.Late, new(settings.Late)) != *cmp.Or(now.Late, new(settings.Late)) {
		l.add("the late policy has changed")
	}
	if before.FreeLimit != now.FreeLimit {
		l.add("free days at each deadline: %d, before %d", now.FreeLimit, before.FreeLimit)
	}
}

// compareCourses describes the changes of the free days and of the marked work outside the labs. Each course may be nil.
func compareCourses(before, now *settings.Course) (lines []string) {
	if was, is := before.Budget(), now.Budget(); was != is {
		lines = append(lines, fmt.Sprintf("free_days: %d, before %d", is, was))
	}
	describe := func(c *settings.Course) map[string]string {
		all := make(map[string]string)
		for _, work := range c.MarkedWork() {
			all[work.Name] = fmt.Sprintf("%s with weight %g", format.Counted(work.Points, "point"), work.Weight)
		}
		return all
	}
	was, is := describe(before), describe(now)
	for _, name := range differing(was, is) {
		lines = append(lines, fmt.Sprintf("marked work %s: %s, before %s", name, cmp.Or(is[name], "removed"), cmp.Or(was[name], "none")))
	}
	return lines
}

// comparePolicies records the changed grading rules. An edit of labs.go doesn't count if course.yaml overrides it.
func (l *Lab) comparePolicies(before, now *side) {
	edited := differing(before.table.policies[l.Dir], now.table.policies[l.Dir])
	for _, p := range settings.Policies {
		if !p.IsStated(before.Settings, l.Dir) && !p.IsStated(now.Settings, l.Dir) {
			continue
		}
		edited = slices.DeleteFunc(edited, func(field string) bool { return field == p.Field })
		if was, is := before.valueOf(p, l.Dir), now.valueOf(p, l.Dir); was != is {
			l.add("%s: %s, before %s", p.Key, is, was)
		}
	}
	for _, field := range edited {
		l.add("%s has changed in %s", field, now.table.files[l.Dir])
	}
}

func (s *side) valueOf(p settings.Policy, lab string) string {
	if !p.IsStated(s.Settings, lab) && slices.Contains(s.table.unknown[lab], p.Field) {
		return "set in " + s.table.files[lab]
	}
	return p.Value(s.labs[lab])
}

func (l *Lab) compareParts(before, now *marks.Lab) {
	describe := func(lab *marks.Lab) map[string]string {
		parts := make(map[string]string)
		for _, p := range lab.AllParts() {
			kind := "point"
			if p.Bonus {
				kind = "bonus point"
			}
			parts[p.Name] = fmt.Sprintf("%d %s", p.Points(), format.Plural(p.Points(), kind))
		}
		return parts
	}
	old, parts := describe(before), describe(now)
	for _, name := range differing(old, parts) {
		l.add("part %s: %s, before %s", name, cmp.Or(parts[name], "removed"), cmp.Or(old[name], "none"))
	}
}

// A test holds everything that determines a test's points.
type test struct {
	weight int
	code   string
}

func (s *side) tests(lab *marks.Lab, suite *suite) map[string]test {
	tests := make(map[string]test)
	for t := range lab.Tests() {
		tests[t.Name] = test{t.Points, s.table.options[t.Name] + suite.tests.code(t.Name)}
	}
	return tests
}

// compareTests records the differences in the tests, and returns how many of the remaining tests have changed.
func (l *Lab) compareTests(before, now map[string]test) int {
	added, removed, changed := classify(before, now)
	for _, name := range added {
		l.detail("test added:   %s, with weight %d", name, now[name].weight)
	}
	for _, name := range removed {
		l.detail("test removed: %s", name)
	}
	for _, name := range changed {
		switch old, t := before[name], now[name]; {
		case old.code == t.code:
			l.detail("test changed: %s, weight only: now %d, was %d", name, t.weight, old.weight)
		case old.weight != t.weight:
			l.detail("test changed: %s, including its weight: now %d, was %d", name, t.weight, old.weight)
		default:
			l.detail("test changed: %s", name)
		}
	}
	l.list("tests added", added)
	l.list("tests removed", removed)
	return len(changed)
}

// compareRules records the differences in the rules, and returns how many of the remaining rules have changed.
func (l *Lab) compareRules(before, now map[string]rule) int {
	added, removed, changed := classify(before, now)
	for _, name := range added {
		l.detail("rule added:   %s: %s", name, now[name].statement)
	}
	for _, name := range removed {
		l.detail("rule removed: %s", name)
	}
	for _, name := range changed {
		if before[name].statement != now[name].statement {
			l.detail("rule changed: %s, now: %s", name, now[name].statement)
		} else {
			l.detail("the code that checks a rule has changed: %s", name)
		}
	}
	l.list("rules added", added)
	l.list("rules removed", removed)
	return len(changed)
}

// count adds a line to the summary with the numbers of changed tests, rules and shared declarations, if there are any.
func (l *Lab) count(tests, rules, shared int) {
	var counts []string
	if tests > 0 {
		counts = append(counts, fmt.Sprintf("%d %s", tests, format.Plural(tests, "test")))
	}
	if rules > 0 {
		counts = append(counts, fmt.Sprintf("%d %s", rules, format.Plural(rules, "rule")))
	}
	if shared > 0 {
		counts = append(counts, fmt.Sprintf("%d %s in shared test code", shared, format.Plural(shared, "place")))
	}
	if counts != nil {
		l.Summary = append(l.Summary, "changed: "+strings.Join(counts, ", "))
	}
}

// classify returns the sorted keys that are only in now, only in before, and in both with different values.
func classify[V comparable](before, now map[string]V) (added, removed, changed []string) {
	for _, key := range differing(before, now) {
		_, was := before[key]
		_, is := now[key]
		switch {
		case !was:
			added = append(added, key)
		case !is:
			removed = append(removed, key)
		default:
			changed = append(changed, key)
		}
	}
	return added, removed, changed
}

// differing returns the sorted keys that are only in one map, or have different values.
func differing[V comparable](a, b map[string]V) (keys []string) {
	for key, value := range a {
		if other, ok := b[key]; !ok || other != value {
			keys = append(keys, key)
		}
	}
	for key := range b {
		if _, ok := a[key]; !ok {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// isFramework reports whether a folder belongs to the simulated network.
func isFramework(dir string) bool {
	top, _, _ := strings.Cut(dir, "/")
	return top == "labrpc" || top == "labgob"
}

// scoring lists the packages of the grader that turn a submission into points.
var scoring = []string{"grader/runner", "grader/marks"}

// tools lists the folders of the framework that don't run with a test.
var tools = []string{"labrpc/cmd/", "labrpc/tool/", "labrpc/cluster/", "labrpc/testsupport/"}

// framework returns the packages that run with every test, or score it, and whose code differs.
func framework(before, now map[string][]byte) (dirs []string) {
	code := func(files, others map[string][]byte) map[string]string {
		all := make(map[string]string)
		for name, text := range files {
			isTool := slices.ContainsFunc(tools, func(dir string) bool { return strings.HasPrefix(name, dir) })
			counts := isFramework(name) && !isTool || slices.Contains(scoring, path.Dir(name))
			if counts && isSource(name) && string(text) != string(others[name]) {
				all[name] = tokens(text)
			}
		}
		return all
	}
	for _, name := range differing(code(before, now), code(now, before)) {
		dirs = append(dirs, path.Dir(name))
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}
